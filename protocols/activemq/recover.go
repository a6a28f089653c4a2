package activemq

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/stomp"
)

// recover makes the broker of what its former lives have left on the disk.
func (b *Broker) recover(now int64) error {
	j := &b.journal
	j.messages = map[uint64]*message{}
	b.ready = now
	files := j.disk.List(filePrefix)
	for _, file := range slices.Backward(files) {
		if n, err := strconv.ParseUint(strings.TrimPrefix(file, filePrefix), 10, 64); err == nil {
			j.number = max(j.number, n)
		}
		r := reading{messages: map[uint64]*message{}}
		if err := r.read(now, b, file); err != nil {
			return err
		}
		// A file whose first transaction is cut off was not begun: the one
		// before it has everything.
		if r.life > 0 {
			b.take(&r)
			break
		}
	}
	if err := b.rewrite(now); err != nil {
		return err
	}
	j.old = files // none of them before the new one is safe
	return nil
}

// reading is a journal being read.
type reading struct {
	life, last uint64
	durables   []*durable
	followers  []destination
	messages   map[uint64]*message
}

func (r *reading) read(now int64, b *Broker, file string) error {
	size, _ := b.journal.disk.Size(file)
	bytes := make([]byte, size)
	n, at, err := b.journal.disk.ReadAt(now, file, bytes, 0)
	if err != nil {
		return err
	}
	b.ready = max(b.ready, at)
	// What a client may send is longer here: escaped, and with headers of ours.
	limits := b.config.Limits.Frame
	in := stomp.Reader{Version: stomp.V12, Limits: stomp.Limits{MaxLineBytes: 1 << 20, MaxHeaders: 100_000, MaxBodyBytes: limits.MaxBodyBytes}}
	in.Receive(bytes[:n])
	var together []stomp.Frame
	open := false
	for {
		f, ok, err := in.Next()
		if !ok || err != nil {
			return nil // the end, or where a crash has cut it off
		}
		switch {
		case f.Command == "BEGIN":
			open = true
		case f.Command == "COMMIT":
			for i := range together {
				r.apply(&together[i])
			}
			together, open = nil, false
		case open:
			together = append(together, f)
		default:
			r.apply(&f)
		}
	}
}

func (r *reading) apply(f *stomp.Frame) {
	get := func(name string) uint64 {
		n, _ := strconv.ParseUint(f.Get(name), 10, 64)
		return n
	}
	n := get("number")
	r.last = max(r.last, n, get("last"))
	switch f.Command {
	case "BROKER":
		r.life = get("life")
	case "MESSAGE":
		r.messages[n] = restored(f, n)
	case "ACK":
		r.end(n, get("for"))
	case "SUBSCRIBE":
		r.durables = append(r.durables, &durable{number: n, client: f.Get("client-id"), name: f.Get("name"), topic: f.Get("destination"), selects: f.Get("selector")})
	case "QUEUE":
		r.followers = append(r.followers, parseKey(f.Get("destination")))
	case "UNSUBSCRIBE":
		r.durables = slices.DeleteFunc(r.durables, func(d *durable) bool { return d.number == n })
		for _, m := range slices.Sorted(maps.Keys(r.messages)) {
			r.end(m, n)
		}
	}
}

func (r *reading) end(number, who uint64) {
	if m := r.messages[number]; m != nil {
		if m.left = slices.DeleteFunc(m.left, func(w uint64) bool { return w == who }); len(m.left) == 0 {
			delete(r.messages, number)
		}
	}
}

func restored(f *stomp.Frame, n uint64) *message {
	m := &message{
		number: n, id: f.Get("message-id"), to: parseKey(f.Get("destination")), original: f.Get("original-destination"), persistent: true,
		correlation: f.Get("correlation-id"), kind: f.Get("type"), replyHeader: f.Get("reply-to"), isBytes: f.Get("bytes") != "", body: f.Body,
	}
	m.group, m.hasGroup = f.Look("group")
	m.priority, _ = strconv.Atoi(f.Get("priority"))
	m.timestamp, _ = strconv.ParseInt(f.Get("timestamp"), 10, 64)
	m.expires, _ = strconv.ParseInt(f.Get("expires"), 10, 64)
	if reply := f.Get("reply"); reply != "" {
		m.reply = parseKey(reply)
	}
	for who := range strings.SplitSeq(f.Get("for"), ",") {
		w, _ := strconv.ParseUint(who, 10, 64)
		m.left = append(m.left, w)
	}
	for _, h := range f.Headers {
		if name, ok := strings.CutPrefix(h.Name, "."); ok {
			m.properties = append(m.properties, stomp.Header{Name: name, Value: h.Value})
			if name == groupSequence {
				m.sequence, _ = strconv.ParseInt(h.Value, 10, 64)
			}
		}
	}
	return m
}

// take puts what was read where it was.
func (b *Broker) take(r *reading) {
	j := &b.journal
	j.life, j.last = r.life+1, r.last
	byNumber := map[uint64]*durable{}
	reader := &conn{broker: b}
	for _, d := range r.durables {
		d.to, _ = reader.parseDestinations(d.topic)
		if d.selects != "" {
			d.selector, _ = parseSelector(d.selects)
		}
		byNumber[d.number] = d
		b.durables = append(b.durables, d)
	}
	for _, is := range r.followers {
		b.newQueue(is)
	}
	for _, n := range slices.Sorted(maps.Keys(r.messages)) {
		m := r.messages[n]
		j.messages[n] = m
		j.live += m.size() + storedFrameBytes
		for _, who := range m.left {
			if d := byNumber[who]; d != nil {
				b.addToBacklog(&d.backlog, &entry{message: m, home: d})
			} else if !m.to.topic {
				q := b.queues[m.to]
				if q == nil {
					q = b.newQueue(m.to)
				}
				q.add(b, &entry{message: m, queue: q})
			}
		}
	}
}
