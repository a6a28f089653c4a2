package servers

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"grapevine/protocols/field"
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/http2"
)

var healthRegistry = func() *protobuf.Registry {
	r, err := protobuf.NewRegistry(pb.HealthProto)
	if err != nil {
		panic(err)
	}
	return r
}()

// grpcLine is a connection to a gRPC server, with the project's client on it. Its clock
// stands still: what is late is the talk's to tell.
type grpcLine struct {
	*talk
	machine *grpc.Conn
	fed     int // how much of what came the machine has
	said    int // how many bytes it has sent
	paths   map[uint32]string
	begun   time.Time
}

const noTime = 0

// mostWaits is how many times as long as an answer a message may take in all its steps.
const mostWaits = 12

func (g *grpcServer) connect(config grpc.Config) (*grpcLine, error) {
	l := &grpcLine{machine: grpc.NewClient(config), paths: map[uint32]string{}, begun: time.Now()}
	var err error
	l.talk, err = g.dial(func(came []byte) []field.Field {
		return grpc.Dissector{Registry: healthRegistry, Method: func(stream uint32) string { return l.paths[stream] }}.Dissect(came, false)
	}, http2.Dissect)
	if err != nil {
		return nil, err
	}
	err = l.wait(func(e grpc.Event) bool { return e.Kind == grpc.Ready }, "its SETTINGS")
	l.whole(len(l.came))
	return l, err
}

func (l *grpcLine) begin(path string, o grpc.Options) (*grpc.Call, error) {
	l.next()
	call, err := l.machine.Call(noTime, path, o)
	if errors.Is(err, http2.ErrTooManyStreams) {
		return nil, l.fault("its SETTINGS_MAX_CONCURRENT_STREAMS is %d, expected 2 at least: each call takes a stream", l.machine.Calls())
	}
	if err == nil {
		l.paths[call.Stream()] = path
	}
	return call, err
}

func (l *grpcLine) flush() error {
	for {
		b := l.machine.Output()
		if len(b) == 0 {
			return nil
		}
		if err := l.say(b); err != nil {
			return err
		}
		l.machine.Sent(len(b))
		l.said += len(b)
		if dataBytes(b) > 0 { // a small window takes a long message in many steps: the answer's time counts from the last
			l.until = time.Now().Add(l.talk.wait)
			if most := mostWaits * max(l.talk.wait, usualWait); time.Since(l.begun) > most {
				return &fault{text: fmt.Sprintf("credit comes in such small steps that the message is still on its way after %v. Give more at once, or allow more time by -wait", most)}
			}
		}
	}
}

// wait plays the client until an event.
func (l *grpcLine) wait(found func(grpc.Event) bool, what string) error {
	for l.next(); ; {
		for {
			e, ok := l.machine.Poll()
			if !ok {
				break
			}
			if found(e) {
				return l.flush()
			}
			if e.Kind == grpc.Closed {
				l.flush()
				return l.fault("the connection is over (%v), expected %s", e.Err, what)
			}
		}
		if err := l.flush(); err != nil {
			return err
		}
		if l.fed == len(l.came) {
			l.passOverSettings()
			if err := l.more(what); err != nil {
				return err
			}
		}
		l.machine.Receive(noTime, l.came[l.fed:])
		l.fed = len(l.came)
	}
}

// passOverSettings leaves out of an answer what is left of the handshake, and may come before
// the question or after it: a server that has said no more has not begun to answer.
func (l *grpcLine) passOverSettings() {
	for b := l.came[l.talk.begin:]; len(b) >= frameHead && (b[3] == frameSettings || b[3] == frameWindowUpdate); b = l.came[l.talk.begin:] {
		size := frameHead + frameLength(b)
		if size > len(b) {
			return
		}
		l.talk.begin += size
	}
}

// result waits for a call's end.
func (l *grpcLine) result(call *grpc.Call) (messages [][]byte, status grpc.Status, err error) {
	err = l.wait(func(e grpc.Event) bool {
		if e.Call != call {
			return false
		}
		if e.Kind == grpc.Received {
			messages = append(messages, bytes.Clone(e.Message))
		}
		status = e.Status
		return e.Kind == grpc.Finished
	}, "the answer to "+call.Method)
	if err == nil {
		l.whole(len(l.came))
	}
	return messages, status, err
}

// good waits for the answer to a unary call.
func (l *grpcLine) good(call *grpc.Call) error {
	messages, status, err := l.result(call)
	if err == nil && status.Code != grpc.OK {
		err = l.refused(call, status)
	}
	switch {
	case err != nil:
		return err
	case status.Code == grpc.Unimplemented && call.Method == pb.HealthCheck:
		return l.status(grpc.OK, "%s ends with %s: %s", call.Method, said(status), addHealth)
	case status.Code != grpc.OK:
		return l.status(grpc.OK, "%s ends with %s, expected 0 (OK)", call.Method, said(status))
	case len(messages) != 1:
		return l.fault("%s is answered by %d messages, expected 1: the method is unary", call.Method, len(messages))
	}
	if err := protobuf.Unmarshal(messages[0], &pb.Empty{}); err != nil {
		return l.fault("%s is answered by the message %s, which is none of Protocol Buffers: %v", call.Method, quoted(string(messages[0])), err)
	}
	return nil
}

