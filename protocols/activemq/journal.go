package activemq

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/machine"
	"grapevine/protocols/stomp"
)

// Disk is a broker's durable files. Contents change at once, and reads see them
// at once; at is when the device is done with it. An error means that nothing was
// changed. What was appended since a file's last Sync that was done may be lost in
// a crash: the file then keeps some of it, from the front.
type Disk interface {
	// Size is a file's bytes; false when there is no such file.
	Size(file string) (int64, bool)
	// List names the files that begin with prefix, in order.
	List(prefix string) []string
	// Append writes b behind the file's end, and makes the file if need be.
	Append(now int64, file string, b []byte) (at int64, err error)
	// ReadAt fills b from offset on; n is less than len(b) only at the file's end.
	ReadAt(now int64, file string, b []byte, offset int64) (n int, at int64, err error)
	// Sync makes everything appended so far survive a crash, from at on.
	Sync(now int64, file string) (at int64, err error)
	// Delete takes the file away; one that is not there is no error.
	Delete(now int64, file string) error
}

// The journal
//
// What must outlast the broker is written into a file, in the broker's own
// language: STOMP frames. MESSAGE is a persistent message with who is to have it,
// ACK that one of them had it, SUBSCRIBE and UNSUBSCRIBE are a durable
// subscriber's life, QUEUE is a queue that follows virtual topics. What must happen
// together stands between BEGIN and COMMIT.
//
// The file is synced at a COMMIT and when a client asks for a receipt, which then waits
// for the device; otherwise within five seconds, as with ActiveMQ. Each life of the broker
// begins a new file, with all that is still needed as its first transaction; so
// does a file that is mostly history. The old one is deleted when that is safe.
type journal struct {
	disk   Disk // nil: nothing is kept
	file   string
	number uint64 // of the file
	life   uint64 // of the broker, from 1
	last   uint64 // of messages and durable subscribers

	messages map[uint64]*message // those that are needed
	live     int64               // their bytes
	written  int64               // of the file
	slack    int64               // a file is not begun anew for less history than that

	pending []byte // frames to be written, behind a BEGIN
	frames  int
	puts    []*message // among them
	ends    []ending

	flushAt int64    // when what was written is synced; 0: it is
	old     []string // the files before, to be deleted
	oldAt   int64
}

// ending is that somebody needs a message no more.
type ending struct {
	*message
	who uint64 // a durable subscriber's number; 0: a queue
}

const (
	filePrefix       = "journal-"
	flushMicros      = 5_000_000
	slackBytes       = 1 << 20
	maxSpareBytes    = 2 << 20 // of a buffer that is kept for the next write
	storedFrameBytes = 300     // of headers, about
)

func (j *journal) next() uint64 {
	j.last++
	return j.last
}

func (j *journal) deadline() int64 {
	next := machine.OrNever(j.flushAt)
	if len(j.old) > 0 {
		next = min(next, j.oldAt)
	}
	return next
}

// tick does in the background what is due. It passes over the disk's errors: the next write meets them too.
func (j *journal) tick(now int64) {
	if j.flushAt != 0 && now >= j.flushAt {
		j.flushAt = 0
		j.disk.Sync(now, j.file)
	}
	if len(j.old) > 0 && now >= j.oldAt {
		for _, file := range j.old {
			j.disk.Delete(now, file)
		}
		j.old = nil
	}
}

func (j *journal) frame(command string, headers ...stomp.Header) {
	j.append(&stomp.Frame{Command: command, Headers: headers})
}

func (j *journal) append(f *stomp.Frame) {
	if len(j.pending) == 0 {
		j.pending = append(j.pending, begin...)
	}
	j.pending = stomp.Append(j.pending, stomp.V12, f)
	j.frames++
}

const begin, end = "BEGIN\n\n\x00\n", "COMMIT\n\n\x00\n"

func number(name string, n uint64) stomp.Header {
	return stomp.Header{Name: name, Value: strconv.FormatUint(n, 10)}
}

// keeps says whether a message is to outlast the broker.
func (j *journal) keeps(p put) bool {
	return j.disk != nil && p.persistent && !p.to.temporary && (!p.to.topic || len(p.durables) > 0)
}

// reserve makes room for all of a COMMIT at once. Growing bit by bit would allocate five times as much.
func (j *journal) reserve(puts []put) {
	size := 0
	for _, p := range puts {
		if j.keeps(p) {
			size += int(p.size()) + storedFrameBytes
		}
	}
	j.pending = slices.Grow(j.pending, size)
}

// put notes a message, if it is to outlast the broker.
func (j *journal) put(p put) {
	if !j.keeps(p) {
		return
	}
	p.message.number, p.message.left = j.next(), []uint64{0}
	if p.to.topic {
		p.message.left = nil
		for _, d := range p.durables {
			p.message.left = append(p.message.left, d.number)
		}
	}
	j.append(p.message.stored())
	j.puts = append(j.puts, p.message)
}

// gone notes that an entry's receiver needs it no more.
func (j *journal) gone(e *entry) {
	if e.number == 0 {
		return
	}
	j.ends = append(j.ends, ending{e.message, e.who()})
	j.frame("ACK", number("number", e.number), number("for", e.who()))
}

func (e *entry) who() uint64 {
	if e.home != nil {
		return e.home.number
	}
	return 0
}

func (j *journal) durable(d *durable) {
	if j.disk != nil {
		j.append(d.stored())
	}
}

// follower notes a new queue, if it is one that outlasts the broker when it is empty.
func (j *journal) follower(is destination) {
	if j.disk != nil && is.isFollower() {
		j.append(is.stored())
	}
}

