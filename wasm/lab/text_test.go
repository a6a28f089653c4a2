package lab_test

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestBriefHasThreeDigits(t *testing.T) {
	for span, want := range map[sim.Time]string{
		0: "0s", 7: "7 µs", 1000: "1 ms", 82_535: "82.5 ms", 126_250: "126 ms", 999_700: "1000 ms",
		1_000_000: "1 s", 2_476_036: "2.48 s", 1_005_000: "1.01 s", 74_250_000: "74.3 s", 999_000_000: "999 s", 1_234_500_000: "20m34.5s", sim.Forever: "forever",
	} {
		if got := lab.Brief(span); got != want {
			t.Errorf("%d µs are %q, expected %q", span, got, want)
		}
	}
	if got := lab.Say("after %v", "用时 %v", sim.Time(75_000)); got != (lab.Text{En: "after 75 ms", Zh: "用时 75 ms"}) {
		t.Errorf("a text with a time is %v", got)
	}
}

func TestOnlyNumbersInARowReadAsARange(t *testing.T) {
	for want, numbers := range map[string][]int{
		"":            nil,
		"#1 #2 #4 #9": {9, 4, 2, 1, 1},
		"#3 … #7":     {3, 4, 5, 6, 7},
		"#1 #2 #4 …":  {1, 2, 4, 9, 24},
	} {
		if got := lab.Numbers(numbers); got != want {
			t.Errorf("%v are %q, expected %q", numbers, got, want)
		}
	}
}

func TestCountsGroupTheirDigits(t *testing.T) {
	for n, want := range map[lab.Count]string{0: "0", 999: "999", 1000: "1,000", 100_000: "100,000", 1_234_567: "1,234,567", -100: "-100", -1000: "-1,000"} {
		if got := lab.Say("#%d: %d", "#%[1]d: %[2]d", 1200, n); got != lab.Plain("#1200: "+want) {
			t.Errorf("%v, expected %s", got, want)
		}
	}
}
