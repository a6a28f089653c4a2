package rabbitmqtest

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
	"grapevine/protocols/prototest"
)

// Broker is what a script is played to. Its methods fail the test by themselves.
type Broker interface {
	// VirtualHost is where the script's connections go that name no other.
	VirtualHost() string
	Open(conn string)
	Write(conn string, b []byte)
	Close(conn string)
	// Read returns what has come on a connection, and whether the broker has closed
	// it. With wait it waits long for something to come, and else for a moment.
	Read(conn string, wait bool) (b []byte, closed bool)
	// Do is anything else a script says: "restart", "wait 100".
	Do(what string)
}

// player is a script being played.
type player struct {
	broker Broker
	record bool
	again  int // how often it may still ask for a count again
	out    strings.Builder
	conns  map[string]*conn
	names  map[string]string // Q1 by what the broker calls it
	values map[string]string // and back
	counts map[byte]int
}

type conn struct {
	in       amqp.Reader
	frameMax int
	channels map[uint16]*channel
	answers  []answer
	closed   bool
	hungUp   bool // closed without a word, and not written down yet
	byHand   bool // the script opens its channels and confirms each close
}

type channel struct {
	in        amqp.Assembler
	open      bool
	opening   bool // by the player: the answer is not the script's
	confirms  bool
	unsettled []int // numbers of published messages that nothing was heard of
	published int
}

func (c *conn) channel(n uint16) *channel {
	if c.channels[n] == nil {
		c.channels[n] = &channel{}
	}
	return c.channels[n]
}

// Play plays a script and returns it with the broker's answers. To record is to
// find out which they are; else as many are waited for as the script lists.
func Play(script string, broker Broker, record bool) string {
	return (&player{broker: broker, record: record}).play(script)
}

// PlayPatiently is Play for a broker whose counts lag: the real one's queues answer
// a queue.declare before they take the messages and acknowledgements that wait for
// them. A count that is not the script's is asked for again, for 20 s in all.
func PlayPatiently(script string, broker Broker) string {
	return (&player{broker: broker, again: 400}).play(script)
}

