package codec

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// order is one call of a pair, by its number: which packet has it, and what was read.
type order struct {
	packet   sim.EventID // 0: it is being written
	read     bool
	result   codec.Result
	skipped  bool // the reader has no field for something
	answered bool // an answer has reached its client
}

// What can become of an order, the worst first.
const (
	fateRefused = iota
	fateWrong
	fateValueLost
	fateSkipped
	fateDefault
	fateKept
	fateUnread
)

var fates = [...]lab.Text{
	fateRefused:   {En: "refused: it could not be read", Zh: "被拒收：无法解析"},
	fateWrong:     {En: "a value was read as something else, and nobody noticed", Zh: "有个值被读成别的意思，谁也没发现"},
	fateValueLost: {En: "a value was lost", Zh: "丢了一个值"},
	fateSkipped:   {En: "read, but for a field that the reader does not have", Zh: "读懂了，但读的一方缺一个字段"},
	fateDefault:   {En: "read, with a default for what its writer does not have", Zh: "读懂了，写的一方没有的字段用默认值"},
	fateKept:      {En: "read as it was meant", Zh: "读到的与所写一致"},
	fateUnread:    {En: "not read yet, or lost on the way", Zh: "还没读到，或在途中丢失"},
}

func (o *order) fate() int {
	switch {
	case !o.read:
		return fateUnread
	case o.result == codec.Kept && o.skipped:
		return fateSkipped
	}
	return [...]int{codec.Kept: fateKept, codec.Missing: fateDefault, codec.Defaulted: fateValueLost, codec.Wrong: fateWrong, codec.Denied: fateRefused}[o.result]
}

// trace tells what became of an order in every format, the worst first.
func (w *world) trace(number int) lab.Trace {
	var by [len(fates)][]int // pairs
	for i := range w.pairs {
		if o := w.order(i, number); o != nil {
			by[o.fate()] = append(by[o.fate()], i)
		}
	}
	var all lab.Text
	told := 0 // pairs
	for fate, pairs := range by {
		told += len(pairs)
		switch {
		case len(pairs) == 0:
		case len(pairs) == len(w.pairs):
			all = fates[fate]
		case told == len(w.pairs):
			all.En, all.Zh = all.En+"the others: "+fates[fate].En, all.Zh+"其余："+fates[fate].Zh
		default:
			var en, zh []string
			for _, i := range pairs {
				name := nameOf(w.plan.formats[i])
				en, zh = append(en, name.En), append(zh, name.Zh)
			}
			all.En += strings.Join(en, " / ") + ": " + fates[fate].En + "; "
			all.Zh += strings.Join(zh, " / ") + "：" + fates[fate].Zh + "；"
		}
	}
	if told == 0 {
		return lab.Trace{}
	}
	all.En, all.Zh = strings.TrimSuffix(all.En, "; "), strings.TrimSuffix(all.Zh, "；") // a pair has not come so far
	return lab.Trace{Fate: all, Tell: w.tell(number, 0, len(w.pairs))}
}

// traceTo tells what became of an order in one node's format.
func (w *world) traceTo(number int, node sim.NodeID) lab.Trace {
	i := int(node) % len(w.pairs)
	o := w.order(i, number)
	if o == nil {
		return lab.Trace{}
	}
	return lab.Trace{Fate: fates[o.fate()], Tell: w.tell(number, i, i+1)}
}

// order is the one with a number; nil: a pair has not come so far.
func (w *world) order(pair, number int) *order {
	if orders := w.pairs[pair].orders; number > 0 && number <= len(orders) {
		return &orders[number-1]
	}
	return nil
}

// about is the number of the order that a note is about.
func (w *world) about(e *sim.Event) int {
	if e.Code == noteReads {
		return w.readings[e.ID]
	}
	sent := w.pairs[int(e.Node)%len(w.pairs)].sentBy(e.ID)
	if e.Code == noteWrites {
		sent++
	}
	return sent
}

// sentBy counts the orders that have been sent up to an event. Of a packet, or the network's
// copy of it, that is the number of its order.
func (p *pair) sentBy(event sim.EventID) int {
	return sort.Search(len(p.orders), func(i int) bool { return p.orders[i].packet == 0 || p.orders[i].packet > event })
}

// tell follows an order through the journal, in some of the pairs.
func (w *world) tell(number, first, last int) func(*sim.Event) lab.Text {
	all := make([]orderStory, last)
	for i := first; i < last; i++ {
		all[i] = orderStory{w: w, number: number, pair: i, name: lab.Say("#%d", "#%d", number)}
		if last-first > 1 {
			format := nameOf(w.plan.formats[i])
			all[i].name = lab.Say("%s (%s)", "%s（%s）", all[i].name, format)
		}
	}
	return func(e *sim.Event) lab.Text {
		if i := int(e.Node) % len(w.pairs); i >= first && i < last {
			return all[i].tell(e)
		}
		return lab.Text{}
	}
}

// orderStory is one order in one format.
type orderStory struct {
	w            *world
	number, pair int
	name         lab.Text // of the order, with the format if there are several
	newReader    bool
	// The packets with the order, and with the answer; the arrivals of the order.
	sent, came, answers []sim.EventID
	told                bool // the client has the answer
}

