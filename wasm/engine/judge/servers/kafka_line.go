package servers

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/field"
	"grapevine/protocols/kafka/dissect"
	"grapevine/protocols/kafka/wire"
)

// kafkaLine is a connection to a Kafka.
type kafkaLine struct {
	*talk
	k     *kafkaServer
	asked map[int32]kmsg.Request
	last  int32 // the correlation id whose answer is looked at
	// example is what a right answer may look like, for one that cannot be read.
	example kmsg.Response
	tooNew  bool // the request is of a version that no server knows
}

func (k *kafkaServer) connect() (*kafkaLine, error) {
	l := &kafkaLine{k: k, asked: map[int32]kmsg.Request{}}
	var err error
	l.talk, err = k.dial(l.names, dissect.Requests)
	return l, err
}

// connectFor also gives the requests the versions that the server offers.
func (k *kafkaServer) connectFor(requests ...kmsg.Request) (*kafkaLine, error) {
	for _, r := range requests {
		if err := k.speak(r); err != nil {
			return nil, err
		}
	}
	return k.connect()
}

func (l *kafkaLine) names(came []byte) []field.Field {
	return dissect.Responses(came, func(id int32) (key, version int16, ok bool) {
		r := l.asked[id]
		if r == nil { // a wrong id: it is shown as the answer that it should be
			r = l.asked[l.last]
		}
		if r == nil {
			return 0, 0, false
		}
		return r.Key(), r.GetVersion(), true
	})
}

// encode writes a request with the next correlation id.
func (k *kafkaServer) encode(r kmsg.Request) (id int32, b []byte) {
	k.correlation++
	return k.correlation, wire.AppendRequest(nil, k.correlation, "judge", r)
}

// ask sends a request and waits for its answer.
func (l *kafkaLine) ask(r kmsg.Request) (kmsg.Response, error) {
	id, b := l.k.encode(r)
	if err := l.say(b); err != nil {
		return nil, err
	}
	return l.hear(id, r)
}

// ask asks, as clients do, until the answer's error is none of those that pass by themselves.
func ask[R kmsg.Response](l *kafkaLine, r kmsg.Request) (R, error) {
	for until := time.Now().Add(l.wait); ; time.Sleep(50 * time.Millisecond) {
		answer, err := l.ask(r)
		if err != nil {
			var none R
			return none, err
		}
		if !comeAgain(answer) || time.Now().After(until) {
			return answer.(R), nil
		}
	}
}

// answeredOnce sees that nothing follows the last answer: a client would take it for the next one.
func (l *kafkaLine) answeredOnce() error {
	name := wire.Find(l.asked[l.last].Key()).Name
	_, err := l.ask(apiVersions(0))
	if l.closed != nil && len(l.answer()) == 0 { // clients connect anew
		return nil
	}
	return when(name+" was answered, and another request follows on its connection", err)
}

const (
	sizeBytes       = 4
	maxAnswerBytes  = 64 << 20
	tooShortWait    = 200 * time.Millisecond
	sizeCountsWhat  = "The size counts what follows its own 4 bytes, and all of it"
	whatCorrelation = "An answer carries the correlation id of its request, and answers come in the order of the requests"
)

// hear waits for the answer to a request.
func (l *kafkaLine) hear(id int32, r kmsg.Request) (kmsg.Response, error) {
	l.next()
	l.asked[id], l.last = r, id
	name := wire.Find(r.Key()).Name
	for len(l.came)-l.begin < sizeBytes {
		if err := l.more("the answer to " + name); err != nil {
			return nil, err
		}
	}
	begin := l.begin + sizeBytes
	size := int(int32(binary.BigEndian.Uint32(l.came[l.begin:])))
	if size < 4 || size > maxAnswerBytes {
		return nil, l.fault("the answer to %s begins with the size %d, expected 4 bytes that say how many follow, the highest first", name, size)
	}
	for len(l.came) < begin+size {
		if err := l.more(fmt.Sprintf("%d bytes, as the answer's size says, and %d are there", size, len(l.came)-begin)); err != nil {
			return nil, l.resized(id, r, size, err)
		}
	}
	frame := l.came[begin : begin+size]
	if got, _ := wire.Correlation(frame); got != id {
		l.whole(begin + size)
		want := slices.Clone(l.answer())
		binary.BigEndian.PutUint32(want[sizeBytes:], uint32(id))
		return nil, l.beside(want, "the answer to %s has the correlation id %d, expected %d. %s", name, got, id, whatCorrelation)
	}
	_, answer, err := wire.ParseResponse(frame, r)
	if err != nil {
		l.listen(tooShortWait) // there may be more than the size says
		if why := errors.Unwrap(err); why != nil {
			err = why
		}
		var example []byte
		if l.example != nil {
			example = wire.AppendResponse(nil, id, l.example)
		}
		because, advice := "in which it was asked", "look at the request's api_version"
		if l.tooNew {
			because, advice = "which every client can read", "a refusal has those of version 0"
		}
		hint := ""
		if v, ok := readableAs(frame, r); ok {
			hint = fmt.Sprintf(". It has the fields of version %d: %s", v, advice)
		}
		return nil, l.resized(id, r, size, l.beside(example, "the answer to %s cannot be read as one of version %d, %s: %s%s", name, r.GetVersion(), because, plain(err), hint))
	}
	l.whole(begin + size)
	if _, _, err := wire.ParseResponse(frame[:size-1], r); err == nil { // its last byte belongs to no field
		return nil, l.wrong(cmp.Or(l.example, answer), "the answer to %s has more bytes than the fields of version %d take: look for a field that this version does not have", name, answer.GetVersion())
	}
	return answer, nil
}

// readableAs finds another version of a request whose answer a frame could be.
func readableAs(frame []byte, r kmsg.Request) (version int16, ok bool) {
	asked, a := r.GetVersion(), wire.Find(r.Key())
	defer r.SetVersion(asked)
	for version = a.Max; version >= a.Min; version-- {
		r.SetVersion(version)
		if _, _, err := wire.ParseResponse(frame, r); err == nil {
			return version, true
		}
	}
	return 0, false
}

// resized tells of a wrong size if all that came is an answer with another one, and
// else returns the fault that was found.
func (l *kafkaLine) resized(id int32, r kmsg.Request, size int, found error) error {
	frame := l.came[l.begin+sizeBytes:]
	if got, _, err := wire.ParseResponse(frame, r); err != nil || got != id || len(frame) == size {
		return found
	}
	want := binary.BigEndian.AppendUint32(nil, uint32(len(frame)))
	return l.beside(append(want, frame...), "the answer to %s says that it has %d bytes, and it has %d. %s", wire.Find(r.Key()).Name, size, len(frame), sizeCountsWhat)
}

// wrong tells of the answer that came last, beside what it should have been.
func (l *kafkaLine) wrong(want kmsg.Response, format string, args ...any) error {
	return l.beside(wire.AppendResponse(nil, l.last, want), format, args...)
}
