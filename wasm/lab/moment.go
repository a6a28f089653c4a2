package lab

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"grapevine/wasm/sim"
)

// Moment is a row of a lab's table of events that are worth a caption: the page
// says each as it happens, opens just before the first, and leads from one to
// the next. A crash and a check that fails are moments of every lab.
type Moment struct {
	// Kind is that of the event; none stands for a note of this code.
	Kind sim.Kind
	Note uint16
	// Every such event is meant, not only the first of a run.
	Every bool
	// Crashed: only those after a crash are meant, as when another node takes over.
	Crashed bool
	// Words say what happens; {node} and {peer} stand for the event's nodes. If
	// absent, it is the node and what World.Say makes of the note.
	Words Text
	// Slower is how many times slower the page goes there, where eyes need time; 0:
	// no slower.
	Slower int
}

// Happened is a moment that has come.
type Happened struct {
	At     sim.Time
	Text   Text
	Slower int // as in Moment

	row   int         // of the lab's table, or crashRow, or a checkRow
	event sim.EventID // the latest one when it came
	place int         // among the moments as they are told, from 0: crashes of one instant share one

	crashes int  // how many it tells of, in a large network
	opens   bool // it is there only so that those crashes are not the first moment
}

// crashRow and checkRow number the moments that every lab has, below the rows of its table.
const crashRow = -1

func checkRow(check int) int { return crashRow - 1 - check }

// IsCrash reports whether a node crashed.
func (h *Happened) IsCrash() bool { return h.row == crashRow }

const (
	maxMoments     = 200
	maxMomentNodes = 2000 // larger networks have only those of moment_large.go, and failing checks
)

// moments collects what has happened along the way. Going back forgets nothing:
// the same will happen again.
type moments struct {
	all     []Happened
	seen    sim.EventID // the latest event that was looked at
	crashed bool

	uncounted sim.Time // in a large network, crashes from this instant on are still to be counted
}

// Moments returns the moments that the play has met so far, in order, also those
// that lie ahead after going back.
func (p *Play) Moments() []Happened { return p.moments.all }

// watchMoments collects the moments, each when the run first comes to it.
func (p *Play) watchMoments() {
	net := p.World.Net
	if p.isLarge() {
		return
	}
	var wanted sieve
	for _, row := range p.Lab.Moments {
		wanted.add(row)
	}
	net.Journal.OnEvent = func(e *sim.Event) {
		m := &p.moments
		if e.ID <= m.seen {
			if e.Kind == sim.KindCrash || wanted.passes(e) {
				p.addAgain(e)
			}
			return
		}
		m.seen = e.ID
		if e.Kind == sim.KindCrash {
			m.crashed = true
			name := net.Name(e.Node)
			m.add(Happened{At: e.At, Text: p.more(e, Text{name + " crashes.", name + " 崩溃。"}), Slower: 2, row: crashRow, event: e.ID})
			return
		}
		if !wanted.passes(e) {
			return
		}
		for i := range p.Lab.Moments {
			if row := &p.Lab.Moments[i]; row.is(e) && (m.crashed || !row.Crashed) && (row.Every || !m.has(i)) && !p.quiet(e) {
				m.add(Happened{At: e.At, Text: p.more(e, p.words(row, e)), Slower: row.Slower, row: i, event: e.ID})
			}
		}
	}
}

// addAgain calls World.Adds when a moment comes a second time. The caption is known, but a lab
// may keep what it has found out for it, and going back has undone that.
func (p *Play) addAgain(e *sim.Event) {
	captioned := func(h Happened) bool { return h.event == e.ID && h.row >= crashRow }
	if p.World.Adds != nil && slices.ContainsFunc(p.moments.all, captioned) {
		p.World.Adds(e)
	}
}

// sieve spares most events the way through a lab's table of moments. It has a bit for each
// kind of event there and for each code of a note; several may share one.
type sieve struct{ kinds, notes uint64 }

func (s *sieve) add(row Moment) {
	if row.Kind == sim.KindNone {
		s.notes |= 1 << (row.Note % 64)
	} else {
		s.kinds |= 1 << (row.Kind % 64)
	}
}

func (s *sieve) passes(e *sim.Event) bool {
	return s.kinds&(1<<(e.Kind%64)) != 0 || e.Kind == sim.KindNote && s.notes&(1<<(e.Code%64)) != 0
}

func (p *Play) quiet(e *sim.Event) bool { return p.World.Quiet != nil && p.World.Quiet(e) }

func (m *Moment) is(e *sim.Event) bool {
	if m.Kind == sim.KindNone {
		return e.Kind == sim.KindNote && e.Code == m.Note
	}
	return e.Kind == m.Kind
}

// more appends what the world adds.
func (p *Play) more(e *sim.Event, words Text) Text {
	if p.World.Adds == nil {
		return words
	}
	more := p.World.Adds(e)
	if more.En == "" {
		return words
	}
	return Text{words.En + " " + more.En, words.Zh + more.Zh}
}

func (p *Play) words(row *Moment, e *sim.Event) Text {
	name := p.World.Net.Name(e.Node)
	if row.Words.En != "" {
		names := strings.NewReplacer("{node}", name, "{peer}", p.World.Net.Name(e.Peer))
		return Text{names.Replace(row.Words.En), names.Replace(row.Words.Zh)}
	}
	says := p.World.Say(e)
	return Text{name + " " + says.En + ".", name + " " + says.Zh + "。"}
}

// fails is for a check that fails while the run goes on.
func (m *moments) fails(number int, s *Standing) {
	if row := checkRow(number); !m.has(row) && s.Detail.En != "" {
		found := s.Detail
		if word, _, _ := strings.Cut(found.En, " "); !strings.Contains(word, "/") { // a node's name stays as it is
			first, size := utf8.DecodeRuneInString(found.En)
			found.En = string(unicode.ToUpper(first)) + found.En[size:]
		}
		if !strings.HasSuffix(found.En, "?") {
			found.En += "."
		}
		m.add(Happened{At: s.At, Text: Text{found.En, found.Zh + "。"}, Slower: 2, row: row, event: m.seen})
	}
}

// forgetFailure takes back what fails has added.
func (m *moments) forgetFailure(number int) {
	m.all = slices.DeleteFunc(slices.Clone(m.all), func(h Happened) bool { return h.row == checkRow(number) })
}

func (m *moments) has(row int) bool {
	for i := range m.all {
		if m.all[i].row == row {
			return true
		}
	}
	return false
}

func (m *moments) add(h Happened) {
	if n := len(m.all); n > 0 {
		last := &m.all[n-1]
		h.place = last.place + 1
		if h.IsCrash() && last.IsCrash() && h.At == last.At {
			h.place = last.place
		}
	}
	if h.place < maxMoments {
		m.all = append(m.all, h)
	}
}

// forgetAfter drops the moments that lie beyond an instant, or within it beyond an event:
// what comes after a fork is looked at anew.
func (m *moments) forgetAfter(t sim.Time, last sim.EventID) {
	n := 0
	m.crashed = false
	for n < len(m.all) && m.all[n].At <= t && m.all[n].event <= last {
		m.crashed = m.crashed || m.all[n].IsCrash()
		n++
	}
	if n == 1 && m.all[0].opens {
		n = 0
	}
	m.all, m.seen, m.uncounted = m.all[:n:n], last, min(m.uncounted, t)
}
