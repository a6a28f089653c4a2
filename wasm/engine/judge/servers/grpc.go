package servers

import (
	"encoding/binary"
	"fmt"
	"time"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/http2"
)

const grpcAbout = `The judge calls this service, which most libraries for gRPC bring along:

  syntax = "proto3";
  package grpc.health.v1;
  service Health { rpc Check(HealthCheckRequest) returns (HealthCheckResponse); }
  message HealthCheckRequest { string service = 1; }
  message HealthCheckResponse {
    enum ServingStatus { UNKNOWN = 0; SERVING = 1; NOT_SERVING = 2; SERVICE_UNKNOWN = 3; }
    ServingStatus status = 1;
  }

Any ServingStatus will do: the stages try how a server speaks gRPC, not what it says.

-method /package.Service/Method calls a unary method of your own instead. It gets an
empty message, and once a long one whose only field, number 15, it has to pass over.`

func grpcStages(at *server) []stage {
	g := &grpcServer{at}
	return []stage{
		{"listen", "It takes a connection.", g.listens},
		{"settings", "After HTTP/2's preface it says its SETTINGS first, and acknowledges the client's.", g.settings},
		{"ping", "It answers a PING with the same 8 bytes.", g.ping},
		{"call", "It answers a unary call: one message, then the status 0 in the trailers.", g.call},
		{"unimplemented", "A method that is none gets the status 12.", g.unimplemented},
		{"two-calls", "It answers one call while another one's request is still on its way.", g.twoCalls},
		{"long-request", "It takes a message that is larger than the window, by giving credit back.", g.longRequest},
		{"small-window", "It sends no more than the client's window allows, and goes on when there is credit.", g.smallWindow},
		{"deadline", "It ends a call whose time is over, though the request is not complete, and no other.", g.deadline},
		{"lost", "A connection that breaks in the midst of a call does not hurt the next one.", g.lost},
		{"length", "It does not take a message that is shorter than its prefix says.", g.length},
	}
}

type grpcServer struct{ *server }

// HTTP/2's frames, as far as the judge looks at them itself (RFC 9113 section 6).
const (
	frameHead         = 9
	frameData         = 0
	frameSettings     = 4
	framePing         = 6
	frameGoAway       = 7
	frameWindowUpdate = 8
	flagAck           = 1
	maxFrame          = 16_384
)

func http2Frame(kind, flags byte, payload string) []byte {
	n := len(payload)
	return append([]byte{byte(n >> 16), byte(n >> 8), byte(n), kind, flags, 0, 0, 0, 0}, payload...)
}

// frameLength is how many bytes follow a frame's head: its first three say so.
func frameLength(head []byte) int { return int(binary.BigEndian.Uint32(head) >> 8) }

// frame waits for the next frame of a connection that no machine reads.
func (t *talk) frame(what string) (kind, flags byte, payload []byte, err error) {
	for t.next(); ; {
		b := t.came[t.begin:]
		if len(b) >= frameHead {
			size := frameLength(b)
			if size > maxFrame {
				return 0, 0, nil, t.fault("expected %s, and what came is no frame of HTTP/2: it would have %d bytes, and %d are allowed", what, size, maxFrame)
			}
			if end := frameHead + size; len(b) >= end {
				t.whole(t.begin + end)
				return b[3], b[4], b[frameHead:end], nil
			}
		}
		if err := t.more(what); err != nil {
			return 0, 0, nil, err
		}
	}
}

// shake exchanges settings.
func (g *grpcServer) shake() (*talk, error) {
	t, err := g.dial(http2.Dissect, http2.Dissect)
	if err != nil {
		return nil, err
	}
	if err := t.say(grpc.NewClient(grpc.Config{}).Output()); err != nil {
		return nil, err
	}
	kind, flags, _, err := t.frame("its SETTINGS")
	if err != nil {
		return nil, err
	}
	if kind != frameSettings || flags&flagAck != 0 {
		return nil, t.beside(http2Frame(frameSettings, 0, ""), "the server's first frame is not its SETTINGS")
	}
	if err := t.say(http2Frame(frameSettings, flagAck, "")); err != nil {
		return nil, err
	}
	return t, t.acknowledged(frameSettings, "", "the acknowledgement of the client's SETTINGS")
}

