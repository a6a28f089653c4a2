package servers

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"grapevine/protocols/amqp"
)

func amqpStages(at *server) []stage {
	a := &amqpServer{server: at}
	return []stage{
		{"listen", "It takes a connection.", a.listens},
		{"start", "It answers the protocol's header by connection.start, with PLAIN among its mechanisms.", a.start},
		{"tune", "It takes the login, and says its limits by connection.tune.", a.tune},
		{"open", "It opens the virtual host /.", a.vhost},
		{"channel", "It opens a channel.", a.channel},
		{"pieces", "It puts a frame together that comes byte by byte.", a.pieces},
		{"two-clients", "It serves a client while another one is in the midst of a frame.", a.twoClients},
		{"declare", "It declares a queue, and says that it is empty.", a.declare},
		{"deliver", "What is published by the default exchange reaches one of the queue's consumers, in order, also while they wait.", a.deliver},
		{"sizes", "An empty message has no body frame, and a long one several, none above frame-max. A body may have any bytes.", a.sizes},
		{"two-queues", "Each message goes into the queue that its routing key names.", a.twoQueues},
		{"ack", "A message that was acknowledged does not come again.", a.ack},
		{"lost", "One that was not comes again, marked as redelivered, when its consumer's connection has ended, also to a consumer that waits.", a.lost},
		{"not-found", "An unknown queue, declared passively or consumed, closes the channel with 404, and the connection lives on.", a.notFound},
		{"close", "It answers connection.close by close-ok.", a.close},
		{"properties", "A message comes with the properties and headers that it was published with, and with none of another's.", a.properties},
		{"two-channels", "Two channels of a connection publish and consume, each for itself, also when their frames come in turns.", a.channels},
		{"channel-close", "A channel that is closed gives back what it has not acknowledged, and the other one goes on.", a.channelClose},
		{"count", "A queue that is declared again says how many messages wait in it.", a.count},
	}
}

type amqpServer struct {
	*server
	oneByOne bool // it was seen to deliver a message only when the one before is acknowledged
}

const (
	ownChannel, otherChannel = 1, 2
	// frameMax is what the judge asks for, where the server allows it: RabbitMQ, from 4.1
	// on, takes no less.
	frameMax = 2 * amqp.MinFrameMax
)

func (a *amqpServer) start() error {
	_, err := a.greet()
	return err
}

// greet says the header.
func (a *amqpServer) greet() (*amqpLine, error) {
	l := &amqpLine{reader: amqp.Reader{MaxFrame: 128 << 10}, frameMax: frameMax, on: ownChannel, opened: ownChannel}
	var err error
	if l.talk, err = a.dial(amqp.Dissect, amqp.Dissect); err != nil {
		return nil, err
	}
	if err := l.say([]byte(amqp.Header)); err != nil {
		return nil, err
	}
	want := &amqp.ConnectionStart{VersionMinor: 9, Mechanisms: "PLAIN", Locales: "en_US"}
	got, _, err := await(l, 0, want)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(strings.Fields(string(got.Mechanisms)), "PLAIN") {
		mechanisms := got.Mechanisms
		got.Mechanisms = "PLAIN"
		return nil, l.wrong(0, got, "connection.start offers the mechanisms %q, expected PLAIN among them", mechanisms)
	}
	if got.VersionMajor != 0 || got.VersionMinor != 9 {
		major, minor := got.VersionMajor, got.VersionMinor
		got.VersionMajor, got.VersionMinor = 0, 9
		return nil, l.wrong(0, got, "connection.start says version %d-%d, expected 0-9", major, minor)
	}
	return l, nil
}

// login connects, up to connection.tune-ok.
func (a *amqpServer) login() (*amqpLine, error) {
	l, err := a.greet()
	if err != nil {
		return nil, err
	}
	capabilities := amqp.Table{}.Set("publisher_confirms", true).Set("basic.nack", true).Set("consumer_cancel_notify", true)
	err = l.do(0, &amqp.ConnectionStartOk{ClientProperties: amqp.Table{}.Set("product", "judge").Set("capabilities", capabilities),
		Mechanism: "PLAIN", Response: "\x00guest\x00guest", Locale: "en_US"})
	if err != nil {
		return nil, err
	}
	got, _, err := await(l, 0, &amqp.ConnectionTune{ChannelMax: 2047, FrameMax: 128 << 10, Heartbeat: 60})
	if err != nil {
		return nil, err
	}
	if most := got.FrameMax; most != 0 && most < amqp.MinFrameMax {
		got.FrameMax = amqp.MinFrameMax
		return nil, l.wrong(0, got, "connection.tune allows frames of %d bytes, expected %d at least, which every peer takes", most, amqp.MinFrameMax)
	} else if most != 0 {
		l.frameMax = int(min(most, frameMax))
	}
	l.channelMax = got.ChannelMax
	return l, l.do(0, &amqp.ConnectionTuneOk{ConnectionTune: amqp.ConnectionTune{ChannelMax: got.ChannelMax, FrameMax: uint32(l.frameMax)}})
}