// noDurable notes that a durable subscriber needs no message any more, not even one that an
// open transaction holds.
func (j *journal) noDurable(d *durable) {
	if j.disk == nil {
		return
	}
	j.frame("UNSUBSCRIBE", number("number", d.number))
	for _, n := range slices.Sorted(maps.Keys(j.messages)) {
		j.ends = append(j.ends, ending{j.messages[n], d.number})
	}
}

// keep writes what was noted, all or nothing. done is when the disk has it, for
// one who asked to sync it.
func (b *Broker) keep(now int64, sync bool) (done int64, err error) {
	j := &b.journal
	if j.frames > 0 {
		bytes := j.pending
		if j.frames == 1 {
			bytes = bytes[len(begin):]
		} else {
			bytes = append(bytes, end...)
		}
		_, err = j.disk.Append(now, j.file, bytes)
		j.written += int64(len(bytes))
	}
	if err == nil {
		j.settle()
	} else {
		for _, m := range j.puts {
			m.number, m.left = 0, nil
		}
	}
	wrote := j.frames > 0
	j.pending, j.frames, j.puts, j.ends = j.pending[:0], 0, nil, nil
	if cap(j.pending) > maxSpareBytes {
		j.pending = nil
	}
	switch {
	case err != nil:
		b.tell(Event{Kind: Failed, Err: err})
		return 0, refuseWith("The broker could not store it: %v", err)
	case !wrote:
		return now, nil
	case sync:
		if done, err = j.disk.Sync(now, j.file); err != nil {
			b.tell(Event{Kind: Failed, Err: err})
			return 0, refuseWith("The broker could not store it: %v", err)
		}
		j.flushAt = 0
	default:
		done = now
		if j.flushAt == 0 {
			j.flushAt = now + flushMicros
		}
	}
	if j.written > 2*j.live+j.slack && len(j.old) == 0 {
		if err := b.rewrite(now); err != nil {
			b.tell(Event{Kind: Failed, Err: err})
		}
	}
	return done, nil
}

// settle counts what was written.
func (j *journal) settle() {
	for _, m := range j.puts {
		j.messages[m.number] = m
		j.live += m.size() + storedFrameBytes
	}
	for _, e := range j.ends {
		e.left = slices.DeleteFunc(e.left, func(who uint64) bool { return who == e.who })
		if _, is := j.messages[e.message.number]; is && len(e.left) == 0 {
			delete(j.messages, e.message.number)
			j.live -= e.size() + storedFrameBytes
		}
	}
}

// rewrite begins a new file with all that is needed.
func (b *Broker) rewrite(now int64) error {
	j := &b.journal
	bytes := append(make([]byte, 0, j.live), begin...)
	add := func(f *stomp.Frame) { bytes = stomp.Append(bytes, stomp.V12, f) }
	add(&stomp.Frame{Command: "BROKER", Headers: []stomp.Header{number("life", j.life), number("last", j.last)}})
	for _, d := range b.durables {
		add(d.stored())
	}
	for _, q := range b.inOrder {
		if q.is.isFollower() {
			add(q.is.stored())
		}
	}
	for _, n := range slices.Sorted(maps.Keys(j.messages)) {
		add(j.messages[n].stored())
	}
	bytes = append(bytes, end...)
	file := fmt.Sprintf(filePrefix+"%08d", j.number+1)
	_, err := j.disk.Append(now, file, bytes)
	if err != nil {
		return err
	}
	at, err := j.disk.Sync(now, file)
	if err != nil {
		j.disk.Delete(now, file)
		return err
	}
	j.old, j.oldAt = []string{j.file}, at
	j.file, j.written, j.flushAt = file, int64(len(bytes)), 0
	j.slack = max(j.slack, 2*(j.written-j.live)) // what live leaves out, such as durable subscribers, is not history
	j.number++
	return nil
}

// stored writes a message for the journal. Its properties have a dot before their
// names, so that none of them is taken for what the broker says.
func (m *message) stored() *stomp.Frame {
	f := &stomp.Frame{Command: "MESSAGE", Body: m.body}
	left := make([]string, len(m.left))
	for i, who := range m.left {
		left[i] = strconv.FormatUint(who, 10)
	}
	f.Headers = append(f.Headers, number("number", m.number))
	for _, h := range [...]stomp.Header{
		{Name: "destination", Value: m.to.key()}, {Name: "for", Value: strings.Join(left, ",")}, {Name: "message-id", Value: m.id},
		{Name: "priority", Value: strconv.Itoa(m.priority)}, {Name: "timestamp", Value: strconv.FormatInt(m.timestamp, 10)},
		{Name: "expires", Value: strconv.FormatInt(m.expires, 10)},
		{Name: "correlation-id", Value: m.correlation}, {Name: "type", Value: m.kind}, {Name: "reply-to", Value: m.replyHeader},
		{Name: "original-destination", Value: m.original},
	} {
		if h.Value != "" {
			f.Headers = append(f.Headers, h)
		}
	}
	if m.hasGroup {
		f.Add("group", m.group)
	}
	if m.reply.name != "" {
		f.Add("reply", m.reply.key())
	}
	if m.isBytes {
		f.Add("bytes", "true")
	}
	for _, h := range m.properties {
		f.Add("."+h.Name, h.Value)
	}
	return f
}

func (d *durable) stored() *stomp.Frame {
	return &stomp.Frame{Command: "SUBSCRIBE", Headers: []stomp.Header{
		number("number", d.number), {Name: "client-id", Value: d.client}, {Name: "name", Value: d.name},
		{Name: "destination", Value: d.topic}, {Name: "selector", Value: d.selects},
	}}
}

func (d destination) stored() *stomp.Frame {
	return &stomp.Frame{Command: "QUEUE", Headers: []stomp.Header{{Name: "destination", Value: d.key()}}}
}
