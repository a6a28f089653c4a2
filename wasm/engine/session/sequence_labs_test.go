package session_test

import (
	"testing"

	"grapevine/wasm/api"
)

// The way of a record that was lost: to the broker that wrote it, and its
// acknowledgement back. Nobody else ever had it.
func TestSequenceOfAStory(t *testing.T) {
	s, _ := visit(t, lossy)
	s.Command(api.Command{Verb: api.Watch, Span: 20_000_000})
	s.Command(api.Command{Verb: api.Trace, Message: 32})
	q := s.Sequence()
	var way [][2]uint32
	for i, w := range q.Way {
		if w == api.WayStory {
			way = append(way, [2]uint32{q.Sender[i], q.Receiver[i]})
		}
	}
	marks := 0
	for _, w := range q.MarkWay {
		if w == api.WayStory {
			marks++
		}
	}
	if q.Lit != api.LitStory || len(way) < 2 || way[0][0] != way[1][1] || way[0][1] != way[1][0] || marks != 7 {
		t.Errorf("lit %d, the way is %v, with %d marks of 7", q.Lit, way, marks)
	}
}

// What repeats is routine, and what is new is not.
func TestSequenceKnowsRoutine(t *testing.T) {
	for link, never := range map[string][]string{
		"queue/activemq?heartbeat=500ms&messages=3": {"send", "message", "receipt"},
		"queue/kafka?records=5":                     {"produce", "ack"},
	} {
		s, latest := visit(t, link)
		s.Command(api.Command{Verb: api.Watch, Span: 3_000_000})
		q := s.Sequence()
		kinds := latest["opened"].(api.Opened).Kinds
		count := map[string]int{}
		for i, routine := range q.Routine {
			if routine == 1 {
				count[kinds[q.Kind[i]].ID]++
			}
		}
		if count["transport"] == 0 || len(count) < 2 {
			t.Errorf("%s: of %v packets these are routine: %v", link, q.Total, count)
		}
		for _, kind := range never {
			if count[kind] > 0 {
				t.Errorf("%s: %d packets %q are taken for routine", link, count[kind], kind)
			}
		}
	}
}

// In a crowd, the way by which a rumour came to a node goes from lane to lane.
func TestSequenceOfAWay(t *testing.T) {
	s, latest := visit(t, "gossip/rumor?n=200")
	s.Command(api.Command{Verb: api.Watch, Span: 100_000_000})
	s.Command(api.Command{Verb: api.Trace, Message: 1})
	if q := s.Sequence(); len(q.Lanes) != 8 || q.Centre != -1 || len(q.ID) < 7 {
		t.Errorf("the rumour alone has the lanes %v with %d packets", q.Lanes, len(q.ID))
	}
	s.Command(api.Command{Verb: api.Inspect, Node: 150})
	q, way := s.Sequence(), latest["inspection"].(api.Inspection).Message.Way
	hops := 0
	for i := range q.ID {
		if hops+1 < len(way) && q.Way[i] == api.WayStory && q.Sender[i] == q.Lanes[hops] && q.Receiver[i] == q.Lanes[hops+1] {
			hops++
		}
	}
	if hops < 3 || hops != len(way)-1 || q.Lanes[hops] != 150 {
		t.Errorf("the way is %v, the lanes are %v, with %d hops", way, q.Lanes, hops)
	}
}

// After a jump in a long run a stream's bytes get their names when the journal has its beginning again.
func TestPacketIsDissectedAfterRefill(t *testing.T) {
	s, latest := visit(t, "rpc/grpc?calls=14000")
	s.Command(api.Command{Verb: api.Seek, At: latest["status"].(api.Status).Now / 10})
	rest(s)
	for id := latest["status"].(api.Status).Events; ; id-- {
		s.Command(api.Command{Verb: api.Follow, Packet: id})
		if p := latest["inspection"].(api.Inspection).Packet; len(p.Field.Children) == 2 {
			break
		}
	}
	rest(s)
	if data := latest["inspection"].(api.Inspection).Packet.Field.Children[1]; len(data.Children) == 0 {
		t.Errorf("the bytes have no names: %+v", data)
	}
}

// The broker's refusals travel behind a heartbeat, which gives their packet its kind.
func TestAHeartbeatWithNewsIsNoRoutine(t *testing.T) {
	s, latest := visit(t, "queue/rabbitmq-mirrors?queue=single&do=2.4s+crash+broker/0")
	s.Command(api.Command{Verb: api.Watch, Span: 200_000, At: 4_400_000})
	q := s.Sequence()
	kinds := latest["opened"].(api.Opened).Kinds
	news := 0
	for i, routine := range q.Routine {
		if routine == 0 && q.Fate[i] == api.FateArrived && kinds[q.Kind[i]].ID == "beat" {
			news++
		}
	}
	if news != 1 {
		t.Errorf("%d heartbeats are no routine, expected 1", news)
	}
}