func (a *amqpServer) tune() error {
	_, err := a.login()
	return err
}

func (a *amqpServer) enter() (*amqpLine, error) {
	l, err := a.login()
	if err == nil {
		err = l.ask(0, &amqp.ConnectionOpen{VirtualHost: "/"}, &amqp.ConnectionOpenOk{})
	}
	return l, err
}

func (a *amqpServer) vhost() error {
	_, err := a.enter()
	return err
}

// connect ends with an open channel.
func (a *amqpServer) connect() (*amqpLine, error) {
	l, err := a.enter()
	if err == nil {
		err = l.ask(ownChannel, &amqp.ChannelOpen{}, &amqp.ChannelOpenOk{})
	}
	return l, err
}

func (a *amqpServer) channel() error {
	_, err := a.connect()
	return err
}

func (a *amqpServer) pieces() error {
	l, err := a.enter()
	if err != nil {
		return err
	}
	if err := l.dribble(amqp.AppendMethod(nil, ownChannel, &amqp.ChannelOpen{})); err != nil {
		return err
	}
	_, _, err = await(l, ownChannel, &amqp.ChannelOpenOk{})
	return err
}

func (a *amqpServer) twoClients() error {
	slow, err := a.enter()
	if err != nil {
		return err
	}
	b := amqp.AppendMethod(nil, ownChannel, &amqp.ChannelOpen{})
	if err := slow.say(b[:len(b)/2]); err != nil {
		return err
	}
	if err := a.channel(); err != nil {
		return err
	}
	if err := slow.say(b[len(b)/2:]); err != nil {
		return err
	}
	_, _, err = await(slow, ownChannel, &amqp.ChannelOpenOk{})
	return err
}

// declared connects and declares queues, which must have so many messages.
func (a *amqpServer) declared(messages uint32, queues ...string) (*amqpLine, error) {
	l, err := a.connect()
	if err != nil {
		return nil, err
	}
	for _, q := range queues {
		want := &amqp.QueueDeclareOk{Queue: q, Messages: messages}
		if err := l.do(ownChannel, &amqp.QueueDeclare{Queue: q, Durable: true}); err != nil {
			return nil, err
		}
		got, _, err := await(l, ownChannel, want)
		if err != nil {
			return nil, err
		}
		if got.Queue != q || got.Messages != messages {
			return nil, l.wrong(ownChannel, want, "queue.declare-ok speaks of the queue %q with %d messages, expected %q with %d", got.Queue, got.Messages, q, messages)
		}
	}
	return l, nil
}

func (a *amqpServer) declare() error {
	_, err := a.declared(0, a.fresh())
	return err
}

// count asks until the number is right: a server may answer before its queue has taken the messages.
func (a *amqpServer) count() error {
	queue := a.fresh()
	l, err := a.declared(0, queue)
	if err != nil {
		return err
	}
	if err := l.put(queue, "one tea", "two teas"); err != nil {
		return err
	}
	want := &amqp.QueueDeclareOk{Queue: queue, Messages: 2}
	for until := time.Now().Add(a.wait); ; time.Sleep(50 * time.Millisecond) {
		if err := l.do(ownChannel, &amqp.QueueDeclare{Queue: queue, Durable: true}); err != nil {
			return err
		}
		got, _, err := await(l, ownChannel, want)
		if err != nil || got.Messages == want.Messages {
			return err
		}
		if time.Now().After(until) {
			return l.wrong(ownChannel, want, "two messages wait in a queue without consumers, and after %v queue.declare-ok still counts %d messages, expected 2", a.wait, got.Messages)
		}
	}
}

// put publishes to a queue.
func (l *amqpLine) put(queue string, bodies ...string) error {
	var b []byte
	for _, body := range bodies {
		b = amqp.AppendMessage(b, l.on, &amqp.BasicPublish{RoutingKey: queue}, &amqp.Message{Body: []byte(body)}, l.frameMax)
	}
	return l.published(b, queue, len(bodies))
}

// published says the frames of so many messages for a queue.
func (l *amqpLine) published(frames []byte, queue string, messages int) error {
	if err := l.say(frames); err != nil {
		return err
	}
	return when("messages were published, and the queue is declared once more", l.redeclare(queue, messages))
}

// redeclare waits until the server has read what was sent. A server may count its
// messages later, so their number is only for a fault to show.
func (l *amqpLine) redeclare(queue string, messages int) error {
	return l.ask(l.on, &amqp.QueueDeclare{Queue: queue, Durable: true}, &amqp.QueueDeclareOk{Queue: queue, Messages: uint32(messages)})
}