func (p *player) play(script string) string {
	p.conns, p.names, p.values, p.counts = map[string]*conn{}, map[string]string{}, map[string]string{}, map[byte]int{}
	lines := strings.Split(strings.TrimRight(script, "\n"), "\n")
	for i, line := range lines {
		from, text, isStep := prototest.CutStep(line)
		if !isStep {
			if !isAnswer(line) {
				p.out.WriteString(line + "\n")
			}
			continue
		}
		p.out.WriteString(line + "\n")
		p.do(from, text)
		listed := map[string]int{}
		for _, answer := range lines[i+1:] {
			if _, _, isStep := prototest.CutStep(answer); isStep {
				break
			}
			if isAnswer(answer) {
				name, _, _ := strings.Cut(answer[:strings.Index(answer, "< ")], ".")
				listed[name] += weight(answer)
			}
			if want, ok := strings.CutPrefix(answer, from+"< "); ok && strings.HasPrefix(want, "queue.declare-ok") {
				p.awaitCount(from, text, want)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(p.conns)) {
			p.read(name, listed[name], strings.HasPrefix(from+".", name+".") && isAnswered(text))
		}
	}
	return p.out.String()
}

// awaitCount repeats a queue.declare until its answer is the one wanted, and forgets
// the earlier answers.
func (p *player) awaitCount(from, text, want string) {
	if !strings.Contains(text, " queue=") && !strings.Contains(text, " passive") {
		return // it would make another queue
	}
	name, _ := cutName(from)
	c := p.conns[name]
	for p.again > 0 && !c.closed {
		i := slices.IndexFunc(c.answers, func(a answer) bool { return strings.HasPrefix(a.text, "queue.declare-ok") })
		switch {
		case i < 0:
			if !p.receive(name, c, true) {
				return
			}
		case c.answers[i].text == want:
			return
		default:
			c.answers = slices.Delete(c.answers, i, i+1)
			p.again--
			p.broker.Do("wait 50")
			p.do(from, text)
		}
	}
}

// isAnswered says whether the broker answers a line at once.
func isAnswered(text string) bool {
	verb := strings.Fields(text[1:])[0]
	switch {
	case strings.HasSuffix(verb, "-ok"), strings.Contains(text, " nowait"), text[0] == '!':
		return false
	}
	return !slices.Contains([]string{"connect", "basic.publish", "basic.ack", "basic.nack", "basic.reject"}, verb)
}

func isAnswer(line string) bool {
	i := strings.Index(line, "< ")
	return i > 0 && i <= 8 && !strings.ContainsAny(line[:i], " #>!")
}

// weight is how many things an answer tells: each confirm may come by itself.
func weight(answer string) int {
	words := strings.Fields(answer)
	if len(words) > 2 && (words[1] == "confirms" || words[1] == "refuses") {
		return len(words) - 2
	}
	return 1
}

func cutName(s string) (name string, channel uint16) {
	name, number, _ := strings.Cut(s, ".")
	n, _ := strconv.Atoi(number)
	return name, uint16(n)
}

func (p *player) do(from, text string) {
	what := strings.TrimSpace(text[1:])
	name, number := cutName(from)
	switch {
	case name == "":
		p.broker.Do(what)
		return
	case text[0] == '!' && what == "close":
		p.broker.Close(name)
		delete(p.conns, name)
		return
	}
	c, verb := p.conns[name], strings.Fields(what)[0]
	if c == nil || c.closed {
		c = &conn{byHand: verb == "raw", frameMax: 131072, channels: map[uint16]*channel{}}
		c.in.MaxFrame = c.frameMax
		p.conns[name] = c
		p.broker.Open(name)
		if verb != "raw" {
			greeting := &greeting{Heartbeat: 0, User: "guest", Password: "guest", VirtualHost: p.broker.VirtualHost(), ChannelMax: 2047, FrameMax: 131072, Mechanism: "PLAIN", Capabilities: capabilities}
			if verb == "connect" {
				(&parser{rest: strings.TrimPrefix(what, "connect")}).fill(greeting, p.value)
			}
			c.byHand = greeting.ByHand
			p.greet(name, c, greeting)
		}
	}
	if verb == "connect" {
		return
	}
	if raw, ok := strings.CutPrefix(what, "raw "); ok {
		b, err := strconv.Unquote(raw)
		if err != nil {
			panic(fmt.Sprintf("%s: %v", raw, err))
		}
		p.broker.Write(name, []byte(b))
		return
	}
	p.say(name, c, number, what)
}

// say sends a method: "basic.publish routing-key=q | delivery-mode=2 | hello".
func (p *player) say(name string, c *conn, number uint16, what string) {
	verb, arguments, _ := strings.Cut(what, " ")
	m := amqp.New(verb)
	if m == nil {
		panic("there is no method " + verb)
	}
	text := parser{rest: arguments}
	text.fill(m, p.value)
	ch := c.channel(number)
	if _, isOpen := m.(*amqp.ChannelOpen); !isOpen && !ch.open && number > 0 && !c.byHand {
		ch.opening = true
		p.broker.Write(name, amqp.AppendMethod(nil, number, &amqp.ChannelOpen{}))
	}
	ch.open = true
	_, isPublish := m.(*amqp.BasicPublish)
	if _, isConfirm := m.(*amqp.ConfirmSelect); isConfirm {
		ch.confirms = true
	}
	if isPublish && ch.confirms {
		ch.published++
		ch.unsettled = append(ch.unsettled, ch.published)
	}
	hasMessage := text.next()
	if !isPublish && !hasMessage {
		p.broker.Write(name, amqp.AppendMethod(nil, number, m))
		return
	}
	var properties amqp.Properties
	text.fill(&properties, p.value)
	message := amqp.Message{Properties: properties.Encode()}
	if text.next() {
		message.Body = []byte(repeated(text.rest))
	}
	p.broker.Write(name, amqp.AppendMessage(nil, number, m, &message, c.frameMax))
}

// Difference is prototest.Difference.
//
// Deprecated: use that.
func Difference(got, want string) string { return prototest.Difference(got, want) }
