package cmdline

import (
	"fmt"
	"strings"
	"testing"
)

func TestWhatIsReplacedIsTold(t *testing.T) {
	const twice, both = " is given more than once: only the last counts", "-seed and -seeds are both given: by the later one, the first seed is "
	for line, want := range map[string]string{
		"-script,1s heal,-script,2s heal,-script,3s heal": "-script" + twice,
		"-script,,-script,2s heal":                        "-script" + twice,
		"-link,gossip/rumor?n=5,gossip/rumor?n=6":         "-link" + twice,
		"seed=2,-seed,3":                                  "-seed" + twice,
		"n=5,n=6":                                         "n" + twice,
		"-seeds,1..3,-seed,9":                             both + "9",
		"seed=9,-seeds,1..3":                              both + "1",
		"-seed,3,-seed,3":                                 "",
		"gossip/rumor?n=5&seed=4,n=6,-seeds,1..3":         "",
	} {
		var r Request
		seeds := Flag{Name: "seeds", Value: func(v string) error { _, _, err := r.SetSeeds(v); return err }}
		err := r.Parse(strings.Split("gossip/rumor,"+line, ","), seeds)
		if err != nil || fmt.Sprint(r.Notices) != "["+want+"]" {
			t.Errorf("%s: %v, %v; expected %q", line, r.Notices, err, want)
		}
	}
}
