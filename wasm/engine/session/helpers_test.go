package session_test

import (
	"reflect"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/labs"
)

// crew are helpers of a session, in one thread: they answer late and in the wrong order,
// and the first one never does.
type crew struct {
	main    *session.Session
	members map[int]*session.Session
	answers [][]byte
	played  int
}

func (c *crew) help(helper int, command []byte) {
	if command == nil {
		delete(c.members, helper)
		return
	}
	if c.members[helper] == nil {
		now := int64(0)
		c.members[helper] = session.New(session.Config{Labs: labs.All, Clock: func() int64 { now += 100; return now }, Send: func(message []byte) {
			if helper > 0 {
				c.answers = append(c.answers, append([]byte{}, message...))
			}
		}})
	}
	c.members[helper].Message(command)
}

// work has all play what they were asked for, and answer if enough have come together.
func (c *crew) work(helpers int) {
	for i := range helpers {
		if s := c.members[i]; s != nil {
			rest(s)
		}
	}
	if len(c.answers) < helpers {
		return
	}
	for i := len(c.answers) - 1; i >= 0; i-- {
		c.main.Message(c.answers[i])
		c.played++
	}
	c.answers = nil
}

// What is found out is the same, however many engines play for it.
func TestAnswersDoNotDependOnHelpers(t *testing.T) {
	for _, ask := range []struct {
		link    string
		command api.Command
		answer  string
	}{
		{lossy, api.Command{Verb: api.AskOdds, Play: true}, "odds"},
		{"queue/ptp?records=8", api.Command{Verb: api.AskHunt, Do: "once"}, "hunt"},
	} {
		if testing.Short() && ask.link == lossy {
			continue // it takes seconds
		}
		var alone any
		for _, helpers := range []int{0, 1, 4} {
			now, c, latest := int64(0), &crew{members: map[int]*session.Session{}}, map[string]any{}
			c.main = session.New(session.Config{Labs: labs.All, Helpers: helpers, Help: c.help,
				Clock: func() int64 { now += 100; return now }, Send: func(message []byte) {
					if f, err := api.UnmarshalFrame(message); err == nil {
						latest[api.FrameName(message)] = f
					}
				}})
			c.main.OpenLink(ask.link)
			c.main.Command(api.Command{Verb: api.Speed, Speed: 0})
			rest(c.main)
			c.main.Command(ask.command)
			for c.main.Slice() != session.Idle {
				c.work(helpers)
			}
			got := latest[ask.answer]
			switch frame := got.(type) {
			case api.Odds:
				frame.Rate = 0
				got = frame
			case api.Hunt:
				frame.Rate = 0
				got = frame
			}
			if alone == nil {
				alone = got
			} else if !reflect.DeepEqual(got, alone) {
				t.Errorf("%s: with %d helpers it is\n%+v, alone\n%+v", ask.answer, helpers, got, alone)
			}
			if (helpers > 1) != (c.played > 0) || len(c.members) > 0 {
				t.Errorf("%s: of %d helpers %d answers came, and %d are left", ask.answer, helpers, c.played, len(c.members))
			}
		}
	}
}