// acknowledged waits for a frame that answers one of ours. Others may come before.
func (t *talk) acknowledged(want byte, payload, what string) error {
	for until := time.Now().Add(t.wait); time.Now().Before(until); {
		kind, flags, got, err := t.frame(what)
		switch {
		case err != nil:
			return err
		case kind == frameGoAway:
			return t.beside(http2Frame(want, flagAck, payload), "the server ends the connection by GOAWAY, expected %s", what)
		case kind == want && binary.BigEndian.Uint32(t.answer()[5:])<<1 != 0: // the highest bit is reserved
			return t.beside(http2Frame(kind, flags, string(got)), "the frame names a stream, expected stream 0: SETTINGS and PING belong to the connection")
		case kind == want && flags&flagAck != 0 && string(got) != payload:
			return t.beside(http2Frame(want, flagAck, payload), "the answer has other bytes than the question, expected %s", what)
		case kind == want && flags&flagAck != 0:
			return nil
		case kind == frameSettings && flags&flagAck != 0: // grpcio fails every call then
			return t.fault("the server acknowledges SETTINGS twice, and was sent them once. A SETTINGS frame with the flag ACK gets no answer")
		}
	}
	return t.fault("the server sends frame after frame, expected %s", what)
}

func (g *grpcServer) settings() error {
	_, err := g.shake()
	return err
}

func (g *grpcServer) ping() error {
	t, err := g.shake()
	if err != nil {
		return err
	}
	const bytes = "two teas"
	if err := t.say(http2Frame(framePing, 0, bytes)); err != nil {
		return err
	}
	return t.acknowledged(framePing, bytes, "the answer to a PING, with its 8 bytes")
}

func (g *grpcServer) path() string {
	if g.method != "" {
		return g.method
	}
	return pb.HealthCheck
}

// plain makes a whole call with a message.
func (g *grpcServer) plain(message grpc.Raw) error {
	l, err := g.connect(grpc.Config{})
	if err != nil {
		return err
	}
	call, err := l.begin(g.path(), grpc.Options{})
	if err != nil {
		return err
	}
	if err := call.SendLast(message); err != nil {
		return err
	}
	if err := l.good(call); err != nil {
		if held := call.Queued(); held > 0 && l.closed == nil {
			return when(fmt.Sprintf("%d bytes of it wait for credit, which the stream and the connection each need by WINDOW_UPDATE", held), err)
		}
		return err
	}
	if l.said < len(message) {
		return l.fault("the call is answered when only a part of its message could be sent. Read the whole message first, and give credit for it by WINDOW_UPDATE")
	}
	return nil
}

func (g *grpcServer) call() error { return g.plain(grpc.Raw(nil)) }

// unimplemented does not ask for a content-type: grpclib, a stock server, sends none here.
func (g *grpcServer) unimplemented() error {
	l, err := g.connect(grpc.Config{})
	if err != nil {
		return err
	}
	call, err := l.begin("/judge.None/None", grpc.Options{})
	if err != nil {
		return err
	}
	if err := call.SendLast(grpc.Raw(nil)); err != nil {
		return err
	}
	_, status, err := l.result(call)
	// HTTP's 404 passes too: clients read it as UNIMPLEMENTED, and a right server behind a web router sends it.
	if err == nil && status.Code != grpc.Unimplemented {
		err = l.status(grpc.Unimplemented, "a call of the method /judge.None/None, which is none, ends with %v, expected 12 (UNIMPLEMENTED)", said(status))
	}
	return err
}

func (g *grpcServer) twoCalls() error {
	l, err := g.connect(grpc.Config{})
	if err != nil {
		return err
	}
	slow, err := l.begin(g.path(), grpc.Options{})
	if err != nil {
		return err
	}
	quick, err := l.begin(g.path(), grpc.Options{})
	if err != nil {
		return err
	}
	if err := quick.SendLast(grpc.Raw(nil)); err != nil {
		return err
	}
	if err := l.good(quick); err != nil {
		return when("a second call was made while the first one's message was still to come", err)
	}
	if err := slow.SendLast(grpc.Raw(nil)); err != nil {
		return l.fault("the first call ended with %s before its message was sent, expected the server to wait for it", said(slow.Status()))
	}
	return l.good(slow)
}

