package zeromq

import (
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/zmtp"
)

// PipeID names a pipe of a socket: the queues for one peer, and the connection to
// it. One that dialled keeps its ID when it is connected again.
type PipeID uint64

// batchBytes is how much is encoded, or read, ahead of the transport: libzmq's sizes.
const batchBytes = 8192

// greetMicros is how long a peer may take to greet: libzmq's HANDSHAKE_IVL.
const greetMicros = 30_000_000

type pipe struct {
	id       PipeID
	endpoint int
	accepted bool
	state    State
	conn     *zmtp.Conn // of the transport at hand; nil: there is none
	peer     zmtp.Peer
	out, in  queue
	joined   bool   // messages may go to it and come from it
	mute     bool   // a second peer of a PAIR, or of a name: it is never listened to
	name     string // by which a ROUTER knows it
	topics   topics // that the peer of a publisher wants
	at       int64  // when it is dialled again, or has to have greeted; 0: never
	backoff  int64
	dropped  int
	output   bool // Output waits to be polled
	held     bool // Window is 0: Room is to tell when it is not
	leaving  bool // it is hung up when all is sent
}

func (p *pipe) due() int64 { return machine.OrNever(p.at) }

func (s *Socket) newPipe(state State) *pipe {
	s.last++
	p := &pipe{id: s.last, state: state}
	p.out.mark, p.in.mark = s.options.SendHWM, s.options.RecvHWM
	if s.options.Conflate && s.kind.conflates() {
		p.out = queue{conflate: true}
		p.in = queue{conflate: true}
	}
	s.pipes = append(s.pipes, p)
	s.byID[p.id] = p
	return p
}

// Connect makes an outgoing pipe. It queues before anybody answers, unless the
// socket is Immediate. endpoint is the caller's own number, which Dial tells.
func (s *Socket) Connect(now int64, endpoint int) PipeID {
	s.now = now
	p := s.newPipe(Dialling)
	p.endpoint = endpoint
	if s.closed {
		s.remove(p)
		return p.id
	}
	if !s.options.Immediate {
		s.join(p)
	}
	s.dial(p)
	return p.id
}

func (s *Socket) dial(p *pipe) {
	p.state = Dialling
	s.tell(Event{Kind: Dial, Pipe: p.id, Endpoint: p.endpoint})
}

// Accept makes a pipe for an incoming connection.
func (s *Socket) Accept(now int64) PipeID {
	s.now = now
	p := s.newPipe(Greeting)
	p.accepted = true
	s.greet(p)
	if s.closed {
		s.leave(p)
	}
	return p.id
}

// Connected says that the transport which Dial asked for stands.
func (s *Socket) Connected(now int64, id PipeID) {
	s.now = now
	if p := s.byID[id]; p != nil && p.state == Dialling {
		p.backoff = 0
		s.greet(p)
	}
}

func (s *Socket) greet(p *pipe) {
	o := &s.options
	p.state, p.at = Greeting, s.now+greetMicros
	p.conn = zmtp.New(zmtp.Config{
		SocketType: s.kind.String(), Identity: o.Identity,
		Username: o.Username, Password: o.Password, Server: o.PlainServer, Check: o.Check,
		HeartbeatMicros: o.HeartbeatMicros, TimeoutMicros: o.HeartbeatTimeoutMicros, TTLMicros: o.HeartbeatTTLMicros,
		MaxMessageBytes: o.MaxMessageBytes,
	})
	s.write(p)
}

// Closed says that the transport of a pipe has ended, or could not be connected.
func (s *Socket) Closed(now int64, id PipeID) {
	s.now = now
	p := s.byID[id]
	switch {
	case p == nil:
	case p.leaving:
		s.remove(p)
		s.end()
	case p.conn != nil:
		if err := p.conn.Unwelcome(); p.accepted && (err != nil || p.conn.State() == zmtp.Null) {
			s.tell(Event{Kind: Left, Pipe: id, Err: err})
		}
		p.conn.Closed(now)
		s.read(p)
	case p.state == Dialling:
		s.fail(p, zmtp.ErrClosed)
	}
}

// read takes what a connection has, as far as there is room for it.
func (s *Socket) read(p *pipe) {
	for p.conn != nil && !p.leaving {
		p.conn.Hold(!s.hasRoom(p))
		e, ok := p.conn.Poll()
		if !ok {
			break
		}
		switch e.Kind {
		case zmtp.Ready:
			s.met(p, e.Peer)
		case zmtp.Message:
			s.arrived(p, e.Parts)
		case zmtp.Subscribe, zmtp.Cancel:
			s.subscribed(p, e.Kind == zmtp.Subscribe, string(e.Prefix))
		case zmtp.Ended:
			s.fail(p, e.Err)
		}
	}
	if p.conn == nil || p.leaving {
		return
	}
	if waits := p.conn.Missing() == 0; waits != p.held {
		if p.held = waits; !waits {
			s.tell(Event{Kind: Room, Pipe: p.id, Endpoint: p.endpoint})
		}
	}
	s.write(p)
}

// hasRoom says whether another message can be taken from a connection.
func (s *Socket) hasRoom(p *pipe) bool {
	switch {
	case s.closed:
		return true // it is thrown away
	case p.mute:
		return false
	case s.kind == XPub:
		return s.askedBytes < maxAskedBytes
	}
	return !p.in.full()
}

