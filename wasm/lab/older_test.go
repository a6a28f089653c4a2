package lab

import "testing"

// A link of an older version means the defaults of that version, unless it says
// otherwise; one without a version means today's.
func TestOlderDefaults(t *testing.T) {
	l := crowded
	l.Version, l.SameSince = 4, 2
	l.Older = []OldDefault{{Version: 1, Setting: Setting{"n", "11"}}, {Version: 3, Setting: Setting{"n", "33"}}, {Version: 3, Setting: Setting{"loss", "3%"}}}
	today := l.Defaults()
	for _, c := range []struct {
		version int
		set     []Setting
		n       int
		loss    string
		repeats bool
	}{
		{0, nil, today.Int("n"), today.Ratio("loss").String(), true},
		{4, nil, today.Int("n"), today.Ratio("loss").String(), true},
		{5, nil, today.Int("n"), today.Ratio("loss").String(), false},
		{3, nil, 33, "3%", true},
		{2, nil, 33, "3%", true},
		{1, nil, 11, "3%", false},
		{1, Settings("n", "20"), 20, "3%", false},
	} {
		p, faults, err := Open(Run{Lab: &l, Version: c.version, Settings: c.set, Seed: 1})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		if n, loss := p.Values.Int("n"), p.Values.Ratio("loss").String(); n != c.n || loss != c.loss {
			t.Errorf("version %d with %v: n=%d loss=%s, expected n=%d loss=%s", c.version, c.set, n, loss, c.n, c.loss)
		}
		if got := l.Repeats(c.version); got != c.repeats {
			t.Errorf("Repeats(%d) is %v", c.version, got)
		}
	}
}

// Only links that a correction may have changed are said to differ.
func TestCorrections(t *testing.T) {
	l := crowded
	l.Version, l.SameSince = 3, 1
	l.Older = []OldDefault{{Version: 1, Setting: Setting{"n", "11"}}}
	l.Corrections = []Correction{{Version: 3, Touches: func(v Values, _ []Action) bool { return v.Int("n") == 11 }}}
	for _, c := range []struct {
		version int
		set     []Setting
		repeats bool
	}{{1, nil, false}, {1, Settings("n", "20"), true}, {2, nil, true}, {2, Settings("n", "11"), false}, {3, Settings("n", "11"), true}, {4, nil, false}} {
		if got := (Run{Lab: &l, Version: c.version, Settings: c.set}).Repeats(); got != c.repeats {
			t.Errorf("version %d with %v: Repeats is %v", c.version, c.set, got)
		}
	}
	if l.Repeats(2) {
		t.Error("all links of version 2 are said to repeat")
	}
}