func (g *grpcServer) longRequest() error {
	const size, field, lengthDelimited = 200_000, 15, 2
	b := binary.AppendUvarint([]byte{field<<3 | lengthDelimited}, size)
	return when(fmt.Sprintf("the request has %d bytes, and a window has 65535 at first", size), g.plain(grpc.Raw(append(b, make([]byte, size)...))))
}

func (g *grpcServer) smallWindow() error {
	const window = 4
	l, err := g.connect(grpc.Config{HTTP2: http2.Config{StreamWindowBytes: window}})
	if err != nil {
		return err
	}
	call, err := l.begin(g.path(), grpc.Options{})
	if err != nil {
		return err
	}
	if err := call.SendLast(grpc.Raw(nil)); err != nil {
		return err
	}
	if err := l.flush(); err != nil {
		return err
	}
	// The machine gives credit as it reads, so it gets nothing to read for a moment.
	if l.soon(func() bool { return dataBytes(l.came) > window }) {
		err = l.fault("%d bytes of DATA came before any credit was given", dataBytes(l.came))
	} else {
		err = l.good(call)
	}
	return when(fmt.Sprintf("the client's SETTINGS allow %d bytes of DATA on a stream, until it gives credit by WINDOW_UPDATE", window), err)
}

// dataBytes is how much of a window the frames take.
func dataBytes(frames []byte) (sum int) {
	for len(frames) >= frameHead {
		size := frameLength(frames)
		if frames[3] == frameData {
			sum += size
		}
		frames = frames[min(frameHead+size, len(frames)):]
	}
	return sum
}

func (g *grpcServer) deadline() error {
	l, err := g.connect(grpc.Config{})
	if err != nil {
		return err
	}
	patient, err := l.begin(g.path(), grpc.Options{TimeoutMicros: time.Hour.Microseconds()})
	if err != nil {
		return err
	}
	// The message never comes. Our end's clock stands still, so the server has to act.
	call, err := l.begin(g.path(), grpc.Options{TimeoutMicros: 200_000})
	if err != nil {
		return err
	}
	const situation = "a call has 200 ms by grpc-timeout, and its message never comes"
	_, status, err := l.result(call)
	if err != nil {
		return when(situation, err)
	}
	// Who resets the stream has done with the call, too.
	if status.Code != grpc.DeadlineExceeded && status.Code != grpc.Canceled {
		return l.status(grpc.DeadlineExceeded, "%s: it ends with %v, expected 4 (DEADLINE_EXCEEDED)", situation, said(status))
	}
	const other = "another call has an hour by grpc-timeout"
	if err := patient.SendLast(grpc.Raw(nil)); err != nil {
		return l.fault("%s, and ends with %s before its message was sent", other, said(patient.Status()))
	}
	return when(other, l.good(patient))
}

func (g *grpcServer) lost() error {
	l, err := g.connect(grpc.Config{})
	if err != nil {
		return err
	}
	if _, err := l.begin(g.path(), grpc.Options{}); err != nil {
		return err
	}
	if err := l.flush(); err != nil {
		return err
	}
	l.conn.Close()
	return g.call()
}

func (g *grpcServer) length() error {
	l, err := g.connect(grpc.Config{})
	if err != nil {
		return err
	}
	call, err := l.begin(g.path(), grpc.Options{})
	if err != nil {
		return err
	}
	// What comes is a right message by itself, an empty field 15: only the prefix tells.
	if _, err := l.machine.HTTP().SendData(call.Stream(), []byte("\x00\x00\x00\x00\x04\x7a\x00"), true); err != nil {
		return err
	}
	// Servers differ in how they refuse it. Any way will do that leaves them serving.
	if _, status, err := l.result(call); err == nil && status.Code == grpc.OK {
		return l.status(grpc.Internal, "a request's prefix says that its message has 4 bytes, and only 2 come: the call ends with 0 (OK), expected an error such as 13 (INTERNAL)")
	}
	l.conn.Close()
	return when("after a request whose message was shorter than its prefix said", g.call())
}
