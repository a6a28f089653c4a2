package image

import "testing"

// comesBack changes n after an image of root was taken, and expects Load to undo that.
func comesBack(t *testing.T, root any, n *int) {
	t.Helper()
	images := New(root)
	before := images.Take()
	*n = 7
	if images.Load(before); *n != 0 {
		t.Errorf("%T: %d after going back, expected 0", root, *n)
	}
}

func TestArrayOfATypeThatLeadsBackToIt(t *testing.T) {
	type node struct {
		group *struct{ members [2]*node }
		count int
	}
	other := &node{}
	first := &node{group: &struct{ members [2]*node }{[2]*node{1: other}}}
	comesBack(t, &first, &other.count)
}

func TestInterfaceThatHoldsItsValueDirectly(t *testing.T) {
	type counter struct {
		_     *counter
		count int
	}
	type handle struct {
		_  struct{}
		to *counter
	}
	c := &counter{}
	var held any = handle{to: c}
	comesBack(t, &held, &c.count)
}
