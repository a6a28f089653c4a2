package plain

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/triple"
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/services"
	"grapevine/protocols/http1"
	"grapevine/protocols/machine"
)

// Programs is a provider's end of a connection, for programs: dubbo.Conn or triple.Conn.
type Programs interface {
	machine.Conn
	Call(now int64, i dubbo.Invocation, o dubbo.Options) (id uint64, err error)
	Reply(now int64, id uint64, r dubbo.Result)
	Refuse(now int64, id uint64, s dubbo.Status, text string)
	Poll() (dubbo.Event, bool)
}

// Offer is the service that people can call.
type Offer struct {
	Service, Version string
	Methods          []string
	// Signatures are what telnet's "ls -l" says in place of a method's name, as Java
	// has it: "a.Receipt place(a.Order)".
	Signatures map[string]string
}

// Conn is a provider's end of a connection whose peer may be a program or a person.
type Conn struct {
	Programs
	offer    Offer
	isTriple bool
	now      int64  // when something came last, or a person was answered
	began    int64  // when the work on a person's call began
	known    bool   // the first bytes have told whether it is a person
	person   person // nil: a program, or nobody yet
	in, out  []byte
	busy     bool // a call is being worked on
	needs    bool // Poll has found no whole call in what has come
	last     bool // the peer sends no more, and may still wait for answers
	ended    bool
	why      error // why it has ended, where no answer tells the person
	told     bool  // Poll has returned Ended

	// Requests by HTTP/2 that are no gRPC: those not yet read, and those being worked on, by their streams.
	requests []*grpc.Request
	working  map[uint64]*web
}

// person is how somebody writes calls.
type person interface {
	// next takes the first call out of in, or answers what is none. n is how much of in
	// that was; 0: there must be more. An error ends the connection.
	next(in []byte) (call *dubbo.Invocation, answer string, n int, err error)
	result(r dubbo.Result, micros int64) string
	refusal(s dubbo.Status, text string) string
}

// NewTelnet is a provider's end of dubbo://.
func NewTelnet(programs Programs, offer Offer) *Conn { return &Conn{Programs: programs, offer: offer} }

// NewJSON is a provider's end of Triple.
func NewJSON(programs Programs, offer Offer) *Conn {
	c := &Conn{Programs: programs, offer: offer, isTriple: true}
	if p, ok := programs.(interface {
		Exports(missing func(*dubbo.Invocation) string)
	}); ok {
		p.Exports(c.missing)
	}
	if p, ok := programs.(*triple.Conn); ok {
		p.Beside((&described{offered: offer.Service}).takes)
		p.TakeRequests(func(r *grpc.Request) { c.requests = append(c.requests, r) })
		c.working = map[uint64]*web{}
	}
	return c
}

// maxInBytes is how much may come before a call is answered.
func (c *Conn) maxInBytes() int {
	if c.isTriple {
		return 2 * maxBodyBytes
	}
	return 1 << 20
}

// maxUnsentBytes is how much may wait for a peer before it is read no more. It is ample,
// since some programs write all their calls before they read an answer.
const maxUnsentBytes = 256 << 20

// stalled says that the peer has to read before it is read again.
func (c *Conn) stalled() bool {
	unsent := len(c.out)
	if programs, ok := c.Programs.(*dubbo.Conn); ok { // HTTP/2 has its own bounds
		unsent += len(programs.Output())
	}
	return !c.ended && !c.told && unsent >= maxUnsentBytes
}

// Window is how many bytes Receive takes now; more may end the connection. A caller that keeps
// to it slows down a peer that calls faster than it is answered, or than it reads. Poll and
// Sent make room.
func (c *Conn) Window() int {
	if c.stalled() {
		return 0
	}
	room := c.maxInBytes() - len(c.in)
	if c.ended || room == 0 && c.needs { // waiting would make no room
		return math.MaxInt32
	}
	return room
}

