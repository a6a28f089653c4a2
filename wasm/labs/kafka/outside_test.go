package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Brokers that are far apart come to serve programs outside, and go on doing so.
func TestDistantBrokersServe(t *testing.T) {
	for _, delay := range []sim.Time{300 * sim.Millisecond, sim.Second, 3 * sim.Second} {
		p, _, err := lab.Open(lab.Run{Lab: &Replicas, Seed: 1, Settings: lab.Settings("delay", delay.String(), "faults", "none", "records", "1")})
		if err != nil {
			t.Fatal(err)
		}
		w := p.World
		w.Outside([]string{"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"})
		w.Net.Finished = nil
		for at := 40 * delay; at < 80*delay; at += delay {
			w.Net.Advance(at, 1<<30)
			for _, l := range w.Listeners {
				if !l.Serves() {
					t.Fatalf("with a delay of %v, %s does not serve at %v", delay, w.Net.Name(l.Node), at)
				}
			}
		}
	}
}

// As many partitions as programs outside make do not keep the disks so busy that replicas fall out of sync.
func TestManyPartitionsStayInSync(t *testing.T) {
	wide := Replicas
	wide.Params = slices.Clone(wide.Params)
	for i, p := range wide.Params {
		if p.Name == "partitions" || p.Name == "keys" {
			wide.Params[i].Max = 1000
		}
	}
	p, faults, err := lab.Open(lab.Run{Lab: &wide, Seed: 1, Once: true, Settings: lab.Settings("partitions", "300", "keys", "1000", "faults", "none", "records", "2000", "every", "4ms")})
	if err != nil || faults != nil {
		t.Fatal(err, faults)
	}
	w := p.World
	w.Outside([]string{"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"})
	notes := map[uint16]int{}
	w.Net.Journal.OnEvent = func(e *sim.Event) {
		if e.Kind == sim.KindNote {
			notes[e.Code]++
		}
	}
	w.Net.Advance(30*sim.Second, 1<<30)
	if notes[noteAcked] != 2000 || notes[noteInSync] != 300 { // once for each partition, as it begins
		t.Errorf("%d of 2000 records are acknowledged, and 300 partitions have had %d in-sync sets", notes[noteAcked], notes[noteInSync])
	}
}

// A bridged run has no end, so the race's producers have to stop by themselves.
func TestRaceEndsAtTheBridge(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Disk, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	w := p.World
	w.Outside([]string{"127.0.0.1:1"})
	w.Net.Finished = nil
	inLog := w.Curves[0].Measure
	w.Net.Advance(2*sim.Second, 1<<30)
	was := inLog()
	if w.Net.Advance(3*sim.Second, 1<<30); was == 0 || inLog() != was {
		t.Errorf("the log has %d records after 2 s, and %d after 3 s", was, inLog())
	}
}

// Only records find a disk full: a topic can still be deleted.
func TestRoomBesideRecords(t *testing.T) {
	physics := sim.HardDisk()
	physics.CapacityBytes, physics.Files = 1, 1
	w := join(sim.New(1), plan{brokers: 1, disk: physics})
	w.tell = &lab.World{}
	w.bridged([]string{"127.0.0.1:1"})
	w.net.Advance(5*sim.Second, 1<<20)
	if !w.unfenced[0] {
		t.Fatal("the broker has no room for its metadata")
	}
	if !w.lives[0].refusesWrite("t-0/0.log", 1) {
		t.Error("records are taken beyond the limit")
	}
}

// Programs that create topics keep the race's disks busy for longer than its own producers do.
func TestRaceBrokersOutlastAStallAtTheBridge(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Disk, Seed: 1, Once: true, Settings: lab.Settings("brokers", "3", "batch", "1"),
		Script: []lab.Action{{At: 3 * sim.Second, Do: "pause broker/0"}, {At: 4 * sim.Second, Do: "resume broker/0"},
			{At: 5 * sim.Second, Do: "pause broker/1"}, {At: 6 * sim.Second, Do: "resume broker/1"}}})
	if err != nil {
		t.Fatal(err)
	}
	w := p.World
	w.Outside([]string{"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"})
	w.Net.Finished = nil
	w.Net.Journal.OnEvent = func(e *sim.Event) {
		if e.Kind == sim.KindNote && e.Code == noteFenced && e.At > sim.Second { // each begins fenced
			t.Errorf("a broker is fenced at %v", e.At)
		}
	}
	w.Net.Advance(7*sim.Second, 1<<30)
}

// Programs that outlive a bridge fetch by the topic IDs that it gave them.
func TestNextBridgeHasOtherIDs(t *testing.T) {
	topicID := func(began string) [16]byte {
		w := newCluster(1, plan{brokers: 1, producers: 1, topics: []string{"t"}, records: 1, size: 10, disk: sim.SolidState(), end: 60 * sim.Second})
		w.bridged([]string{"127.0.0.1:1"})
		if err := w.net.OnSet(lab.Began, began, false); err != nil {
			t.Fatal(err)
		}
		w.net.Advance(5*sim.Second, 1<<30)
		return w.lives[0].broker.Image().Topics()[0].ID
	}
	if id := topicID("1797572382000"); id == topicID("1797572383000") {
		t.Errorf("both bridges give out the topic ID %x", id)
	}
}
