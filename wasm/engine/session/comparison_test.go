package session_test

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/labs"
)

// The run before may have been of a million nodes: it could not be played to its end
// beside this one, and figures from its middle would pass for its result.
func TestOnlySmallRunsAreCompared(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	for _, c := range []struct{ run, other, refusal string }{
		{"gossip/rumor?n=20", "gossip/rumor?n=30", ""},
		{"gossip/rumor?n=20", "gossip/rumor?n=2001", "2000 nodes"},
		{"rpc/thrift", "rpc/thrift?calls=60000", "a million steps"},
	} {
		s, latest := visit(t, c.run)
		link, err := api.ParseLink(c.other)
		if err != nil {
			t.Fatal(err)
		}
		s.Command(api.Command{Verb: api.Compare, Run: &link.Run})
		rest(s)
		answer, _ := latest["compared"].(api.Compared)
		problem, _ := latest["problem"].(api.Problem)
		if answer.Over != (c.refusal == "") || !strings.Contains(problem.Text.En, c.refusal) {
			t.Errorf("%s: compared: %v, and the page hears %q", c.other, answer.Over, problem.Text.En)
		}
	}
}

// A Worker that gets little of the machine reports before it has played anything.
func TestComparisonOnAStalledMachine(t *testing.T) {
	var now int64
	reported := false
	s := session.New(session.Config{Labs: labs.All, Clock: func() int64 { now += 1_000_000; return now }, Send: func(bytes []byte) {
		frame, _ := api.UnmarshalFrame(bytes) // not those that are drawn
		if _, is := frame.(api.Compared); is {
			reported = true
		}
	}})
	s.Command(api.Command{Verb: api.Open, Run: &api.Run{Lab: "rpc/call", Seed: 1}})
	s.Command(api.Command{Verb: api.Compare, Run: &api.Run{Lab: "rpc/call", Seed: 2}})
	for range 1000 {
		s.Slice()
	}
	if !reported {
		t.Error("no report that the page can read")
	}
}

func TestANewNodeIsTheFirstDifference(t *testing.T) {
	s, latest := visit(t, "queue/rabbitmq?producers=2")
	s.Command(api.Command{Verb: api.Compare, Run: &api.Run{Lab: "queue/rabbitmq", Seed: 1}})
	rest(s)
	if answer, _ := latest["compared"].(api.Compared); answer.Here == nil || answer.Here.Node != "producer/1" {
		t.Errorf("the first difference is %+v", answer.Here)
	}
}

func TestAnotherRuleAtTheSameNodeIsTheFirstDifference(t *testing.T) {
	s, latest := visit(t, "queue/rabbitmq?do=1s+slow+producer/0+100ms")
	other, err := api.ParseLink("queue/rabbitmq?do=1s+slow+producer/0+900ms")
	if err != nil {
		t.Fatal(err)
	}
	s.Command(api.Command{Verb: api.Compare, Run: &other.Run})
	rest(s)
	if answer, _ := latest["compared"].(api.Compared); answer.Here == nil || answer.Here.Kind != "rule" || answer.Here.At != 1_000_000 {
		t.Errorf("the first difference is %+v", answer.Here)
	}
}

func TestARuleThatBothRunsHaveIsNoDifference(t *testing.T) {
	const both = "queue/rabbitmq?do=1s+slow+producer/0+100ms"
	s, latest := visit(t, both+";1s+crash+consumer/0")
	other, err := api.ParseLink(both)
	if err != nil {
		t.Fatal(err)
	}
	s.Command(api.Command{Verb: api.Compare, Run: &other.Run})
	rest(s)
	if answer, _ := latest["compared"].(api.Compared); answer.Here == nil || answer.Here.Kind != "crash" {
		t.Errorf("the first difference is %+v", answer.Here)
	}
}
