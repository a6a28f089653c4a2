package session_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/session"
)

// Each subject is answered for the instant at which the visitor stands, and asking leaves the
// run as it is.
func TestWhy(t *testing.T) {
	s, latest := visit(t, lossy)
	ask := func(q api.Question, want ...string) {
		t.Helper()
		delete(latest, "answer")
		s.Command(api.Command{Verb: api.Why, Question: &q})
		rest(s)
		a, _ := latest["answer"].(api.Answer)
		said := a.Subject.En
		for _, c := range a.Clauses {
			said += "; " + c.Text.En
		}
		if a.Question != q || slices.ContainsFunc(want, func(words string) bool { return !strings.Contains(said, words) }) {
			t.Errorf("%+v is answered by %q, expected %q", q, said, want)
		}
	}
	before := latest["status"].(api.Status).Digest
	ask(api.Question{About: api.AboutCheck}, "3 of 80 acknowledged records are lost", "broker/0 crashes", "“Acknowledgement” is set to “the leader”")
	if s.Command(api.Command{Verb: api.Pause}); latest["status"].(api.Status).Digest != before {
		t.Error("asking has changed the run")
	}

	s.Command(api.Command{Verb: api.Seek, At: 7_000_000}) // not there yet when it is asked
	ask(api.Question{About: api.AboutNode, Number: 1}, "broker/0: crashed; broker/0 crashes")
	ask(api.Question{About: api.AboutMessage, Number: 40}, "#40: on its way", "partition 0 has no leader")
	ask(api.Question{About: api.AboutCheck, Number: 5}, "partitions without a leader: 1", "broker/0, which led it, cannot go on")

	s.Command(api.Command{Verb: api.Inspect, Node: 1})
	recent := latest["inspection"].(api.Inspection).Node.Recent
	lost := recent[slices.IndexFunc(recent, func(e api.EventReport) bool { return e.Kind == "drop" })]
	ask(api.Question{About: api.AboutEvent, Number: lost.Packet, At: lost.At}, "does not reach broker/0; broker/0 crashes")

	for _, q := range []api.Question{{About: api.AboutNode, Number: 5}, {About: api.AboutCheck, Number: 6}, {About: "luck"}} {
		delete(latest, "problem")
		if s.Command(api.Command{Verb: api.Why, Question: &q}); latest["problem"] == nil {
			t.Errorf("%+v is not refused", q)
		}
	}
}

// A verdict that names the worst of many is not answered by the first of them.
func TestWhyOfTheWorst(t *testing.T) {
	s, latest := visit(t, "rpc/transport?transport=http1&seed=1")
	s.Command(api.Command{Verb: api.Seek, At: 1_000_000})
	rest(s)
	s.Command(api.Command{Verb: api.Why, Question: &api.Question{About: api.AboutCheck}})
	rest(s)
	a := latest["answer"].(api.Answer)
	if !strings.Contains(a.Subject.En, "#6 waited longest, 543 ms") || !strings.Contains(a.Clauses[0].Text.En, "#6 takes 543 ms longer") {
		t.Errorf("%q is answered by %q, expected #6 and 543 ms in both", a.Subject.En, a.Clauses[0].Text.En)
	}
}

// A story has what no producer hears of: the logs before the acknowledgement, a second write, a
// crash where nobody acknowledges.
func TestStoryWithoutAnAcknowledgement(t *testing.T) {
	for _, c := range []struct {
		link   string
		at     int64
		number int
		want   []string
	}{
		{"queue/kafka-replicas?partitions=1&seed=1&do=5s+cut+broker/2", 6_500_000, 8, []string{"broker/0 has #8 in its log", "broker/1 has #8 in its log"}},
		{"queue/idempotence?idempotent=false&seed=1", 7_001_000, 12, []string{"broker/0 has #12 in its log", "broker/0 has #12 in its log"}},
		{"queue/zeromq?seed=1&do=1.13s+crash+pull/0", 2_000_000, 2, []string{"push/0 ", "pull/0 gets a packet with #2", "pull/0 crashes, and #2 is gone"}},
	} {
		s, latest := visit(t, c.link)
		s.Command(api.Command{Verb: api.Seek, At: c.at})
		rest(s)
		s.Command(api.Command{Verb: api.Trace, Message: c.number})
		story, want := latest["inspection"].(api.Inspection).Message, c.want
		for _, e := range story.Events {
			if len(want) > 0 && strings.HasPrefix(e.Node+" "+e.Text.En, want[0]) {
				want = want[1:]
			}
		}
		if len(want) > 0 {
			t.Errorf("%s: the story of #%d lacks %q: %+v", c.link, c.number, want, story.Events)
		}
	}
}

// A check that has failed only because the run was over is open again when an action makes the run go on.
func TestActingAtTheEndGivesTheRunOfItsLink(t *testing.T) {
	for link, do := range map[string]string{
		"queue/idempotence?idempotent=false&do=0s+crash+consumer/0;3.5s+cut+broker/0+to+producer;6.5s+heal": "restart consumer/0",
		"queue/rabbitmq-mirrors?do=0s+crash+broker;0s+crash+producer":                                       "restart broker",
	} {
		s, latest := visit(t, link)
		s.Command(api.Command{Verb: api.Act, Do: do})
		s.Command(api.Command{Verb: api.Play})
		rest(s)
		replay, replayed := visit(t, latest["status"].(api.Status).Link)
		if got, want := latest["status"].(api.Status).Checks, replayed["status"].(api.Status).Checks; !reflect.DeepEqual(got, want) {
			t.Errorf("the checks are %v, and by the run's link %v", got, want)
		}
		for _, s := range []*session.Session{s, replay} {
			s.Command(api.Command{Verb: api.Why, Question: &api.Question{About: api.AboutCheck}})
			rest(s)
		}
		for _, frame := range []string{"answer", "moments"} {
			if got, want := latest[frame], replayed[frame]; !reflect.DeepEqual(got, want) {
				t.Errorf("%v, and by the run's link %v", got, want)
			}
		}
	}
}