const addHealth = "add this service, which -list shows, or name a method of your own by -method"

// refused tells of an answer that the client has given up, with a status that the server has never
// sent; nil if it knows of none. Header fields come first: behind wrong ones, DATA may be any text.
func (l *grpcLine) refused(call *grpc.Call, status grpc.Status) error {
	what, ofHeaders := strings.CutPrefix(status.Message, "the server answered with ")
	switch {
	case !ofHeaders:
	case what == "HTTP status 404" && call.Method == pb.HealthCheck:
		return marked(l.fault("%s is answered with %s: %s", call.Method, what, addHealth), ":status", "200")
	case strings.HasPrefix(what, "HTTP status "):
		return marked(l.fault("%s is answered with %s, expected 200: gRPC tells an error by grpc-status", call.Method, what), ":status", "200")
	case strings.HasPrefix(what, "content-type "):
		return marked(l.fault("%s is answered with %s", call.Method, what), "content-type", "application/grpc")
	}
	if err := l.wrongPrefix(call); err != nil {
		return err
	}
	if strings.HasPrefix(what, "a message with flag ") {
		return marked(l.fault("%s is answered by %s", call.Method, what), "flag", "0")
	}
	return nil
}

// prefixBytes stand before each message: a flag, and its length.
const prefixBytes = 5

// wrongPrefix tells of an answer whose DATA are no whole messages; nil if they are.
func (l *grpcLine) wrongPrefix(call *grpc.Call) error {
	const rule = "A prefix has 5 bytes: a flag, which is 0, and the length of the message alone, the highest byte first"
	body := dataOf(l.came, call.Stream())
	rest := body
	for len(rest) >= prefixBytes && lengthIn(rest) <= int64(len(rest)-prefixBytes) {
		rest = rest[prefixBytes+lengthIn(rest):]
	}
	switch {
	case len(rest) == 0 || len(body) >= maxFrame: // the client may have given up a long message before its end
		return nil
	case len(body) < prefixBytes:
		return marked(l.fault("the answer to %s has only %d bytes of DATA, expected a message behind its prefix. %s", call.Method, len(body), rule), "head", "5 bytes")
	}
	came := len(body) - prefixBytes
	return marked(l.fault("the prefix of the answer to %s says that its message has %d bytes, and %d have come. %s", call.Method, lengthIn(body), came, rule), "length", strconv.Itoa(came))
}

func lengthIn(prefix []byte) int64 { return int64(binary.BigEndian.Uint32(prefix[1:])) }

// dataOf is what the whole DATA frames of a stream bring.
func dataOf(b []byte, stream uint32) (body []byte) {
	const flagPadded = 8
	for len(b) >= frameHead {
		end := frameHead + frameLength(b)
		if end > len(b) {
			break
		}
		if data := b[frameHead:end]; b[3] == frameData && binary.BigEndian.Uint32(b[5:]) == stream {
			if b[4]&flagPadded != 0 && len(data) > 0 {
				data = data[1:max(1, len(data)-int(data[0]))]
			}
			body = append(body, data...)
		}
		b = b[end:]
	}
	return body
}

// marked has a fault point at the first header field or part of DATA with that name, and at nothing else.
func marked(err error, name, want string) error {
	f, found := err.(*fault), false
	isHeader := name == ":status" || name == "content-type"
	for i := range f.rows {
		r := &f.rows[i]
		r.Came = uncompressed(r.Came)
		is := isHeader && r.Field == name || strings.HasPrefix(r.Field, "data ") && strings.HasSuffix(r.Field, " "+name)
		if r.Differs = is && !found; r.Differs {
			r.Expected, found = want, true
		}
	}
	if isHeader && !found {
		f.rows = append(f.rows, row{Offset: -1, Field: name, Expected: want, Differs: true})
	}
	return err
}

// uncompressed is a header field's value without the note on how it was compressed.
func uncompressed(value string) string {
	value, _, _ = strings.Cut(value, " (literal")
	value, _, _ = strings.Cut(value, " (index")
	return value
}

// said is a status in words.
func said(s grpc.Status) string {
	text := fmt.Sprintf("%d (%v)", s.Code, s.Code)
	if s.Message != "" {
		text += ", " + strconv.Quote(s.Message)
	}
	return text
}

// status tells of an answer that should have had another status.
func (l *grpcLine) status(want grpc.Code, format string, args ...any) error {
	err := l.fault(format, args...)
	f := err.(*fault)
	const name = "grpc-status"
	value, found := strconv.Itoa(int(want)), false
	for i := range f.rows {
		r := &f.rows[i]
		r.Came = uncompressed(r.Came)
		if r.Expected = r.Came; strings.HasSuffix(r.Field, name) {
			r.Expected, r.Differs, found = value, r.Came != value, true
		}
	}
	if !found { // the client has made this status, of anything above
		for i := range f.rows {
			f.rows[i].Expected = ""
		}
		f.rows = append(f.rows, row{Offset: -1, Field: name, Expected: value, Differs: true})
	}
	return err
}
