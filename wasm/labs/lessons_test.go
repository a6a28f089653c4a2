package labs

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

var bold = regexp.MustCompile(`\*\*([^*]+)\*\*`)

// steps are the links of a lesson; the page's markdown says what they mean.
var steps = regexp.MustCompile(`\]\(\?([^)#]*)(#[a-z]+)?\)`)

// What a lesson names in bold can be found on the page by that name: it is
// what a preset, a parameter or an order is called, or how its name begins,
// or a node's name. Its steps open runs.
func TestLessonsNameWhatIsThere(t *testing.T) {
	for _, l := range All {
		p := open(t, lab.Run{Lab: l, Seed: 1})
		for lang, in := range map[string]func(lab.Text) string{
			"en": func(x lab.Text) string { return x.En }, "zh": func(x lab.Text) string { return x.Zh },
		} {
			names := []string{p.World.Net.Name(0)}
			for _, x := range l.Presets {
				names = append(names, in(x.Label))
			}
			for _, x := range l.Params {
				names = append(names, in(x.Label))
			}
			for _, x := range l.Orders {
				names = append(names, in(x.Label))
			}
			lesson, err := os.ReadFile("../../public/lessons/" + lang + "/" + strings.ReplaceAll(l.ID, "/", "-") + ".md")
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range steps.FindAllSubmatch(lesson, -1) {
				run := lab.Run{Lab: l, Seed: 1}
				for _, setting := range strings.Split(string(m[1]), "&") {
					switch name, value, _ := strings.Cut(setting, "="); name {
					case "seed", "t":
					case "do":
						run.Scripted = value == "" // nothing is done; no lesson needs more yet
					default:
						run.Settings = append(run.Settings, lab.Setting{Name: name, Value: value})
					}
				}
				if _, faults, err := lab.Open(run); err != nil || len(faults) > 0 {
					t.Errorf("the %s lesson of %s: %s opens no run: %v %v", lang, l.ID, m[0], faults, err)
				}
			}
			for _, m := range bold.FindAllSubmatch(lesson, -1) {
				found := false
				for _, name := range names {
					found = found || strings.HasPrefix(strings.ToLower(name), strings.ToLower(string(m[1])))
				}
				if !found {
					t.Errorf("the %s lesson of %s speaks of %q: nothing on the page is called so", lang, l.ID, m[1])
				}
			}
		}
	}
}

// mustLink fails unless a lesson has a link in both languages.
func mustLink(t *testing.T, name, link string) {
	t.Helper()
	for _, lang := range []string{"en", "zh"} {
		lesson, err := os.ReadFile("../../public/lessons/" + lang + "/" + name + ".md")
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(lesson), "]("+link+")") {
			t.Errorf("the %s lesson %s has no link %s", lang, name, link)
		}
	}
}

// The last steps about membership follow a preset in which nobody joins or objects: they need runs of their own.
func TestMembershipLessonLeavesItsPresets(t *testing.T) {
	mustLink(t, "gossip-membership", "?do=500ms+send+newcomer/0+join;7s+crash+newcomer/0")
	mustLink(t, "gossip-membership", "?n=7")
	for insert, want := range map[string]sim.Time{"true": 9, "false": 30} {
		p := playUntil(t, []string{"gossip/membership insert=" + insert, "500ms send newcomer/0 join", "7s crash newcomer/0", "end"})
		i := slices.IndexFunc(p.Moments(), func(m lab.Happened) bool { return strings.Contains(m.Text.En, "suspects newcomer/0") })
		if i < 0 || p.Moments()[i].At/sim.Second != want {
			t.Errorf("insert=%s: no caption says in second %d that the newcomer is suspected: %v", insert, want, p.Moments())
		}
	}
}

