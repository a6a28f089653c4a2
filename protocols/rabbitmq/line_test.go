package rabbitmq

import (
	"slices"
	"testing"

	"grapevine/protocols/prototest"
)

// TestLine: a line and a fifo are what slices are, whatever is taken from where.
func TestLine(t *testing.T) {
	luck := prototest.NewRand(1)
	var l line[int]
	var f fifo
	var plain []int
	for i := range 100_000 {
		switch from := luck.Below(len(plain) + 1); luck.Below(5) {
		case 0, 1, 2:
			l.push(i)
			plain = append(plain, i)
			f.add(&entry{id: uint64(i)})
		case 3:
			to := min(from+luck.Below(4), len(plain))
			gone := slices.Clone(plain[from:to])
			l.cut(from, to)
			plain = slices.Delete(plain, from, to)
			for _, id := range gone {
				f.remove(f.get(uint64(id)))
			}
			if len(gone) > 1 { // two come back
				for _, id := range gone[:2] {
					f.add(&entry{id: uint64(id)})
				}
				for _, id := range gone[:2] {
					f.remove(f.get(uint64(id)))
				}
			}
		case 4:
			if len(plain) > 0 {
				if l.next() != plain[0] || f.next().id != uint64(plain[0]) {
					t.Fatal("the first one is another")
				}
				plain = plain[1:]
			}
		}
		if !slices.Equal(l.all(), plain) || f.len() != len(plain) || !slices.EqualFunc(f.all(), plain, func(e *entry, id int) bool { return e.id == uint64(id) }) {
			t.Fatalf("after %d steps there are %v, expected %v", i, l.all(), plain)
		}
	}
}