// consume starts a consumer that has to acknowledge.
func (l *amqpLine) consume(queue string) error {
	want := &amqp.BasicConsumeOk{ConsumerTag: "judge"}
	if err := l.do(l.on, &amqp.BasicConsume{Queue: queue, ConsumerTag: want.ConsumerTag}); err != nil {
		return err
	}
	got, _, err := await(l, l.on, want)
	if err == nil && got.ConsumerTag != want.ConsumerTag {
		return l.wrong(l.on, want, "basic.consume-ok names the consumer %q, expected %q, as basic.consume did: clients match deliveries by it", got.ConsumerTag, want.ConsumerTag)
	}
	return err
}

// consumer is a new connection that consumes.
func (a *amqpServer) consumer(queue string) (*amqpLine, error) {
	l, err := a.connect()
	if err == nil {
		err = l.consume(queue)
	}
	return l, err
}

func quoted(s string) string {
	if len(s) > 40 {
		return fmt.Sprintf("%q... of %d bytes", s[:20], len(s))
	}
	return fmt.Sprintf("%q", s)
}

// holding sends messages into a new queue, and returns its consumer, which has got the first.
func (a *amqpServer) holding(queue string, bodies ...string) (*amqpLine, error) {
	l, err := a.declared(0, queue)
	if err != nil {
		return nil, err
	}
	return l, l.first(queue, bodies...)
}

// through sends messages through a new queue, and returns its consumer.
func (a *amqpServer) through(queue string, bodies ...string) (*amqpLine, error) {
	l, err := a.holding(queue, bodies...)
	if err != nil {
		return nil, err
	}
	for _, body := range bodies[1:] {
		if err := a.following(l, func() error { return l.message(queue, body, false) }); err != nil {
			return nil, err
		}
	}
	return l, nil
}

func (a *amqpServer) deliver() error {
	queue := a.fresh()
	consumer, err := a.through(queue, "one tea", "two teas", "three teas")
	if err != nil {
		return err
	}
	if err := a.makeRoom(consumer); err != nil {
		return err
	}
	publisher, err := a.connect()
	if err != nil {
		return err
	}
	if err := publisher.put(queue, "a late tea"); err != nil {
		return err
	}
	if err := consumer.message(queue, "a late tea", false); err != nil {
		return when("a message was published while a consumer waited", err)
	}
	if err := a.makeRoom(consumer); err != nil {
		return err
	}
	other, err := a.consumer(queue)
	if err != nil {
		return when("a second consumer comes to the queue", err)
	}
	if err := publisher.put(queue, forOne); err != nil {
		return err
	}
	return a.onlyOneGets(queue, consumer, other)
}

func (a *amqpServer) sizes() error {
	_, err := a.through(a.fresh(), "", strings.Repeat("tea, ", 2*frameMax/5+100), "the bill", "\x00\xce\xff\x80")
	return err
}

func (a *amqpServer) twoQueues() error {
	teas, coffees := a.fresh(), a.fresh()
	l, err := a.declared(0, teas, coffees)
	if err != nil {
		return err
	}
	if err := l.put(coffees, "a coffee"); err != nil {
		return err
	}
	return l.first(teas, "a tea")
}

// first publishes messages, and has a consumer get the first.
func (l *amqpLine) first(queue string, bodies ...string) error {
	if err := l.put(queue, bodies...); err != nil {
		return err
	}
	if err := l.consume(queue); err != nil {
		return err
	}
	return l.message(queue, bodies[0], false)
}

func (a *amqpServer) notFound() error {
	l, err := a.connect()
	if err != nil {
		return err
	}
	if err := l.notFound(&amqp.QueueDeclare{Queue: a.fresh(), Passive: true}, "declared passively"); err != nil {
		return err
	}
	return l.notFound(&amqp.BasicConsume{Queue: a.fresh(), ConsumerTag: "judge"}, "consumed")
}

// notFound says a method that names an unknown queue, and opens the channel again.
func (l *amqpLine) notFound(m amqp.Method, done string) error {
	if err := l.do(ownChannel, m); err != nil {
		return err
	}
	want := &amqp.ChannelClose{Closing: amqp.Closing{ReplyCode: amqp.NotFound, ReplyText: "NOT_FOUND", ByClass: m.ID().Class(), ByNumber: m.ID().Method()}}
	got, _, err := await(l, ownChannel, want)
	if err != nil {
		return when("a queue that is none was "+done, err)
	}
	if code := got.ReplyCode; code != amqp.NotFound {
		got.ReplyCode = amqp.NotFound
		return l.wrong(ownChannel, got, "channel.close has the code %d, expected 404 (NOT_FOUND)", code)
	}
	if err := l.do(ownChannel, &amqp.ChannelCloseOk{}); err != nil {
		return err
	}
	err = l.ask(ownChannel, &amqp.ChannelOpen{}, &amqp.ChannelOpenOk{})
	return when("the channel that was closed is opened again", err)
}

func (a *amqpServer) close() error {
	l, err := a.connect()
	if err != nil {
		return err
	}
	return l.bye()
}
