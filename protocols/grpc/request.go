package grpc

import (
	"slices"
	"strconv"

	"grapevine/protocols/http2"
)

// A Request is one by GET or POST that is no gRPC, on a connection that it shares with calls.
type Request struct {
	Fields []http2.HeaderField // ":method" and ":path" among them
	Body   []byte
	call   *Call
}

// TakeRequests has a server hand such requests on, in place of refusing them. take is
// called from within Poll, once a request is whole.
func (c *Conn) TakeRequests(take func(*Request)) { c.take = take }

// Stream returns the number of its HTTP/2 stream.
func (r *Request) Stream() uint32 { return r.call.stream }

// Answer sends the response, once. If the client has given up, nothing is sent.
func (r *Request) Answer(status int, contentType, body string) {
	if r.call.index != gone {
		r.call.conn.respond(r.call, strconv.Itoa(status), contentType, body)
	}
}

// notGRPC begins a request that is refused, or handed on.
func (c *Conn) notGRPC(call *Call, httpMethod string, e http2.Event) {
	if c.take != nil && (httpMethod == "GET" || httpMethod == "POST") {
		call.request = &Request{Fields: slices.Clone(e.Fields), call: call}
	}
	c.add(call)
	if e.End {
		c.peerEnds(call, e)
	} else {
		c.http.Continue(e)
	}
}

// collect takes a piece of a Request's body.
func (c *Conn) collect(call *Call, b []byte) {
	switch r := call.request; {
	case r == nil:
	case len(r.Body)+len(b) > c.config.MaxReceiveBytes:
		call.request, call.refused = nil, tooLarge
	default:
		r.Body = append(r.Body, b...)
	}
}

const tooLarge = "413"

// refuse answers a whole request that is no gRPC, in words that a browser shows, or hands
// it on if TakeRequests was called.
func (c *Conn) refuse(call *Call) {
	text := "This is a gRPC server. It takes POST requests of content-type " + contentType + ".\n"
	switch {
	case call.request != nil:
		c.take(call.request)
		return
	case call.refused == tooLarge:
		text = "The body is too long: expected at most " + strconv.Itoa(c.config.MaxReceiveBytes) + " bytes.\n"
	}
	c.respond(call, call.refused, "text/plain; charset=utf-8", text)
}

// connectStream begins the content-type of streams in Connect's protocol, which buf curl
// speaks unless it is told otherwise.
const connectStream = "application/connect+"

// refuseAtOnce answers by a status alone: a request that will not end before it has an
// answer, or one by HEAD, whose answer may have no body.
func (c *Conn) refuseAtOnce(call *Call, ended bool) {
	c.add(call)
	call.trailers, call.cutShort = []http2.HeaderField{{Name: ":status", Value: call.refused}}, !ended
	c.sendTrailers(call)
}

func (c *Conn) respond(call *Call, status, contentType, body string) {
	f := []http2.HeaderField{{Name: ":status", Value: status}, {Name: "content-type", Value: contentType}}
	if c.http.SendHeaders(call.stream, f, false) != nil {
		c.remove(call)
		return
	}
	if call.write([]byte(body), true); !call.waiting {
		c.remove(call)
	}
}
