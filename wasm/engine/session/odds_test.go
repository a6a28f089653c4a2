package session

import (
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
)

// A student's code is an order at 0, which no trial leaves out: to begin again would repeat the same runs.
func TestOddsDoNotBeginAgainForAnOrderAtZero(t *testing.T) {
	o := &odds{run: lab.Run{Script: []lab.Action{{Do: "send n program code"}}}, points: make([]api.Chance, 1)}
	for !o.over() {
		if o.judge(true, 0) {
			t.Fatal("the search begins again")
		}
	}
}