// In the preset with a shutdown no call crosses the GOAWAY: the lesson needs a run of its own for that.
func TestGRPCLessonShowsACallThatComesTooLate(t *testing.T) {
	mustLink(t, "rpc-grpc", "?servers=2&clients=2&do=350ms+send+server/0+shutdown")
	story := tell(t, "the step", "rpc/grpc servers=2 clients=2\n350ms send server/0 shutdown")
	if strings.Count(story, "client/0 calls Haggle #6") != 2 || strings.Contains(story, "server/0 begins Haggle #6") {
		t.Errorf("#6 is not sent again, or server/0 has begun it:\n%s", story)
	}
}

// The step before leaves a proxy open, to which a restarted PUB connects anew: there no SUB misses anything.
func TestZeroMQLessonShowsASUBThatNeverFindsOut(t *testing.T) {
	mustLink(t, "queue-zeromq", "?pattern=pub-sub&do=1.5s+crash+pub/0;2s+restart+pub/0")
	story := tell(t, "the step", "queue/zeromq pattern=pub-sub\n1.5s crash pub/0\n2s restart pub/0")
	if !strings.Contains(story, "pub/0 throws #11 away: nobody has subscribed to it") {
		t.Errorf("the restarted PUB finds its subscribers again:\n%s", story)
	}
}

// The step before sets a connection limit. With it the first packet is only a knock, and the rumour dies with its origin.
func TestRumorLessonLiftsTheLimitBeforeTheCrash(t *testing.T) {
	mustLink(t, "gossip-rumor", "?limit=0")
	for limit, want := range map[string]lab.CheckState{"0": lab.Held, "1": lab.Failed} {
		if got := standingAtEnd(t, "gossip/rumor limit="+limit+"\n1us crash gossiper/0", "hears").State; got != want {
			t.Errorf("limit=%s: %v, want %v", limit, got, want)
		}
	}
}

// The first packet leaves before the cut, and may be for the other half.
func TestFaultsLessonShowsAPacketAheadOfTheCut(t *testing.T) {
	mustLink(t, "gossip-faults", "?heal=0s&seed=2")
	for seed, want := range map[string]lab.CheckState{"1": lab.Failed, "2": lab.Held} {
		if got := standingAtEnd(t, "gossip/faults heal=0s seed="+seed, "all").State; got != want {
			t.Errorf("seed %s: %v, want %v", seed, got, want)
		}
	}
}

func TestFaultsLessonShowsRoundsAgainstNodes(t *testing.T) {
	const calm = "gossip/faults crash=0% loss=0% cut=0s "
	// A link starts from the lab's defaults, which have faults, and not from the preset before it.
	mustLink(t, "gossip-faults", "?n=10000&crash=0%&loss=0%&cut=0s#measures")
	mustLink(t, "gossip-faults", "?n=100000&crash=0%&loss=0%&cut=0s#measures")
	wantTold(t, [][2]string{{calm + "n=1000", "rounds=16"}, {calm + "n=10000", "rounds=22"}})
}

// A link behind '#' names a lab. With a panel's name alone, it throws the student out of the run.
func TestLessonsLinkToLabs(t *testing.T) {
	files, err := filepath.Glob("../../public/lessons/*/*.md")
	if err != nil || len(files) == 0 {
		t.Fatal("no lessons", err)
	}
	links := regexp.MustCompile(`\]\(#([^?) ]*)`)
	for _, file := range files {
		lesson, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range links.FindAllSubmatch(lesson, -1) {
			if !slices.ContainsFunc(All, func(l *lab.Lab) bool { return l.ID == string(m[1]) }) {
				t.Errorf("%s links to #%s, which is no lab", file, m[1])
			}
		}
	}
}

// Lessons and readers of the screen know a field by its label alone.
func TestParametersHaveLabelsOfTheirOwn(t *testing.T) {
	for _, l := range All {
		for i, a := range l.Params {
			for _, b := range l.Params[:i] {
				if a.Label.En == b.Label.En || a.Label.Zh == b.Label.Zh {
					t.Errorf("%s: %s and %s are called alike, %q or %q", l.ID, b.Name, a.Name, a.Label.En, a.Label.Zh)
				}
			}
		}
	}
}