// Receive takes bytes of the transport.
func (c *Conn) Receive(now int64, b []byte) {
	c.now, c.needs = now, false
	if c.known && c.person == nil && !c.asks(b) {
		c.Programs.Receive(now, b)
		return
	}
	if most := c.maxInBytes(); !c.ended && len(c.in)+len(b) > most {
		c.ended, c.why = true, fmt.Errorf("more than %d bytes came before a call was answered", most)
	}
	if c.ended {
		return
	}
	c.in = append(c.in, b...)
	enough := 1
	if c.isTriple { // both POST and HTTP/2 begin with P
		enough = 2
	}
	if !c.known && len(c.in) >= enough {
		c.known, c.person = true, c.whoIs(c.in)
		if c.person == nil {
			c.Programs.Receive(now, c.in)
			c.in = nil
		}
	}
}

// asks says that a program of dubbo:// goes on as a person does: some send ls for the
// list of services, between their calls.
func (c *Conn) asks(b []byte) bool {
	programs, ok := c.Programs.(*dubbo.Conn)
	if !ok || !programs.Idle() || len(b) == 0 || b[0] < 'a' || b[0] > 'z' {
		return false
	}
	c.person = &telnet{offer: c.offer}
	return true
}

// whoIs tells a person by the first bytes; nil: a program.
func (c *Conn) whoIs(b []byte) person {
	isText := b[0] >= 'A' && b[0] <= 'Z' || b[0] == '\r' || b[0] == '\n'
	switch {
	case c.isTriple && isText && string(b[:2]) != "PR": // HTTP/2 begins with PRI
		return &web{reader: http1.Reader{Methods: []string{"POST", "GET", "OPTIONS"}, MaxBodyBytes: maxBodyBytes, BodyOptional: true}}
	case !c.isTriple && (b[0] < 0x80 || b[0] == iac): // Dubbo begins with da bb
		return &telnet{offer: c.offer}
	}
	return nil
}

// Poll returns the next event, until there is none.
func (c *Conn) Poll() (dubbo.Event, bool) {
	for c.person == nil && !c.ended {
		e, ok := c.Programs.Poll()
		if !ok && c.last && c.Programs.(*dubbo.Conn).Unanswered() == 0 {
			c.ended = true
			break
		}
		if !ok {
			return c.requested()
		}
		c.told = c.told || e.Kind == dubbo.Ended
		if e.Kind == dubbo.Called {
			fromGSON(&e.Invocation)
			if r, ok := demo(&e.Invocation); ok {
				if !e.Oneway { // another call may have its ID
					c.Programs.Reply(c.now, e.ID, r)
				}
				continue
			}
			if text := c.notFound(&e.Invocation); text != "" {
				if !e.Oneway {
					c.Programs.Refuse(c.now, e.ID, dubbo.ServiceNotFound, text)
				}
				continue
			}
		}
		return e, ok
	}
	for !c.busy && !c.ended && len(c.in) > 0 {
		if !c.isTriple && c.in[0] == 0xda { // a program again
			in := c.in
			c.person, c.in = nil, nil
			c.Programs.Receive(c.now, in)
			return c.Poll()
		}
		call, answer, n, err := c.person.next(c.in)
		c.out = append(c.out, answer...)
		c.ended = err != nil
		if c.needs = n == 0; c.needs {
			break
		}
		c.in = c.in[n:]
		if call == nil {
			continue
		}
		if answer, ok := c.atOnce(c.person, call); ok {
			c.out = append(c.out, answer...)
		} else {
			c.busy, c.began = true, c.now
			return dubbo.Event{Kind: dubbo.Called, Invocation: *call, Bytes: n}, true
		}
	}
	if w, ok := c.person.(*web); !c.busy && (c.last || ok && w.last) {
		c.ended = true
	}
	if c.ended && !c.told {
		c.told = true
		return dubbo.Event{Kind: dubbo.Ended, Err: c.why}, true
	}
	return dubbo.Event{}, false
}

// requested returns the next call that has come by HTTP/2 and is no gRPC.
func (c *Conn) requested() (dubbo.Event, bool) {
	for len(c.requests) > 0 {
		w := &web{request: c.requests[0]}
		c.requests = c.requests[1:]
		call, _ := w.read(message(w.request))
		if call == nil {
			continue
		}
		if _, ok := c.atOnce(w, call); !ok {
			id := uint64(w.request.Stream())
			c.working[id] = w
			return dubbo.Event{Kind: dubbo.Called, ID: id, Invocation: *call, Bytes: len(w.request.Body)}, true
		}
	}
	return dubbo.Event{}, false
}

