package amqp

import (
	"encoding/binary"
	"fmt"
)

const basicClass = 60

// Message is what a method carries. Properties are as they stand on the wire,
// flags first, so that a broker passes them on without reading them: see
// ReadProperties and Properties.Encode. nil stands for none.
type Message struct {
	Properties []byte
	Body       []byte
}

// Properties are those of class basic.
type Properties struct {
	ContentType, ContentEncoding       string
	Headers                            Table
	DeliveryMode                       uint8 // 2: persistent
	Priority                           uint8
	CorrelationID, ReplyTo, Expiration string // Expiration: in milliseconds
	MessageID                          string
	Timestamp                          Time
	Type, UserID, AppID, ClusterID     string
	// Set has a bit for each property that is there, the first one's the highest. Who
	// writes needs it only for one that is there and zero.
	Set uint16
}

// Persistent is the DeliveryMode of messages that outlast a broker.
const Persistent = 2

// Arguments calls see with each property's name and a pointer to it, as a
// Method's does.
func (p *Properties) Arguments(see func(name string, value any)) {
	see("content-type", &p.ContentType)
	see("content-encoding", &p.ContentEncoding)
	see("headers", &p.Headers)
	see("delivery-mode", &p.DeliveryMode)
	see("priority", &p.Priority)
	see("correlation-id", &p.CorrelationID)
	see("reply-to", &p.ReplyTo)
	see("expiration", &p.Expiration)
	see("message-id", &p.MessageID)
	see("timestamp", &p.Timestamp)
	see("type", &p.Type)
	see("user-id", &p.UserID)
	see("app-id", &p.AppID)
	see("cluster-id", &p.ClusterID)
}

// ReadProperties reads a Message's.
func ReadProperties(b []byte) (p Properties, err error) {
	r := reader{b: b}
	p.Set = r.uint16()
	if p.Set&3 != 0 {
		r.fail("properties have flags that mean nothing")
	}
	flag := uint16(1 << 15)
	p.Arguments(func(name string, value any) {
		if p.Set&flag != 0 {
			r.argument(name, value)
		}
		flag >>= 1
	})
	if r.err == nil && len(r.b) > 0 {
		r.fail("%d bytes follow the properties", len(r.b))
	}
	return p, r.err
}

// Encode writes the properties for a Message.
func (p *Properties) Encode() []byte {
	w := writer{b: make([]byte, 2, 64)}
	flags, flag := uint16(0), uint16(1<<15)
	p.Arguments(func(name string, value any) {
		if p.Set&flag != 0 || !isZero(value) {
			flags |= flag
			w.argument(name, value)
		}
		flag >>= 1
	})
	binary.BigEndian.PutUint16(w.b, flags)
	return w.b
}

func isZero(value any) bool {
	switch v := value.(type) {
	case *string:
		return *v == ""
	case *uint8:
		return *v == 0
	case *Time:
		return *v == 0
	case *Table:
		return *v == nil
	}
	return false
}

// Assembler puts the methods of one channel together with their messages. It is not to
// be copied when it was used.
type Assembler struct {
	MaxBody uint64 // bytes of a message; 0: any
	// Other makes the methods that only two brokers say to one another; nil: there
	// are none.
	Other func(ID) Method
	Old   bool // the peer speaks 0-8

	method  Method       // whose message is not all here yet
	message *Message     // nil: its header is to come
	shared  []byte       // for small messages to come
	missing int64        // bytes of its body
	publish BasicPublish // is used again and again
	ack     BasicAck
	deliver *BasicDeliver // likewise; nil: each is a new one

	in  reader                       // of arguments
	see func(name string, value any) // in.argument
}

// Next takes a channel's next frame. It returns a method when all of it is here;
// msg is nil if it carries none. The method is valid until the next call; the
// message is the caller's. An error ends the connection; an *Error is told to the
// peer.
func (a *Assembler) Next(f Frame) (m Method, msg *Message, err error) {
	switch {
	case a.method == nil:
		return a.begin(f)
	case a.message == nil:
		if f.Type != HeaderFrame {
			return nil, nil, a.unexpected(f)
		}
		r := reader{b: f.Payload}
		class := r.uint16()
		r.uint16() // the weight: always 0
		size := r.uint64()
		if r.err != nil {
			return nil, nil, r.err.(*Error).Of(a.method.ID())
		}
		if class != basicClass {
			return nil, nil, a.unexpected(f)
		}
		if a.MaxBody > 0 && size > a.MaxBody {
			return nil, nil, Errorf(PreconditionFailed, "a message of %d bytes is larger than the %d that are allowed", size, a.MaxBody).Of(a.method.ID())
		}
		a.missing = int64(size)
		n := len(r.b)
		both := append(a.place(n+int(min(size, 1<<20))), r.b...)
		a.message = &Message{Properties: both[:n:n], Body: both[n:]}
	default:
		if f.Type != BodyFrame {
			return nil, nil, a.unexpected(f)
		}
		// One that is too long is noticed by what follows, as with RabbitMQ: the body
		// never ends.
		if a.missing -= int64(len(f.Payload)); a.missing >= 0 {
			a.message.Body = append(a.message.Body, f.Payload...)
		}
	}
	if a.missing != 0 {
		return nil, nil, nil
	}
	m, msg = a.method, a.message
	a.method, a.message = nil, nil
	return m, msg, nil
}

// place is an empty slice with room for n bytes, for ever. Small ones share memory.
func (a *Assembler) place(n int) []byte {
	const small, shared = 256, 2048
	if n > small {
		return make([]byte, 0, n)
	}
	if n > len(a.shared) {
		a.shared = make([]byte, shared)
	}
	b := a.shared[:0:n]
	a.shared = a.shared[n:]
	return b
}

func (a *Assembler) unexpected(f Frame) error {
	return Errorf(UnexpectedFrame, "a frame of type %d came before the message was whole", f.Type).Of(a.method.ID())
}

func (a *Assembler) begin(f Frame) (Method, *Message, error) {
	if f.Type != MethodFrame {
		return nil, nil, Errorf(UnexpectedFrame, "a frame of type %d came where a method was expected", f.Type)
	}
	if a.see == nil {
		a.see = a.in.argument
	}
	if a.Old {
		f.Payload = fromOld(f.Payload)
	}
	a.in = reader{b: f.Payload}
	r := &a.in
	id := ID(r.uint32())
	var m Method
	switch id {
	case a.publish.ID():
		m = &a.publish
	case a.ack.ID():
		m = &a.ack
	default:
		if a.deliver != nil && id == a.deliver.ID() {
			m = a.deliver
		} else if row, ok := byID[id]; ok {
			m = row.make()
		} else if a.Other != nil {
			m = a.Other(id)
		}
	}
	if m == nil {
		return nil, nil, fmt.Errorf("amqp: there is no method %d of class %d", id.Method(), id.Class())
	}
	m.Arguments(a.see)
	if r.end(m); r.err != nil {
		return nil, nil, r.err.(*Error).Of(id)
	}
	if _, ok := m.(Carrier); ok {
		a.method = m
		return nil, nil, nil
	}
	return m, nil, nil
}
