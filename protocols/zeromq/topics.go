package zeromq

import "slices"

// topics are the prefixes that somebody has subscribed to, in order, and how often.
type topics struct {
	names []string
	times []int
	bytes int
}

// add counts one more subscription.
func (t *topics) add(name string) {
	i, found := slices.BinarySearch(t.names, name)
	if found {
		t.times[i]++
		return
	}
	t.names, t.times = slices.Insert(t.names, i, name), slices.Insert(t.times, i, 1)
	t.bytes += len(name)
}

// remove takes one subscription back, and returns whether it was the last to its topic.
func (t *topics) remove(name string) bool {
	i, found := slices.BinarySearch(t.names, name)
	if !found {
		return false
	}
	if t.times[i]--; t.times[i] > 0 {
		return false
	}
	t.names, t.times = slices.Delete(t.names, i, i+1), slices.Delete(t.times, i, i+1)
	t.bytes -= len(name)
	return true
}

func (t *topics) has(name string) bool {
	_, found := slices.BinarySearch(t.names, name)
	return found
}

// match says whether a message that begins so is wanted.
func (t *topics) match(first []byte) bool {
	for _, name := range t.names {
		if name > string(first) {
			return false // a prefix comes before what it begins
		}
		if len(name) <= len(first) && string(first[:len(name)]) == name {
			return true
		}
	}
	return false
}
