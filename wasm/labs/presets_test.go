package labs

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
)

// playPreset plays a preset as the page opens it.
func playPreset(t *testing.T, labID, id string) *lab.Play {
	t.Helper()
	for _, l := range All {
		for _, preset := range presets(l) {
			if l.ID == labID && preset.ID == id {
				return play(t, runOf(l, preset))
			}
		}
	}
	t.Fatalf("%s has no preset %q", labID, id)
	return nil
}

// figureOf is one measure at the end of a preset.
func figureOf(t *testing.T, labID, id, name string) float64 {
	t.Helper()
	for _, m := range playPreset(t, labID, id).World.Metrics() {
		if m.Name == name {
			return m.Value
		}
	}
	t.Fatalf("%s has no measure %q", labID, name)
	return 0
}

// Where a lesson has two presets compared, the difference is there with their own luck,
// not only on average, and is large enough to be seen.
func TestPresetsThatLessonsCompare(t *testing.T) {
	for _, c := range []struct{ lab, measure, less, more string }{
		{"gossip/backup", "t_last", "half-again", "half"},
		{"gossip/backup", "traffic", "half", "half-again"},
		{"gossip/exchange", "traffic", "pull", "push"},
		{"queue/kafka-groups", "revoked", "cooperative", "default"},
		{"queue/kafka", "packets", "batches", "singly"},
		{"queue/kafka", "bytes", "batches", "singly"},
		{"queue/kafka", "t_ack", "singly", "batches"},
	} {
		less, more := figureOf(t, c.lab, c.less, c.measure), figureOf(t, c.lab, c.more, c.measure)
		if less > 0.85*more {
			t.Errorf("%s: %s is %.4g in %q and %.4g in %q, expected clearly less in the first", c.lab, c.measure, less, c.less, more, c.more)
		}
	}
}

// The subscriber that is not durable goes on with what comes next: so something has to come.
func TestNewsComeAfterTheRestart(t *testing.T) {
	const want = "consumer/2 has missed 8 records: #10 … #17"
	got := playPreset(t, "queue/pubsub", "away").Checks()[0].Detail.En
	if sent := figureOf(t, "queue/pubsub", "away", "sent"); got != want || sent != 24 {
		t.Errorf("of %v records %q, expected of 24 %q", sent, got, want)
	}
}

// What a preset is about is there to be told.
func TestPresetsNameWhatThereIs(t *testing.T) {
	for _, l := range All {
		for _, preset := range l.Presets {
			if preset.About == "" && preset.Measures == nil {
				continue
			}
			p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1, Settings: preset.Settings})
			if err != nil {
				t.Fatal(err)
			}
			if preset.About != "" && !slices.ContainsFunc(p.World.Checks, func(c lab.Check) bool { return c.Name == preset.About }) {
				t.Errorf("%s, %s: there is no check %q", l.ID, preset.ID, preset.About)
			}
			for _, name := range preset.Measures {
				if !slices.ContainsFunc(p.World.Metrics(), func(m lab.Metric) bool { return m.Name == name }) {
					t.Errorf("%s, %s: there is no metric %q", l.ID, preset.ID, name)
				}
			}
		}
	}
}

// Where a preset names nothing, the headline is what the first check that failed has found, or else
// the first of all. It is understood without its claim.
func TestHeadlines(t *testing.T) {
	for _, c := range []struct{ lab, preset, want string }{
		{"queue/kafka-disk", "power", "acknowledged records that are lost: 207 of the log, 17 of the table"},
		{"queue/compare", "consumer", "messages lost: 4 by ZeroMQ (#12 #14 #16 #18)"},
		{"rpc/grpc", "deadline", "calls that have ended: 4, of which 4 failed"},
		{"rpc/io", "half", "27 frames were sent in two halves, 2 s apart; counted from a frame's last byte, the slowest answer took 215 ms, at loop/0"},
		{"rpc/io", "blocks", "#123 to loop/0 had no answer within 2 s"},
	} {
		checks := playPreset(t, c.lab, c.preset).Checks()
		first := max(0, slices.IndexFunc(checks, func(s lab.Standing) bool { return s.State == lab.Failed }))
		if got := checks[first].Detail.En; got != c.want {
			t.Errorf("%s, %s: %q, expected %q", c.lab, c.preset, got, c.want)
		}
	}
}