func (s *orderStory) tell(e *sim.Event) lab.Text {
	o := s.w.order(s.pair, s.number)
	isClient := int(e.Node) < len(s.w.pairs)
	switch e.Kind {
	case sim.KindNote:
		s.newReader = s.newReader || !isClient && e.Code == noteUpdated
		if e.Code == noteUnanswered && s.w.about(e) == s.number {
			return s.w.say(e)
		}
	case sim.KindSend, sim.KindCopy:
		switch {
		case o != nil && e.ID == o.packet:
			s.sent = append(s.sent, e.ID)
			return s.tellWritten(e)
		case slices.Contains(s.sent, e.Cause):
			s.sent = append(s.sent, e.ID)
		case slices.Contains(s.came, e.Cause) || slices.Contains(s.answers, e.Cause):
			s.answers = append(s.answers, e.ID)
		}
	case sim.KindDeliver:
		switch {
		case slices.Contains(s.sent, e.Cause):
			s.came = append(s.came, e.ID)
			return s.tellRead(e)
		case slices.Contains(s.answers, e.Cause) && !s.told:
			s.told = true
			if uint8(e.Code) == kindRefusal {
				return s.say("is told that {} was refused", "得知 {} 被拒收")
			}
			return s.say("has the receipt for {}", "收到 {} 的回执")
		}
	case sim.KindDrop:
		if slices.Contains(s.sent, e.Cause) {
			return s.say("does not get {}: it is lost on the way", "没有收到 {}：途中丢失")
		}
		if slices.Contains(s.answers, e.Cause) {
			return s.say("does not get the answer to {}: it is lost on the way", "没有收到 {} 的应答：途中丢失")
		}
	}
	return lab.Text{}
}

// message is what a packet says, and by which schema it was written.
func (s *orderStory) message(packet sim.EventID) ([]byte, *codec.Schema) {
	b, _ := s.w.net.Journal.Payload(packet)
	d, _ := sim.ParseDatagram(b)
	return d.Data, s.w.plan.schema(isNewer(d.DestinationPort))
}

// tellWritten says which bytes a value has become: the one that the change is about.
func (s *orderStory) tellWritten(e *sim.Event) lab.Text {
	p := &s.w.plan
	message, schema := s.message(e.ID)
	format := p.formats[s.pair]
	i := p.subject(schema)
	name, value := schema.Fields[i].Name, short(p.order(schema).Items[i].String())
	bytes := codec.BytesOf(schema, i, format.Read(schema, message).Field, message)
	return s.say(fmt.Sprintf("writes {} as %d bytes; %s = %s becomes %s", len(message), name, value, shown(bytes, format.ID == "json")),
		fmt.Sprintf("把 {} 写成 %d 字节，其中 %s = %s 写成 %s", len(message), name, value, shown(bytes, format.ID == "json")))
}

// subject is the field that is worth a look: the one that the other version does not have
// like this, or the first.
func (p *plan) subject(s *codec.Schema) int {
	other := p.change.New
	if s == other {
		other = p.change.Old
	}
	return max(0, slices.IndexFunc(s.Fields, func(d codec.Def) bool { return !slices.Contains(other.Fields, d) }))
}

// shown writes bytes as people read them.
func shown(b []byte, text bool) string {
	const most = 24
	if text {
		return short(string(b))
	}
	more := ""
	if len(b) > most {
		b, more = b[:most], " …"
	}
	return fmt.Sprintf("% x%s", b, more)
}

// tellRead says what was lost on the way, or changed.
func (s *orderStory) tellRead(e *sim.Event) lab.Text {
	p := &s.w.plan
	message, written := s.message(e.Cause)
	schema := p.schema(s.newReader)
	reading, outcomes := p.read(s.pair, schema, written, message)
	if reading.Err != nil {
		why := refusal(reading.Err)
		return s.say("refuses {}: "+why.En, "拒收 {}："+why.Zh)
	}
	said := s.say("reads {}", "读懂了 {}")
	add := func(more lab.Text) { said.En, said.Zh = said.En+more.En, said.Zh+more.Zh }
	worst := codec.Worst(outcomes)
	for _, o := range outcomes {
		if o.Result != worst || worst == codec.Kept {
			continue
		}
		wrote, got := short(o.Wrote.String()), short(o.Got.String())
		switch worst {
		case codec.Missing:
			add(lab.Say(", and takes %[2]s for %[1]s, which its writer does not have", "；写的一方没有 %s，就当它是 %s", o.Def.Name, got))
		case codec.Defaulted:
			add(lab.Say(", but finds no %[1]s, and takes %[3]s for it: %[2]s was written", "，但找不到 %[1]s，就当它是 %[3]s：写的是 %[2]s", o.Def.Name, wrote, got))
		case codec.Wrong:
			if o.Wrote.Type == codec.Absent {
				add(lab.Say(", but takes %s for %s: it meant something else when it was written", "，但把 %s 当成了 %s：写的时候，它是别的意思", got, o.Def.Name))
			} else {
				add(lab.Say(", but has %s = %s, where %s was written", "，但 %s 读成了 %s：写的是 %s", o.Def.Name, got, wrote))
			}
		}
	}
	if reading.Unknown > 0 {
		add(lab.Text{En: "; it skips what it has no field for", Zh: "；没有对应字段的内容跳过了"})
	} else if worst == codec.Kept {
		add(lab.Text{En: " as it was meant", Zh: "，与所写一致"})
	}
	return said
}

// say puts the order's name into a sentence, in place of {}.
func (s *orderStory) say(en, zh string) lab.Text {
	return lab.Text{En: strings.Replace(en, "{}", s.name.En, 1), Zh: strings.ReplaceAll(strings.Replace(zh, "{}", s.name.Zh, 1), "） ", "）")}
}
