package activemq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// open begins a preset's run, "" for the default one, perhaps with other settings.
func open(t *testing.T, l *lab.Lab, preset string, settings ...lab.Setting) *lab.Play {
	t.Helper()
	run := lab.Run{Lab: l, Seed: 1}
	for _, p := range l.Presets {
		if p.ID == preset {
			run.Settings, run.Script, run.Scripted = p.Settings, p.Script, p.Script != nil
		}
	}
	run.Settings = slices.Concat(run.Settings, settings)
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	return p
}

func playTo(p *lab.Play, at sim.Time) {
	for p.Now() < at && p.Advance(at, 1<<20) == sim.Budget {
	}
}

func card(p *lab.Play, name string) lab.Card {
	for node := range p.World.Net.Nodes() {
		switch node := sim.NodeID(node); {
		case p.World.Net.Name(node) != name:
		case p.World.Net.Up(node):
			return p.World.Card(node)
		default:
			return p.World.Remains(node)
		}
	}
	panic("no node " + name)
}

// cells writes a row's cells, with their colours if these are asked for.
func cells(row lab.Row, colours bool) string {
	var all []string
	for _, c := range row.Cells {
		text := c.Text.En
		if colours {
			text += " " + c.Color
			if c.Look == lab.Crossed {
				text += " crossed"
			}
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

// Cards have the same rows from a node's start to its end, and while it is down.
// Who looks at them changes nothing.
func TestCardsKeepTheirRows(t *testing.T) {
	for _, l := range Labs {
		for _, preset := range append([]lab.Preset{{}}, l.Presets...) {
			p, unseen := open(t, l, preset.ID), open(t, l, preset.ID)
			rows := map[int]int{}
			for at := sim.Time(0); !p.Finished(); at += sim.Second / 4 {
				playTo(p, at)
				for node := range p.World.Net.Nodes() {
					c := card(p, p.World.Net.Name(sim.NodeID(node)))
					if n := len(c.Rows); rows[node] == 0 {
						rows[node] = n
					} else if n != rows[node] {
						t.Fatalf("%s %s: at %v %s has %d rows, and had %d", l.ID, preset.ID, at, p.World.Net.Name(sim.NodeID(node)), n, rows[node])
					}
				}
			}
			playTo(unseen, sim.Forever)
			if seen, other := p.World.Net.Journal.Digest(), unseen.World.Net.Journal.Digest(); seen != other {
				t.Errorf("%s %s: the run is %s when its cards are looked at, otherwise %s", l.ID, preset.ID, seen, other)
			}
		}
	}
}

// The broker's card shows the queue and the topic: what is in each, and for how many.
func TestQueueBesideTopic(t *testing.T) {
	for _, c := range []struct {
		preset       string
		settings     []lab.Setting
		queue, topic string
	}{
		{"", nil, "#4, #5", "#3 ×2, #4 ×2, #5 ×2"},
		{"crowd", nil, "#4, #5", "#3 ×4, #4 ×4, #5 ×4"},
		{"away", nil, "#4, #2, #5", "#3 ×1, #4 ×1, #5 ×1"}, // #2 was taken back; one subscriber is there
		{"away", lab.Settings("durable", "true"), "#4, #2, #5", "#2 ×1, #3 ×2, #4 ×2, #5 ×2"},
	} {
		p := open(t, &Patterns, c.preset, c.settings...)
		playTo(p, 3100*sim.Millisecond)
		rows := card(p, "broker/0").Rows
		if !strings.HasPrefix(rows[0].Label.En, queueName) || !strings.HasPrefix(rows[1].Label.En, topicName) {
			t.Fatalf("the rows are called %q and %q", rows[0].Label.En, rows[1].Label.En)
		}
		if queue, topic := cells(rows[0], false), cells(rows[1], false); queue != c.queue || topic != c.topic {
			t.Errorf("%q %v: the queue has %q and the topic %q, expected %q and %q", c.preset, c.settings, queue, topic, c.queue, c.topic)
		}
	}
}

// A producer's messages have the colour of what became of them.
func TestSentMessagesShowTheirEnd(t *testing.T) {
	for preset, want := range map[string]string{
		"":        "#7 blue, #8 blue, #9 blue, #10 blue, #11 blue, #12 blue, #13 blue",
		"bad":     "#7 pink, #8 blue, #9 blue, #10 blue, #11 pink, #12 blue, #13 blue",
		"nowhere": "#7 pink crossed, #8 blue, #9 blue, #10 blue, #11 pink crossed, #12 blue, #13 blue",
		"missed":  "#7 pink crossed, #8 pink crossed, #9 pink crossed, #10 pink crossed, #11 pink crossed, #12 pink crossed, #13 blue",
	} {
		p := open(t, &ActiveMQ, preset)
		playTo(p, sim.Forever)
		if got := cells(card(p, "producer/0").Rows[0], true); got != want {
			t.Errorf("%q: the producer's card ends with\n%s\nexpected\n%s", preset, got, want)
		}
	}
}

// The caption of a node that is back says what it finds.
func TestWhoIsBackFinds(t *testing.T) {
	for _, c := range []struct {
		lab          *lab.Lab
		preset, want string
	}{
		{&ActiveMQ, "restart", "broker/0 is back. Its disk has kept #1 … #5. It has #0 as well, whose ACK was not on the disk yet."},
		{&ActiveMQ, "forgotten", "broker/0 is back. It has forgotten #1 … #5, which it had in its memory only."},
		{&ActiveMQ, "away", "subscriber/0 is back. The broker has kept #1 … #12 for subscriber/0."},
		{&ActiveMQ, "missed", "subscriber/0 is back. Nobody has kept #1 … #12 for subscriber/0."},
		{&ActiveMQ, "fifth", "consumer/0 is back."},
		{&Patterns, "away", "consumer/0 is back. Nobody has kept #2 … #7 for subscriber/0."},
	} {
		p := open(t, c.lab, c.preset)
		playTo(p, sim.Forever)
		var said []string
		for _, m := range p.Moments() {
			if strings.Contains(m.Text.En, " is back.") {
				said = append(said, m.Text.En)
			}
		}
		if len(said) == 0 || said[len(said)-1] != c.want {
			t.Errorf("%s %s: the captions say %q, expected %q", c.lab.ID, c.preset, said, c.want)
		}
	}
}

// What a consumer had answered when it crashed stays, unless a transaction takes it back.
func TestAnswersAfterACrash(t *testing.T) {
	for _, c := range []struct{ answers, before, after, said string }{
		{"alone", "#0, #1, #2, #3, #4", "#0, #1, #2, #3, #4, #5, #6, #4", "It had answered #4, and not acknowledged it yet."},
		{"transaction", "#0, #1, #2, #3", "#0, #1, #2, #3, #5, #6, #4", "Its answer to #4 was not committed: the broker takes it back."},
	} {
		p := open(t, &ActiveMQ, "twice", lab.Setting{Name: "answers", Value: c.answers})
		playTo(p, 2450*sim.Millisecond)
		before, moments := cells(card(p, "broker/0").Rows[1], false), p.Moments()
		playTo(p, sim.Forever)
		if after := cells(card(p, "broker/0").Rows[1], false); before != c.before || after != c.after {
			t.Errorf("%s: at the crash there are the answers %s, in the end %s; expected %s and %s", c.answers, before, after, c.before, c.after)
		}
		if last := moments[len(moments)-1].Text.En; !strings.HasSuffix(last, c.said) {
			t.Errorf("%s: the caption of the crash is %q", c.answers, last)
		}
	}
}

// Subscribers do not answer. With eight of them, rows for answers would push the store off the card.
func TestATopicHasNoRowsForAnswers(t *testing.T) {
	p := open(t, &ActiveMQ, "", lab.Settings("to", "topic", "consumers", "8", "refuse", "4", "answers", "transaction")...)
	playTo(p, sim.Second)
	if rows := card(p, "broker/0").Rows; len(rows) != 11 {
		t.Errorf("%d rows, expected the topic, eight subscribers, the dead letters and the store", len(rows))
	}
}

// A consumer with several workers rests when the last of them is done.
func TestAConsumerWorksUntilItsLastJobIsDone(t *testing.T) {
	p := open(t, &ActiveMQ, "fifth")
	p.World.Net.Journal.Keep(sim.All)
	playTo(p, sim.Forever)
	jobs, overlaps := 0, 0
	p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
		switch {
		case e.Kind == sim.KindCrash:
			jobs = 0
		case e.Kind == sim.KindNote && e.Code == noteBegins:
			jobs++
		case e.Kind == sim.KindNote && e.Code == noteDone:
			if jobs--; jobs > 0 {
				overlaps++
			}
			if rests := p.World.Doing(e) == lab.Resting; rests != (jobs == 0) {
				t.Errorf("at %v %d jobs are left; drawn as resting: %t", e.At, jobs, rests)
			}
		}
	})
	if overlaps == 0 {
		t.Error("no jobs overlap")
	}
}

func TestLatePacketIsNoWaitForRoom(t *testing.T) {
	p := open(t, &ActiveMQ, "full", lab.Settings("receipts", "false", "messages", "60", "heartbeat", "2s", "jitter", "3s")...)
	for at := sim.Time(0); at < 30*sim.Second; at += 50 * sim.Millisecond {
		if playTo(p, at); p.World.State(0) == stateStuck {
			t.Fatalf("at %v %s waits for room, though it asks for no receipts", at, p.World.Net.Name(0))
		}
	}
}
