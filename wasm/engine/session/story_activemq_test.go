package session_test

import (
	"slices"
	"testing"

	"grapevine/wasm/api"
)

// A consumer that has answered is still at work: its crash belongs to the story of that
// message, and to no other.
func TestStoryOfACrashBetweenAnswerAndAck(t *testing.T) {
	for _, answers := range []string{"alone", "transaction"} {
		s, latest := visit(t, "queue/activemq?answers="+answers+"&messages=7&seed=1&do=2.4s+crash+consumer/0")
		for number := range 7 {
			s.Command(api.Command{Verb: api.Trace, Message: number})
			events := latest["inspection"].(api.Inspection).Message.Events
			if told := slices.ContainsFunc(events, func(e api.EventReport) bool { return e.Kind == "crash" }); told != (number == 4) {
				t.Errorf("answers=%s: the story of #%d has the crash: %t", answers, number, told)
			}
		}
	}
}
