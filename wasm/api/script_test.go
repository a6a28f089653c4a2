package api

import (
	"slices"
	"strings"
	"testing"
)

// One action in all the ways in which people write it.
func TestParseActions(t *testing.T) {
	for _, text := range []string{
		"1.5s lose gossiper/1 to gossiper/2-9 10%",
		"\ufeff1.5s lose gossiper/1 to gossiper/2-9 10%\r\n",
		"1.5s\tlose\tgossiper/1\tto\tgossiper/2-9\t10%",
		"1.5s\u00a0lose\u3000gossiper/1 to\u202fgossiper/2-9 \u200b10%",
		"１．５ｓ　ｌｏｓｅ　ｇｏｓｓｉｐｅｒ／１　ｔｏ　ｇｏｓｓｉｐｅｒ／２－９　１０％",
		"1。5s lose gossiper／1 to gossiper/2–9 10％",
		"1.5s Lose Gossiper/1 to gossiper/2−9 10%.",
		"1.5S: lose gossiper/1 to gossiper/2—9, 10 %;",
		"“1.5 s lose gossiper/1 to gossiper/2-9 10%”",
		"`1.5s lose gossiper/1 to gossiper/2-9 10%` ＃ 丢包",
		"1500ms lose gossiper/1 to gossiper/2-9 10% # later",
	} {
		got, err := ParseActions(text)
		if want := []Action{{1_500_000, "lose gossiper/1 to gossiper/2-9 10%"}}; err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: %v, %v; expected %v", text, got, err, want)
		}
	}
}

func TestParseActionsPartsThem(t *testing.T) {
	want := []Action{{1_000_000, "crash gossiper/3"}, {2_000_000, "send gossiper/0 write k1 a;b；c"}, {0, "heal"}}
	for _, between := range []string{";", "; ", " ; ", "；", "\n", "\r\n", ";\n\n  ", "\u2028"} {
		text := strings.Join([]string{"1s crash gossiper/3", "2s send gossiper/0 write k1 a;b；c", "0 heal"}, between)
		if got, err := ParseActions(text); err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: %v, %v; expected %v", text, got, err, want)
		}
	}
}

// What is read in a file's line is read behind a break too, and no comment takes the next line with it.
func TestParseActionsLosesNoLine(t *testing.T) {
	want := []Action{{1_500_000, "crash gossiper/3"}, {6_000_000, "restart gossiper/3"}}
	for _, text := range []string{
		"1.5 s crash gossiper/3; 6 s restart gossiper/3",
		"1.5s crash gossiper/3 # down\n6 s restart gossiper/3",
		"1.5s crash gossiper/3 # down\n# for long\n6s restart gossiper/3",
	} {
		if got, err := ParseActions(text); err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: %v, %v; expected %v", text, got, err, want)
		}
	}
	// A line without a time goes on with the action, as it does without a comment: the network refuses that.
	got, err := ParseActions("1.5s crash gossiper/3 # down\n6 restart gossiper/3")
	if want := []Action{{1_500_000, "crash gossiper/3 6 restart gossiper/3"}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("%v, %v; expected %v", got, err, want)
	}
}
