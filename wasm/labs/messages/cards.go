package messages

import (
	"fmt"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What the cards of producers and consumers show.

// Sample is as long as the numbers of most messages.
var Sample = lab.Plain("#00")

const (
	// Shown is how many messages a client's card shows.
	Shown = 8
	// maxLook is how far back a card looks for them.
	maxLook = 400
)

// keyColors tell keys apart, as far as the palette goes.
var keyColors = [...]string{lab.Orange, lab.Blue, lab.Green, lab.Yellow, lab.Pink}

// Done is the colour of a message that was worked on.
const Done = lab.Blue

// SignCutShort is the look of what a consumer was at work on when it crashed.
var SignCutShort = lab.Sign{Cell: lab.Cell{Color: lab.Orange, Look: lab.Crossed}, Label: lab.Text{En: "cut short by a crash", Zh: "因崩溃而中断"}}

// CutShort is a cell of work in that look, and no longer filled.
func CutShort(work lab.Cell) lab.Cell {
	work.Color, work.Look, work.Value = SignCutShort.Cell.Color, SignCutShort.Cell.Look, 0
	return work
}

// KeyColor is the colour of a key; -1: of messages without one.
func KeyColor(key int32) string {
	if key < 0 {
		return lab.Grey
	}
	return keyColors[int(key)%len(keyColors)]
}

// Name is "#12", or "?" for a message from outside, whose number is -1.
func Name(number int) lab.Text {
	if number < 0 {
		return lab.Plain("?")
	}
	return lab.Plain(fmt.Sprintf("#%d", number))
}

// Cell is a message by its number.
func Cell(number int, color string, look lab.Look) lab.Cell {
	return lab.Cell{Text: Name(number), Color: color, Look: look}
}

// Last are the numbers of the last messages of a kind, oldest first.
func (h *History) Last(of func(*Message) bool) (numbers []int) {
	for i := len(h.All) - 1; i >= h.Recent() && len(numbers) < Shown; i-- {
		if of(&h.All[i]) {
			numbers = append(numbers, i)
		}
	}
	slices.Reverse(numbers)
	return numbers
}

// Recent is the number of the first message that a card looks at.
func (h *History) Recent() int { return max(0, len(h.All)-maxLook) }

// SentRow shows a producer's last messages, and how each stands. Those without a
// key have the colour of what is done once everybody who should has worked on them.
func (h *History) SentRow(producer int) lab.Row {
	row := lab.Row{Label: h.text("{message}s", "{message}"), Form: lab.Tail, Room: Shown, Sample: Sample}
	for _, number := range h.LastOf(producer) {
		m := &h.All[number]
		color, look := KeyColor(m.Key), lab.Usual
		switch {
		case m.Fate == Waiting:
			look = lab.Hatched
		case m.Fate == Failed, m.Fate == Aborted:
			look = lab.Crossed
		case m.Key < 0 && len(h.Groups) > 0 && h.Missing(m) == 0:
			color = Done
		}
		row.Cells = append(row.Cells, Cell(number, color, look))
	}
	row.More = h.SentBy(producer) - len(row.Cells)
	if row.More > 0 {
		row.Room--
	}
	return row
}

// LastOf are the numbers of the messages that SentRow shows. The count of earlier
// ones takes the place of one, so that the card does not grow.
func (h *History) LastOf(producer int) []int {
	numbers := h.Last(func(m *Message) bool { return int(m.Producer) == producer })
	if len(numbers) == Shown && h.SentBy(producer) > Shown {
		return numbers[1:]
	}
	return numbers
}

// SentBy is how many messages a producer has made, by its plan and by order.
func (h *History) SentBy(producer int) int { return h.Made[producer] + h.Ordered[producer] }

// CrossedRow shows the last of some messages that are gone, or will never be read.
func CrossedRow(label lab.Text, numbers []int) lab.Row {
	row := lab.Row{Label: label, Form: lab.Tail, More: max(0, len(numbers)-Shown)}
	for _, number := range numbers[row.More:] {
		row.Cells = append(row.Cells, Cell(number, lab.Pink, lab.Crossed))
	}
	return row
}

// WorkCell is the message with this body that a consumer has been at work on for
// some time, filled as far as it has come. In a pause that time can pass what the work needs.
func (h *History) WorkCell(value []byte, group int, worked, needs sim.Time) lab.Cell {
	cell := lab.Cell{Text: lab.Plain("?"), Color: lab.Orange, Look: lab.Lit, Value: int64(min(worked, needs)), Max: int64(max(needs, sim.Microsecond))}
	if number, ok := h.Number(value); ok {
		cell.Text = Name(number)
		if h.All[number].ReadBy[group] > 0 {
			cell.Color = lab.Pink // somebody has done this before
		}
	}
	return cell
}

// Received is what a consumer has worked on, in that order. It keeps the last
// few for its card.
type Received struct {
	last  []received
	count int
}

type received struct {
	number int
	copy   bool // the group had it before
}

// receivedCells is how many of them a card shows.
const receivedCells = 12

// Add writes one down. It is called before History.Read.
func (r *Received) Add(h *History, number, group int) {
	r.count++
	if len(r.last) == receivedCells {
		r.last = append(r.last[:0], r.last[1:]...)
	}
	r.last = append(r.last, received{number, h.All[number].ReadBy[group] > 0})
}

// Has says whether a message is among the last of them.
func (r *Received) Has(number int) bool {
	return slices.ContainsFunc(r.last, func(one received) bool { return one.number == number })
}

// Number is that of the i-th of them that Row shows.
func (r *Received) Number(i int) int { return r.last[i].number }

// Row shows the last of them, one by one.
func (r *Received) Row(h *History) lab.Row {
	row := lab.Row{Label: lab.Text{En: "has read", Zh: "读到的"}, Form: lab.Tail, Room: receivedCells, Sample: Sample, More: max(0, r.count-len(r.last))}
	for _, one := range r.last {
		color, look := Done, lab.Usual
		switch {
		case h.All[one.number].Fate == Aborted:
			color, look = lab.Pink, lab.Crossed
		case one.copy:
			color, look = lab.Pink, lab.Lit
		}
		row.Cells = append(row.Cells, Cell(one.number, color, look))
	}
	return row
}
