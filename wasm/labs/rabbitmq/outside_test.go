package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/protocols/prototest"
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// bridgedFor plays the cluster for a minute as the bridge does, and returns what that is told.
func bridgedFor(t *testing.T, script []lab.Action, settings ...string) (w *lab.World, told string) {
	p, _, err := lab.Open(lab.Run{Lab: &Mirrors, Seed: 1, Settings: lab.Settings(settings...), Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	w = p.World
	w.Outside(nil)
	w.Tell, w.Net.Finished = func(text string) { told += text }, nil
	w.Net.Advance(60*sim.Second, 1<<30)
	return w, told
}

// Nodes find one another although a connection takes longer than the lab's patience.
func TestDistantNodesServe(t *testing.T) {
	w, _ := bridgedFor(t, nil, "delay", "1s", "partitions", "pause-minority")
	for _, l := range w.Listeners {
		if !l.Serves() {
			t.Errorf("%s does not serve", w.Net.Name(l.Node))
		}
	}
}

// Whoever runs the bridge hears that a partition outlasts its cause, if it does.
func TestTellsOfDividedCluster(t *testing.T) {
	script := []lab.Action{{At: 2 * sim.Second, Do: "cut broker/0 broker/1-2"}, {At: 9 * sim.Second, Do: "heal"}}
	for _, partitions := range []string{"ignore", "autoheal", "pause-minority"} {
		if _, told := bridgedFor(t, script, "partitions", partitions); strings.Contains(told, "stay divided") != (partitions == "ignore") {
			t.Errorf("with partitions=%s is told: %q", partitions, told)
		}
	}
}

func TestTellsOfFullDisk(t *testing.T) {
	w, told := build(1, plan{producers: 1, brokers: 1, consumers: 1, link: sim.Link{Delay: sim.Second}}), ""
	w.tell, w.net.Finished = &lab.World{Tell: func(text string) { told += text }}, nil
	w.net.Advance(sim.Millisecond, 1000)
	disk := &prototest.Disk{}
	b, _ := rabbitmq.New(0, rabbitmq.Config{}, disk)
	disk.MaxBytes = 1
	w.net.Do(w.broker(0), func(ctx *sim.Ctx) {
		w.servers.Act(ctx, func(h *sim.Host, s *server) {
			s.broker = b
			s.Order(h, []string{orderImport, `{"queues":[{"name":"q","vhost":"/","durable":true}]}`})
		})
	})
	if !strings.Contains(told, "broker/0 cannot write") || !strings.Contains(told, "is full") {
		t.Errorf("is told: %q", told)
	}
}
