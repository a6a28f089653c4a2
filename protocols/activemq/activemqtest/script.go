package activemqtest

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/prototest"
	"grapevine/protocols/stomp"
)

// Broker is what a script is played to. Its methods fail the test by themselves.
type Broker interface {
	Open(conn string)
	Write(conn string, b []byte)
	Close(conn string)
	// Read returns what has come on a connection, and whether the broker has
	// closed it. want is how many frames the script lists, the end counted as
	// one, or FindOut.
	Read(conn string, want int) (b []byte, closed bool)
	// Do is anything else a script says: "restart", "wait 100".
	Do(what string)
}

// What Read is told when a script is recorded: how many frames come is not known,
// or that at least one should.
const (
	FindOut         = -1
	AwaitAndFindOut = -2
)

// player is a script being played.
type player struct {
	broker Broker
	out    strings.Builder
	conns  map[string]*conn
	names  map[string]string // M1 by the message's id
	values map[string]string // and back
	counts map[byte]int
}

type conn struct {
	in     stomp.Reader
	closed bool
}

// Play plays a script and returns it with the broker's answers.
func Play(script string, broker Broker, record bool) string {
	p := &player{broker: broker, conns: map[string]*conn{}, names: map[string]string{}, values: map[string]string{}, counts: map[byte]int{}}
	lines := strings.Split(strings.TrimRight(script, "\n"), "\n")
	for i, line := range lines {
		from, text, isStep := prototest.CutStep(line)
		if !isStep {
			if _, _, isAnswer := strings.Cut(line, "< "); !isAnswer || strings.HasPrefix(line, "#") {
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
			if from, _, ok := strings.Cut(answer, "< "); ok && !strings.HasPrefix(answer, "#") {
				listed[from]++
			}
		}
		for _, name := range slices.Sorted(maps.Keys(p.conns)) {
			want := listed[name]
			if record {
				want = FindOut
				if name == from && (strings.Contains(text, " receipt:") || strings.Contains(text, "CONNECT")) {
					want = AwaitAndFindOut
				}
			}
			p.read(name, want)
		}
	}
	return p.out.String()
}

func (p *player) do(name, text string) {
	what := strings.TrimSpace(text[1:])
	switch {
	case name == "":
		p.broker.Do(what)
		return
	case text[0] == '!' && what == "close":
		p.broker.Close(name)
		delete(p.conns, name)
		return
	}
	c := p.conns[name]
	if c == nil {
		c = &conn{in: stomp.Reader{Lenient: true}}
		p.conns[name] = c
		p.broker.Open(name)
	}
	if raw, ok := strings.CutPrefix(what, "raw "); ok {
		b, err := strconv.Unquote(raw)
		if err != nil {
			panic(fmt.Sprintf("%s: %v", raw, err))
		}
		p.broker.Write(name, []byte(b))
		return
	}
	p.broker.Write(name, stomp.Append(nil, c.in.Version, p.parse(what)))
}

// parse reads a frame as the script writes it.
func (p *player) parse(text string) *stomp.Frame {
	head, body, _ := strings.Cut(text, " | ")
	f := &stomp.Frame{Body: []byte(unquote(body))}
	if letter, times, ok := strings.Cut(body, "*"); ok && len(letter) == 1 {
		if n, err := strconv.Atoi(times); err == nil {
			f.Body = bytes.Repeat([]byte(letter), n)
		}
	}
	for head != "" {
		var word string
		if i := strings.IndexAny(head, " \""); i >= 0 && head[i] == '"' {
			quoted, err := strconv.QuotedPrefix(head[i:])
			if err != nil {
				panic(fmt.Sprintf("%s: %v", head, err))
			}
			word, head = head[:i]+unquote(quoted), strings.TrimPrefix(head[i+len(quoted):], " ")
		} else {
			word, head, _ = strings.Cut(head, " ")
		}
		name, value, isHeader := strings.Cut(word, ":")
		if !isHeader {
			f.Command = word
			continue
		}
		if known, ok := p.values[value]; ok {
			value = known
		}
		f.Add(name, value)
	}
	return f
}

func unquote(s string) string {
	if u, err := strconv.Unquote(s); err == nil {
		return u
	}
	return s
}

func quote(s string) string {
	if len(s) > 40 && strings.Trim(s, s[:1]) == "" {
		return s[:1] + "*" + strconv.Itoa(len(s))
	}
	if q := strconv.Quote(s); q != `"`+s+`"` || strings.Contains(s, " ") {
		return q
	}
	return s
}

func (p *player) read(name string, want int) {
	c := p.conns[name]
	if c.closed {
		return
	}
	b, closed := p.broker.Read(name, want)
	c.in.Receive(b)
	type line struct{ subscription, queue, text string }
	var receipts, others []line
	for {
		f, ok, err := c.in.Next()
		if err != nil {
			others = append(others, line{text: err.Error()})
		}
		if !ok {
			break
		}
		if f.Command == "CONNECTED" {
			c.in.Version, _ = stomp.ParseVersion(f.Get("version"))
		}
		// Names are given in the order of the frames.
		said := line{subscription: f.Get("subscription"), text: p.say(&f)}
		if strings.HasPrefix(f.Get("destination"), "/queue/") {
			said.queue = f.Get("destination")
		}
		if f.Command == "RECEIPT" {
			receipts = append(receipts, said)
		} else {
			others = append(others, said)
		}
	}
	slices.SortStableFunc(others, func(a, b line) int {
		return cmp.Or(strings.Compare(a.subscription, b.subscription), strings.Compare(a.queue, b.queue))
	})
	if closed {
		c.closed = true
		others = append(others, line{text: "closed"})
	}
	for _, line := range append(receipts, others...) {
		p.out.WriteString(name + "< " + line.text + "\n")
	}
}

var anyAddress = regexp.MustCompile(`tcp://[\d.:]+`)
var anyID = regexp.MustCompile(`ID:[\w.:-]+`)

// say writes a frame as the script does.
func (p *player) say(f *stomp.Frame) string {
	text := f.Command
	sorted := slices.Clone(f.Headers)
	slices.SortStableFunc(sorted, func(a, b stomp.Header) int { return strings.Compare(a.Name, b.Name) })
	for _, h := range sorted {
		value := h.Value
		switch {
		case h.Name == "message-id" && value != "0": // 0 is the end of a browser
			value = p.name('M', value)
		case h.Name == "ack" && f.Command == "MESSAGE":
			value = p.name('A', value)
		case h.Name == "session" || h.Name == "server" || h.Name == "timestamp" || h.Name == "expires" && value != "0" || h.Name == "originalExpiration" && value != "0":
			value = "*"
		case h.Name == "message" && strings.Contains(value, "tcp://"):
			value = anyAddress.ReplaceAllString(value, "ADDRESS")
		case h.Name == "message" && strings.Contains(value, ": MessageAck {"):
			value, _, _ = strings.Cut(value, ": MessageAck {") // Java's names
		case strings.Contains(value, "ID:"):
			value = anyID.ReplaceAllStringFunc(value, func(id string) string {
				if known, ok := p.names[id]; ok {
					return known
				}
				return "ID"
			})
		}
		text += " " + h.Name + ":" + quote(value)
	}
	if len(f.Body) > 0 && f.Command != "ERROR" {
		text += " | " + quote(string(f.Body))
	}
	return text
}

func (p *player) name(kind byte, value string) string {
	if known, ok := p.names[value]; ok {
		return known
	}
	p.counts[kind]++
	name := string(kind) + strconv.Itoa(p.counts[kind])
	p.names[value], p.values[name] = name, value
	return name
}

// Options are how a broker is to be started for a script.
type Options struct {
	Persistent  bool
	MemoryBytes int
	DiskBytes   int // the limit of the store, and that of the temp store; 0: the broker's own
}

// ReadOptions reads them from the script's first line, "# broker: persistent=false
// memory=100000 disk=500000"; without it they are ActiveMQ's defaults.
func ReadOptions(script string) Options {
	o := Options{Persistent: true, MemoryBytes: 64 << 20}
	first, _, _ := strings.Cut(script, "\n")
	text, ok := strings.CutPrefix(first, "# broker: ")
	if !ok {
		return o
	}
	for _, word := range strings.Fields(text) {
		if name, value, _ := strings.Cut(word, "="); name == "persistent" {
			o.Persistent = value == "true"
		} else if n, err := strconv.Atoi(value); name == "memory" && err == nil {
			o.MemoryBytes = n
		} else if name == "disk" && err == nil {
			o.DiskBytes = n
		}
	}
	return o
}

// Difference is prototest.Difference.
//
// Deprecated: use that.
func Difference(got, want string) string { return prototest.Difference(got, want) }
