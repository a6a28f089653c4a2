package grpc

import (
	"strings"

	"grapevine/protocols/http2"
	"grapevine/protocols/machine"
)

const contentType = "application/grpc"

// HTTP1Answer is what a server may tell a client that speaks HTTP/1.1 (http2.Config).
const HTTP1Answer = "This is a gRPC server, and it speaks HTTP/2. Browsers, gRPC-Web and Connect reach it through a proxy that translates, such as Envoy."

// isGRPC says whether a content-type is gRPC's, with messages that are
// Protocol Buffers or not named.
func isGRPC(typ string) bool {
	rest, ok := strings.CutPrefix(strings.ToLower(typ), contentType)
	return ok && (rest == "" || rest[0] == ';' || rest == "+proto" || strings.HasPrefix(rest, "+proto;"))
}

// otherKind is the kind of messages that a content-type of gRPC's names, if it is not
// Protocol Buffers: "json". Only what is no gRPC at all is refused by HTTP's means.
func otherKind(typ string) string {
	kind, ok := strings.CutPrefix(strings.ToLower(typ), contentType+"+")
	if kind, _, _ = strings.Cut(kind, ";"); !ok || kind == "proto" {
		return ""
	}
	return kind
}

// isSubtype says whether a content-type names the kind of message that Config adds.
func (c *Conn) isSubtype(typ string) bool {
	return c.config.Subtype != "" && strings.EqualFold(typ, contentType+"+"+c.config.Subtype)
}

// called takes a request's header fields.
func (c *Conn) called(e http2.Event) {
	call := &Call{Deadline: machine.Never, stream: e.Stream}
	var httpMethod, typ, timeout, accepted string
	for _, f := range e.Fields {
		switch f.Name {
		case ":method":
			httpMethod = f.Value
		case ":path":
			call.Method = f.Value
		case "content-type":
			typ = f.Value
		case "grpc-timeout":
			timeout = f.Value
		case "grpc-encoding":
			call.peerEncoding = f.Value
		case "grpc-accept-encoding":
			accepted = f.Value
		}
	}
	switch {
	case httpMethod != "POST":
		call.refused = "405"
	case c.isSubtype(typ):
		call.subtype = true
	case !isGRPC(typ) && otherKind(typ) == "":
		call.refused = "415"
	}
	if httpMethod == "HEAD" || call.refused != "" && !e.End && strings.HasPrefix(strings.ToLower(typ), connectStream) {
		c.refuseAtOnce(call, e.End)
		return
	}
	if call.refused != "" {
		c.notGRPC(call, httpMethod, e)
		return
	}
	metadata, good := readMetadata(e.Fields)
	call.Metadata = metadata
	status := Status{}
	if kind := otherKind(typ); kind != "" && !call.subtype {
		status = Errorf(Unimplemented, "the content-type says that messages are %q: this server reads Protocol Buffers", kind)
	}
	switch micros, ok := parseTimeout(timeout); {
	case timeout != "" && !ok:
		status = Errorf(Internal, "grpc-timeout %q: expected digits and one of the units H, M, S, m, u, n", timeout)
	case ok && micros == 0: // a quick method would answer before the next Tick
		status = Errorf(DeadlineExceeded, "the deadline is over")
	case timeout != "":
		call.Deadline = c.now + micros
	}
	if !good {
		status = Errorf(Internal, "metadata under a key that ends in -bin is not base64")
	}
	switch call.peerEncoding {
	case "", "identity", Deflate:
	case Gzip:
		if lists(accepted, Gzip) { // a client may send gzip and not read it: tonic with send_compressed alone
			call.encoding = Gzip
		}
	default:
		status = Errorf(Unimplemented, "grpc-encoding %q: this server knows identity, gzip and deflate", call.peerEncoding)
	}
	c.add(call)
	if status.Code != OK {
		call.Finish(status, Metadata{})
		return
	}
	c.emit(Event{Kind: Start, Call: call})
	if e.End {
		c.peerEnds(call, e)
	}
}

// SendHeader sends the initial metadata (server). Without it, the first
// message sends an empty one. Errors: ErrOver, *Misuse.
func (call *Call) SendHeader(m Metadata) error {
	if call.state == Over {
		return ErrOver
	}
	c := call.conn
	f, err := appendMetadata(call.head(c.fields[:0]), m)
	c.fields = f
	if err != nil {
		return err
	}
	before := call.state
	if c.client || !call.state.take(sendHeader) {
		return misuse("in the state %q this cannot be sent; see the table in states.go", call.state)
	}
	err = c.http.SendHeaders(call.stream, f, false)
	if _, refused := err.(*http2.Misuse); refused { // longer than the client takes: the call can go on without
		call.state = before
		return misuse("%v", err)
	}
	if err != nil {
		return ErrOver
	}
	return nil
}

// head adds the fields with which every response begins.
func (call *Call) head(f []http2.HeaderField) []http2.HeaderField {
	typ := contentType
	if call.subtype {
		typ += "+" + call.conn.config.Subtype
	}
	f = append(f,
		http2.HeaderField{Name: ":status", Value: "200"},
		http2.HeaderField{Name: "content-type", Value: typ},
	)
	if call.encoding != "" {
		f = append(f, http2.HeaderField{Name: "grpc-encoding", Value: call.encoding})
	}
	if call.peerEncoding != "" {
		f = append(f, http2.HeaderField{Name: "grpc-accept-encoding", Value: taken})
	}
	return f
}

// Finish sends the status, behind all messages (server). Errors: ErrOver, *Misuse.
func (call *Call) Finish(status Status, trailers Metadata) error {
	if call.state == Over {
		return ErrOver
	}
	c := call.conn
	if c.client {
		return misuse("a client cannot finish a call; it may Cancel")
	}
	f := c.fields[:0]
	if !call.state.answered() {
		f = call.head(f)
	}
	f, err := appendMetadata(appendStatus(f, status), trailers)
	c.fields = f
	if err != nil {
		return err
	}
	// The state is Over from here on, but the call stays among the others
	// until the queue is sent.
	unread := call.state.requesting()
	call.state.take(finish)
	call.status, call.cutShort = status, unread
	if call.waiting {
		call.trailers = append([]http2.HeaderField(nil), f...)
		return nil
	}
	call.trailers = f
	c.sendTrailers(call)
	return nil
}

// sendTrailers ends the stream, and with it the call.
func (c *Conn) sendTrailers(call *Call) {
	err := c.http.SendHeaders(call.stream, call.trailers, true)
	if _, refused := err.(*http2.Misuse); refused { // they are longer than the peer takes
		err = c.http.SendHeaders(call.stream, shortenTrailers(call.trailers), true)
	}
	switch {
	case err != nil: // no room for them: the peer asks and never reads
		c.http.Reset(call.stream, http2.InternalError)
	case call.cutShort: // the client need not send the rest (RFC 9113 section 8.1)
		c.http.Reset(call.stream, http2.NoError)
	}
	c.remove(call)
}
