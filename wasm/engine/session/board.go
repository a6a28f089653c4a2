package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/lab"
)

// board puts a board into the page's words. In a column that is too long the last
// box stands for all that are left out.
func board(b *lab.Board) *api.Board {
	var all, met, last [lab.MaxBoardColumns]int
	for i := range b.Boxes {
		all[columnOf(&b.Boxes[i])]++
	}
	out := &api.Board{}
	places := make([]int, len(b.Boxes))
	for i := range b.Boxes {
		from := &b.Boxes[i]
		c := columnOf(from)
		met[c]++
		isRest := all[c] > lab.MaxBoardBoxes && met[c] >= lab.MaxBoardBoxes
		if !isRest || met[c] == lab.MaxBoardBoxes {
			last[c] = len(out.Boxes)
			out.Boxes = append(out.Boxes, api.Box{Column: c})
		}
		places[i] = last[c]
		box := &out.Boxes[last[c]]
		if !isRest || from.Lit && !box.Lit {
			box.Name, box.Lit = clip(from.Name), from.Lit
		}
		if isRest {
			box.For++
			continue
		}
		if from.Kind.En != "" {
			kind := text(short(from.Kind))
			box.Kind = &kind
		}
		if len(from.Row.Cells)+from.Row.More+from.Row.Room > 0 {
			box.Row = new(api.Row)
			fill(box.Row, &from.Row, lab.MaxBoxCells)
		}
	}
	out.Lines = lines(b.Lines, out.Boxes, places)
	return out
}

func columnOf(b *lab.Box) int { return min(max(b.Column, 0), lab.MaxBoardColumns-1) }

// lines are those between boxes at these places. Lines between the same two boxes become
// one if the board has too many, or if either box stands for several.
func lines(all []lab.Line, boxes []api.Box, places []int) (out []api.Line) {
	out = []api.Line{}                            // the page wants a list, though it be empty
	between := make([]int, len(boxes)*len(boxes)) // the first line from box to box, counted from 1
	for i := range all {
		l := &all[i]
		if min(l.From, l.To) < 0 || max(l.From, l.To) >= len(places) {
			continue
		}
		from, to := places[l.From], places[l.To]
		first := &between[from*len(boxes)+to]
		isOne := *first > 0 && (len(all) > lab.MaxBoardLines || boxes[from].For+boxes[to].For > 0)
		if !isOne {
			out = append(out, api.Line{From: from, To: to})
			*first = len(out)
		}
		line := &out[*first-1]
		if !isOne || l.Lit && !line.Lit {
			line.Label, line.Lit = clip(l.Label), l.Lit
		}
		if isOne {
			line.For = max(1, line.For) + 1
		}
	}
	return out
}