// write encodes what a pipe has, when the transport took all that was encoded before.
func (s *Socket) write(p *pipe) {
	if p.conn == nil {
		return
	}
	if p.state == Up && len(p.conn.Output()) == 0 {
		for len(p.out.waiting) > 0 && len(p.conn.Output()) < batchBytes {
			m, opened := p.out.pop()
			s.encode(p, m)
			if opened {
				s.opened(p)
			}
		}
	}
	if len(p.conn.Output()) > 0 {
		if !p.output {
			p.output = true
			s.tell(Event{Kind: Output, Pipe: p.id, Endpoint: p.endpoint})
		}
	} else if p.leaving {
		s.remove(p)
		s.end()
		return
	}
	if s.closed && !p.leaving && len(p.out.waiting) == 0 {
		s.leave(p)
		s.end()
	}
}

// encode hands a message to the connection. A subscriber's with one part that begins
// with 1 or 0 is a subscription, or takes one back.
func (s *Socket) encode(p *pipe, m Message) {
	if s.kind.subscribes() && len(m) == 1 && len(m[0]) > 0 {
		switch m[0][0] {
		case 1:
			p.conn.Subscribe(m[0][1:])
			return
		case 0:
			p.conn.Cancel(m[0][1:])
			return
		}
	}
	p.conn.Send(m)
}

// opened says that a pipe which was full takes messages again.
func (s *Socket) opened(p *pipe) {
	if p.joined {
		s.sending.wake(p)
		s.tellWritable()
	}
}

func (s *Socket) tellWritable() {
	if s.blocked {
		s.blocked = false
		s.tell(Event{Kind: Writable})
	}
}

// met is called when the peers have greeted.
func (s *Socket) met(p *pipe, peer zmtp.Peer) {
	p.state, p.at, p.peer = Up, 0, peer
	s.identify(p)
	s.join(p)
}

// join lets messages go to a pipe and come from it.
func (s *Socket) join(p *pipe) {
	if p.joined || p.mute || s.closed {
		return
	}
	if s.kind == Pair && slices.ContainsFunc(s.pipes, func(other *pipe) bool { return other.joined }) {
		p.mute = true
		return
	}
	if (s.kind == Router || s.kind == Rep) && p.name == "" {
		return // until the peer has said who it is
	}
	p.joined, p.in.idle = true, false
	s.sending.add(p)
	s.taking.add(p)
	s.resubscribe(p)
	s.tellWritable()
}

// part takes a pipe out of the turns.
func (s *Socket) part(p *pipe) {
	p.joined = false
	s.sending.remove(p)
	s.taking.remove(p)
	if p.name != "" && s.names[p.name] == p {
		delete(s.names, p.name)
	}
	if s.partner == p {
		s.partner = nil
	}
	s.unsubscribed(p)
}

// lose throws away what a pipe has to send.
func (s *Socket) lose(p *pipe, why Reason) {
	for _, m := range p.out.clear() {
		if !s.kind.subscribes() {
			s.drop(p, m, why)
		}
	}
}

// fail is called when a connection has ended, by its transport or by a fault.
func (s *Socket) fail(p *pipe, err error) {
	switch err {
	case zmtp.ErrClosed:
	case zmtp.ErrSilent:
		s.tell(Event{Kind: Hangup, Pipe: p.id, Endpoint: p.endpoint})
	default:
		s.tell(Event{Kind: Hangup, Pipe: p.id, Endpoint: p.endpoint, Err: err})
	}
	if again := err == zmtp.ErrClosed || err == zmtp.ErrSilent; again && !p.accepted && s.options.ReconnectMicros > 0 {
		s.retry(p)
		return
	}
	s.lose(p, Cut)
	greeting := p.state == Greeting
	p.state, p.at = Over, 0
	switch {
	case greeting && p.conn != nil && len(p.conn.Output()) > 0:
		s.part(p)
		p.leaving = true // the peer is to learn why
	case p.joined && len(p.in.waiting) > 0:
		p.conn = nil // and what came is still to be taken
		s.sending.remove(p)
	default:
		s.remove(p)
		s.end()
	}
}

// retry has a pipe dialled again after a while.
func (s *Socket) retry(p *pipe) {
	p.conn, p.output, p.held = nil, false, false
	if s.options.Immediate && p.joined {
		s.lose(p, Cut)
		for _, m := range p.in.clear() {
			s.drop(p, m, Cut) // libzmq forgets these as well
		}
		s.part(p)
		p.name = "" // the next greeting names it anew
		if s.closed {
			s.remove(p) // nothing is left to linger for
			s.end()
			return
		}
	}
	if s.kind.subscribes() && p.joined && p.state != Dialling {
		p.out.clear()
		s.resubscribe(p) // the next peer may be another one
	}
	usual := s.options.ReconnectMicros
	if p.backoff == 0 {
		p.backoff = usual
	}
	p.state, p.at = Waiting, s.now+p.backoff+int64(s.random()%uint64(usual))
	if most := s.options.ReconnectMaxMicros; most > usual {
		p.backoff = min(2*p.backoff, most)
	}
}

// leave hangs a pipe up, when what is encoded has been sent.
func (s *Socket) leave(p *pipe) {
	if p.leaving {
		return
	}
	s.part(p)
	if p.conn == nil && p.state != Dialling {
		s.remove(p)
		return
	}
	s.tell(Event{Kind: Hangup, Pipe: p.id, Endpoint: p.endpoint})
	if p.conn == nil || len(p.conn.Output()) == 0 {
		s.remove(p)
		return
	}
	p.state, p.at, p.leaving = Over, 0, true
}

func (s *Socket) remove(p *pipe) {
	if s.byID[p.id] == p {
		s.part(p)
		delete(s.byID, p.id)
		s.pipes = slices.DeleteFunc(s.pipes, func(other *pipe) bool { return other == p })
	}
}
