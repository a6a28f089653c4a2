package own

import (
	"strings"
	"testing"
)

// Long messages that were lost do not use the memory up.
func TestParcelsAreForgotten(t *testing.T) {
	var p parcels
	long := []byte(strings.Repeat("x", LongestLine))
	first, second := p.pack(long), p.pack(long)
	for range mostKept/LongestLine - 1 {
		p.pack(long)
	}
	if a, b := p.unpack(first), p.unpack(second); a != nil || len(b) != len(long) {
		t.Errorf("the first has %d bytes and the second %d; expected that only the first is gone", len(a), len(b))
	}
}
