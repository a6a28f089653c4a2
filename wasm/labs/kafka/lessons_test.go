package kafka

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// opensRun matches what may open a run in a lesson: a name in bold, or a link with one setting.
var opensRun = regexp.MustCompile(`\*\*([^*]+)\*\*|\]\(\?([a-z-]+)=([^)&#]*)\)`)

// reading calls try, in each language, with the run that is open when a student has followed a lab's lesson up to these words.
func reading(t *testing.T, l *lab.Lab, words lab.Text, try func(t *testing.T, run lab.Run)) {
	for lang, in := range map[string]func(lab.Text) string{
		"en": func(x lab.Text) string { return x.En }, "zh": func(x lab.Text) string { return x.Zh },
	} {
		t.Run(lang, func(t *testing.T) {
			lesson, err := os.ReadFile("../../../public/lessons/" + lang + "/" + strings.ReplaceAll(l.ID, "/", "-") + ".md")
			before, _, found := strings.Cut(string(lesson), in(words))
			if !found {
				t.Fatal("the lesson lacks", in(words), err)
			}
			var open lab.Preset
			for _, m := range opensRun.FindAllStringSubmatch(before, -1) {
				switch bold, name, value := m[1], m[2], m[3]; {
				case name == "do" && value == "":
					open = lab.Preset{Script: []lab.Action{}}
				case name != "":
					open = lab.Preset{Settings: lab.Settings(name, value)}
				default:
					if i := slices.IndexFunc(l.Presets, func(p lab.Preset) bool { return strings.HasPrefix(in(p.Label), bold) }); i >= 0 {
						open = l.Presets[i]
					}
				}
			}
			try(t, lab.Run{Lab: l, Seed: 1, Settings: open.Settings, Script: open.Script, Scripted: open.Script != nil})
		})
	}
}

// clicked plays a run up to an instant, and does there what a button does.
func clicked(t *testing.T, run lab.Run, at sim.Time, do string) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(at, 1<<20)
	if err := p.Insert(do); err != nil {
		t.Fatal(err)
	}
	return p
}

// measured is a figure of a run, once that has come to an instant.
func measured(p *lab.Play, at sim.Time, name string) float64 {
	p.Advance(at, 1<<20)
	all := p.World.Metrics()
	return all[slices.IndexFunc(all, func(m lab.Metric) bool { return m.Name == name })].Value
}

func TestWhoLeavesInTheLessonHasASuccessor(t *testing.T) {
	reading(t, &PTP, lab.Text{En: "**Leave**", Zh: "**离开**"}, func(t *testing.T, run lab.Run) {
		for _, consumer := range []string{"consumer/0", "consumer/1"} {
			if read := measured(clicked(t, run, 6*sim.Second, "send "+consumer+" close"), sim.Forever, "read"); read != 14 {
				t.Errorf("%s leaves, and %v of 14 records are worked on", consumer, read)
			}
		}
	})
}

func TestTheGroupOfTheLessonSharesAnewWhenOneLeaves(t *testing.T) {
	reading(t, &Groups, lab.Text{En: "**Leave**", Zh: "**离开**"}, func(t *testing.T, run lab.Run) {
		const at = 9 * sim.Second
		p := clicked(t, run, at, "send consumer/0 close")
		if before, after := measured(p, at, "rebalances"), measured(p, at+2*sim.Second, "rebalances"); after != before+1 {
			t.Errorf("%v generations, and %v before", after, before)
		}
	})
}

func TestRecordsWaitForTheSlowDiskOfTheLesson(t *testing.T) {
	reading(t, &Replicas, lab.Text{En: "**Slow its disk down**", Zh: "**磁盘速度降到 1/50**"}, func(t *testing.T, run lab.Run) {
		wait := func(do string) float64 { return measured(clicked(t, run, 4*sim.Second, do), 8*sim.Second, "t_ack") }
		if usual, slow := wait("slow disk broker/1 1x"), wait("slow disk broker/1 50x"); !(slow > 2*usual) {
			t.Errorf("an acknowledgement takes %v µs, and %v with the usual disk", slow, usual)
		}
	})
}

func TestThePacketOfTheLessonHasAProducerID(t *testing.T) {
	reading(t, &Idempotence, lab.Text{En: "a Produce packet", Zh: "Produce 包"}, func(t *testing.T, run lab.Run) {
		if p, _, err := lab.Open(run); err != nil || !p.Values.Bool("idempotent") {
			t.Error("the producer is not idempotent", err)
		}
	})
}
