package own

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The service answers the requests of both lives at once, and those of the earlier one first.
func TestAnswerToAnEarlierLife(t *testing.T) {
	for name, anew := range map[string][]lab.Action{
		"restart":    during(1000, "crash n", 1100, "restart n"),
		"other code": {{At: sim.Second, Do: "send n program " + pack(program("register.answer"))}},
	} {
		run := lab.Run{Lab: &registerLab.Lab, Seed: 1, Settings: lab.Settings("program", "answer"),
			Script: slices.Insert(during(0, "pause lin-kv", 3000, "resume lin-kv"), 1, anew...)}
		// Other code drops the open requests, and no fault excuses that.
		if names, details := failed(play(t, run)); names != "" && (name == "restart" || names != "answered") {
			t.Errorf("%s: %q fails, %v", name, names, details)
		}
		if run.Version = 8; run.Repeats() {
			t.Errorf("%s: an older link gets no notice", name)
		}
	}
}