// atOnce answers a person's call, if the provider has no work with it.
func (c *Conn) atOnce(p person, call *dubbo.Invocation) (answer string, ok bool) {
	if w, ok := p.(*web); ok && "/"+call.Service+"/"+call.Method == pb.HealthCheck {
		return c.health(w, call), true
	}
	if r, ok := demo(call); ok {
		return p.result(r, 0), true
	}
	if text := c.notFound(call); text != "" {
		return p.refusal(dubbo.ServiceNotFound, text), true
	}
	return "", false
}

// missing is notFound before the arguments of a call have come.
func (c *Conn) missing(i *dubbo.Invocation) string {
	if mayGreet(i) {
		return ""
	}
	return c.notFound(i)
}

// notFound is what Triple's providers say to a call for what they do not offer; "": they
// do. Those of dubbo:// have words of their own (dubbo.NotExported), but for the greeters.
func (c *Conn) notFound(i *dubbo.Invocation) string {
	o := &c.offer
	switch meant, _ := dubbo.FromGeneric(*i); {
	case mayGreet(&meant) && !strings.HasPrefix(meant.Method, "$"):
		return noGreeting(&meant)
	case len(greetings(i.Service)) > 0 && !strings.HasPrefix(meant.Method, "$"):
		return noMethod(&meant, greetings(i.Service)) + c.byGRPC(i.Service)
	case !c.isTriple:
		return ""
	case i.Service == services.HealthService:
		return noMethod(i, []string{"Check"}) + c.byGRPC(i.Service)
	case i.Service != o.Service || i.Version != "" && i.Version != o.Version || i.Group != "":
		return "Service not found:" + i.Service + "; this provider has " + o.Service + ", version " + o.Version +
			", and in any package " + strings.Join(greeterNames(), ", ")
	case !strings.HasPrefix(i.Method, "$") && !slices.Contains(o.Methods, i.Method):
		return noMethod(i, o.Methods)
	}
	return ""
}

func noMethod(i *dubbo.Invocation, methods []string) string {
	return "Method : " + i.Method + " not found of service:" + i.Service + ", which has: " + strings.Join(methods, ", ")
}

// Reply answers a call.
func (c *Conn) Reply(now int64, id uint64, r dubbo.Result) {
	if w := c.working[id]; w != nil {
		delete(c.working, id)
		w.result(r, 0)
		return
	}
	if c.person == nil {
		c.Programs.Reply(now, id, r)
		return
	}
	c.answer(now, c.person.result(r, now-c.began))
}

// Refuse answers a call that did not come as far as its method.
func (c *Conn) Refuse(now int64, id uint64, s dubbo.Status, text string) {
	if w := c.working[id]; w != nil {
		delete(c.working, id)
		w.refusal(s, text)
		return
	}
	if c.person == nil {
		c.Programs.Refuse(now, id, s, text)
		return
	}
	c.answer(now, c.person.refusal(s, text))
}

func (c *Conn) answer(now int64, text string) {
	if c.busy {
		c.busy, c.now = false, now
		c.out = append(c.out, text...)
	}
}

// Output is what is to be sent.
func (c *Conn) Output() []byte {
	if c.known && c.person == nil && len(c.out) == 0 {
		return c.Programs.Output()
	}
	return c.out
}

// Sent says how much of Output the transport took.
func (c *Conn) Sent(n int) {
	if c.known && c.person == nil && len(c.out) == 0 {
		c.Programs.Sent(n)
		return
	}
	c.out = c.out[n:]
}

// Tick does what is due. A peer that is not read, or has closed its side, is not given
// up as silent: its heartbeats cannot come.
func (c *Conn) Tick(now int64) {
	if programs, ok := c.Programs.(*dubbo.Conn); ok && programs.Deadline() != machine.Never && (c.last && !c.ended || c.stalled()) {
		programs.Receive(now, nil)
	}
	c.Programs.Tick(now)
}

// Closed says that no more will come. What a person or a program of dubbo:// has sent is
// still answered: netcat and its like say so behind their last line, and wait.
func (c *Conn) Closed(now int64) {
	_, isDubbo := c.Programs.(*dubbo.Conn)
	if c.last = c.person != nil || isDubbo; !c.last {
		c.Programs.Closed(now)
	}
}
