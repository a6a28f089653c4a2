package messages

import (
	"slices"
	"strconv"
)

// Value is a message's body: text that says its number, filled up with dots to the run's size.
func (h *History) Value(dst []byte, number int) []byte {
	size := h.size
	dst = append(slices.Grow(dst, size), '#')
	dst = strconv.AppendInt(dst, int64(number), 10)
	const dots = "................................................................"
	for len(dst) < size {
		dst = append(dst, dots[:min(len(dots), size-len(dst))]...)
	}
	return dst
}

// Number reads a message's number out of its body; -1 and false: it is from outside.
// A body counts as the lab's only if it begins, ends and is as long as Value makes it.
func (h *History) Number(value []byte) (int, bool) {
	if len(value) < 2 || value[0] != '#' {
		return -1, false
	}
	n, digits := 0, 0
	for _, c := range value[1:] {
		if c == '.' {
			break
		}
		if c < '0' || c > '9' || n > len(h.All) || n == 0 && digits > 0 {
			return -1, false
		}
		n, digits = n*10+int(c-'0'), digits+1
	}
	filled := len(value) == 1+digits || value[len(value)-1] == '.'
	if digits == 0 || n >= len(h.All) || len(value) != max(h.size, 1+digits) || !filled {
		return -1, false
	}
	return n, true
}

// Key is the key of messages with this number of a key; nil: none.
func Key(n int) []byte {
	if n < 0 {
		return nil
	}
	return strconv.AppendInt([]byte("key-"), int64(n), 10)
}
