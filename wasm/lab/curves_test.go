package lab

import (
	"slices"
	"testing"

	"grapevine/wasm/sim"
)

// A run that is over long before its time is up still has curves, also after going back.
func TestEarlySamples(t *testing.T) {
	patient := crowded
	patient.Build = func(v Values, seed uint64) (*World, error) {
		w, err := crowded.Build(v, seed)
		w.End = 3000 * sim.Second
		return w, err
	}
	p, _, err := Open(Run{Lab: &patient, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	const ms = sim.Millisecond
	if err := advance(p, 70*ms).SeekFrom(30 * ms); err != nil {
		t.Fatal(err)
	}
	at, _ := advance(p, 110*ms).Samples()
	if want := []sim.Time{0, 20 * ms, 40 * ms, 60 * ms, 80 * ms, 100 * ms}; !slices.Equal(at, want) {
		t.Errorf("samples at %v, expected %v", at, want)
	}
}
