package labs

import (
	"reflect"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Every lab has moments, said in both languages. They are the same after going
// back, and an action forgets those that will not come.
func TestMoments(t *testing.T) {
	for _, l := range All {
		p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		all := p.Moments()
		if len(all) == 0 {
			t.Errorf("%s has no moments in its default run", l.ID)
			continue
		}
		for i, m := range all {
			if !strings.HasSuffix(m.Text.En, ".") && !strings.HasSuffix(m.Text.En, "?") || !strings.HasSuffix(m.Text.Zh, "。") || strings.Contains(m.Text.En+m.Text.Zh, "{") {
				t.Errorf("%s at %v: %+v", l.ID, m.At, m.Text)
			}
			if i > 0 && m.At < all[i-1].At {
				t.Errorf("%s: the moment at %v stands behind that at %v", l.ID, m.At, all[i-1].At)
			}
		}
		middle := all[len(all)/2].At
		if err := p.SeekFrom(middle); err != nil {
			t.Fatal(err)
		}
		for p.Now() < middle && p.Advance(middle, 1<<20) == sim.Budget {
		}
		if !reflect.DeepEqual(p.Moments(), all) {
			t.Errorf("%s: after going back there are %d moments, not %d", l.ID, len(p.Moments()), len(all))
		}
		if err := p.Act("crash " + p.World.Net.Name(0)); err != nil {
			t.Fatal(err)
		}
		for _, m := range p.Moments() {
			if m.At > p.Now() {
				t.Errorf("%s: after a crash at %v the moment at %v is still known: %s", l.ID, p.Now(), m.At, m.Text.En)
			}
		}
	}
}

// Where a record may be in memory only, no moment says that it is on a disk.
func TestNoMomentClaimsTheDiskForThePageCache(t *testing.T) {
	for _, c := range [][2]string{{"queue/kafka-disk", "memory"}, {"queue/kafka-replicas", "power"}} {
		first := playPreset(t, c[0], c[1]).Moments()[0].Text
		if !strings.HasPrefix(first.En, "The first record is in the log") || strings.Contains(first.En, "disk") || strings.Contains(first.Zh, "磁盘") {
			t.Errorf("%s, %s: %+v", c[0], c[1], first)
		}
	}
}
