package maelstrom

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestKeysAndValuesCountInAnySpelling(t *testing.T) {
	first := func(int) int { return 0 }
	for _, c := range []struct {
		written, read string
		found         bool
	}{
		{`{"log":"a","part":1}`, `{"part":1,"log":"a"}`, true},
		{`[{"a":1,"b":2}]`, `[{"b":2, "a":1}]`, true},
		{`"n0->n1"`, `"n0-\u003en1"`, true},
		{`"茶/1"`, `"\u8336\/1"`, true},
		{"\"\u2028\"", `"\u2028"`, true},
		{`1`, `"1"`, false},
		{`[1,2]`, `[2,1]`, false},
		{`{"a":9007199254740992}`, `{"a":9007199254740993}`, false},
		{`"\ud83c"`, `"\ud83d"`, false},
		{`"\ud83c"`, `"\uD83C"`, true},
		{`"\ud83c"`, `"\ufffd"`, false},
		{`"\ud83c"`, `"\u0000d83c"`, false},
		{`"\\ud83c"`, `"\\uD83C"`, false},
		{`"\ud83c\uD840\uDC00"`, `"\ud83c𠀀"`, true},
		{`{"\ud83c":1,"\ud83d":2}`, `{"\ud83d":2,"\ud83c":1}`, true},
		{"\"<\xfe\"", "\"<\xff\"", false},
	} {
		for _, answer := range []func(string, []byte, func(int) int) []byte{new(KV).Answer, new(LWW).Answer} {
			answer("n0", []byte(`{"type":"write","value":7,"key":`+c.written+`}`), first)
			got := string(answer("n0", []byte(`{"type":"read","key":`+c.read+`}`), first))
			if strings.Contains(got, `"value":7`) != c.found {
				t.Errorf("written as %s, read as %s: %s", c.written, c.read, got)
			}
			answer("n0", []byte(`{"type":"write","key":0,"value":`+c.written+`}`), first)
			got = string(answer("n0", []byte(`{"type":"cas","key":0,"to":7,"from":`+c.read+`}`), first))
			if strings.Contains(got, "cas_ok") != c.found {
				t.Errorf("a cas from %s, where %s was written: %s", c.read, c.written, got)
			}
		}
	}
}

func TestCanonicalKeepsTheValue(t *testing.T) {
	const want = `["\ud83c","\u0000d83c","\\u0000d83c","\u0000"]`
	if got := Canonical([]byte(want)); string(got) != want {
		t.Errorf("%s becomes %s", want, got)
	}
}

// A small stack stands in for that of a browser.
func TestCanonicalNeedsNoStack(t *testing.T) {
	defer debug.SetMaxStack(debug.SetMaxStack(256 << 10))
	value := strings.Repeat(`{"b":0,"b":1,"a":[`, 1500) + strings.Repeat("]}", 1500)
	want := strings.Repeat(`{"a":[`, 1500) + strings.Repeat(`],"b":1}`, 1500)
	if got := Canonical([]byte(value)); string(got) != want {
		t.Errorf("got %.40s, expected %.40s", got, want)
	}
}
