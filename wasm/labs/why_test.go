package labs

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The files testdata/why/*.txt hold questions and their answers. A question is a line:
//
//	? queue/kafka-replicas leader-alone, 7s: node broker/1
//	? queue/kafka-replicas acks=all, 5s cut broker/2, 6s: message 9
//
// That is a lab with a preset or settings, perhaps a script, and the instant at which it is
// asked, or "end". Asked is about "check NAME", "message N", "node NAME", or "event WORDS": the
// latest one whose sentence has these words. go test ./wasm/labs -run Answers -rewrite writes the answers.
func TestAnswers(t *testing.T) {
	files, _ := filepath.Glob("testdata/why/*.txt")
	if len(files) == 0 {
		t.Fatal("no questions")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			want, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var answers []string
			for line := range strings.Lines(string(want)) {
				if question, is := strings.CutPrefix(line, "? "); is {
					answers = append(answers, "? "+strings.TrimSpace(question)+"\n"+answer(t, strings.TrimSpace(question)))
				}
			}
			switch got := strings.Join(answers, "\n"); {
			case got == string(want):
			case *rewrite:
				if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
			default:
				t.Errorf("the answers are others now, from here:\n%s", firstDifference(string(want), got))
			}
		})
	}
}

func answer(t *testing.T, question string) string {
	t.Helper()
	where, about, _ := strings.Cut(question, ": ")
	p := playUntil(t, strings.Split(where, ", "))
	past := recall(p)
	var subject lab.Text
	var causes lab.Causes
	switch kind, name, _ := strings.Cut(about, " "); kind {
	case "check":
		i := slices.IndexFunc(p.Checks(), func(s lab.Standing) bool { return s.Check.Name == name })
		if i < 0 {
			t.Fatalf("%s: no such check", question)
		}
		subject, causes = p.Checks()[i].Found(), past.WhyCheck(i)
	case "message":
		number, _ := strconv.Atoi(name)
		subject, causes = p.World.Trace(number).Fate, past.WhyMessage(number)
	case "node":
		node, ok := p.World.Net.Named(name)
		if !ok {
			t.Fatalf("%s: no such node", question)
		}
		subject, causes = p.Lab.States[p.World.State(node)].Label, past.WhyNode(node)
	case "event":
		e := past.Last(nil, func(e *sim.Event) bool {
			told := past.Told(e)
			return told != nil && strings.Contains(told[0].Text.En, name)
		})
		if e == nil {
			t.Fatalf("%s: no such event", question)
		}
		subject, causes = past.Told(e)[0].Text, past.WhyEvent(e)
	}
	en, zh := written(causes)
	return subject.En + "\n" + en + subject.Zh + "\n" + zh
}

// playUntil plays a lab with its preset or settings, by some actions, until an instant.
func playUntil(t *testing.T, parts []string) *lab.Play {
	t.Helper()
	words, script := strings.Fields(parts[0]), strings.Join(parts[1:len(parts)-1], "\n")
	if l := Find(words[0]); l != nil && len(words) > 1 {
		if i := slices.IndexFunc(l.Presets, func(p lab.Preset) bool { return p.ID == words[1] }); i >= 0 {
			preset := &l.Presets[i]
			words[1] = fmt.Sprint("seed=", max(preset.Seed, 1))
			for _, s := range preset.Settings {
				words[1] += " " + s.Name + "=" + s.Value
			}
			for _, a := range preset.Script {
				script = strings.TrimSpace(fmt.Sprintf("%s\n%v %s", script, a.At, a.Do))
			}
			if preset.Script != nil && script == "" {
				script = "0s heal" // none at all would mean the lab's own
			}
		}
	}
	p := openText(t, parts[0], strings.Join(words, " ")+"\n"+script)
	until, err := sim.Forever, error(nil)
	if last := parts[len(parts)-1]; last != "end" {
		if until, err = sim.ParseTime(last); err != nil {
			t.Fatalf("%s: %v", parts[0], err)
		}
	}
	for p.Advance(until, 1<<20) == sim.Budget {
	}
	return p
}

func recall(p *lab.Play) *lab.Past {
	past := p.Recall(sim.Forever)
	for !past.Advance(1 << 20) {
	}
	return past
}

// written is an answer as the page lays it out.
func written(causes lab.Causes) (en, zh string) {
	for _, l := range causes.Clauses() {
		at, join := "", lab.Text{En: "because ", Zh: "因为 "}
		if l.At > 0 {
			at = lab.Brief(l.At)
		}
		if l.And {
			join = lab.Text{En: "and ", Zh: "而且 "}
		}
		lead := fmt.Sprintf("%9s  %s", at, strings.Repeat("  ", l.Depth))
		en, zh = en+lead+join.En+l.Text.En+"\n", zh+lead+join.Zh+l.Text.Zh+"\n"
	}
	return en, zh
}
