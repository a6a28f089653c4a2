package session_test

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/labs"
)

// lossy is the preset of queue/kafka-replicas in which the only broker that has some
// acknowledged records crashes at 6 s.
const lossy = "queue/kafka-replicas?acks=1&every=100ms&records=80&partitions=1&seed=1&do=5s+slow+broker/0+to+broker/1-2+500ms;6s+crash+broker/0;8s+heal;12s+restart+broker/0"

// visit plays a link to its end, and returns how to ask what came of it.
func visit(t *testing.T, link string) (s *session.Session, latest map[string]any) {
	t.Helper()
	now, latest := int64(0), map[string]any{}
	s = session.New(session.Config{Labs: labs.All, Clock: func() int64 { now += 100; return now }, Send: func(message []byte) {
		if f, err := api.UnmarshalFrame(message); err == nil {
			latest[api.FrameName(message)] = f
		}
	}})
	s.OpenLink(link)
	s.Command(api.Command{Verb: api.Speed, Speed: 0})
	rest(s)
	if !latest["status"].(api.Status).Finished {
		t.Fatalf("%s does not come to its end", link)
	}
	return s, latest
}

func rest(s *session.Session) {
	for s.Slice() != session.Idle {
	}
}

// The story of a lost record says who had it, what happened to them, and how it ended.
func TestStoryOfALostRecord(t *testing.T) {
	s, latest := visit(t, lossy)
	s.Command(api.Command{Verb: api.Trace, Message: 32})
	story := latest["inspection"].(api.Inspection).Message
	var told []string
	for _, e := range story.Events {
		told = append(told, e.Node+" "+e.Kind+" "+e.Text.En)
	}
	want := []string{"broker/0 rule slow broker/0 to broker/1-2 500ms: the brokers' copies fall behind",
		"producer/0 note has record #32 to send", "broker/0 note has #32 in its log of partition 0", "producer/0 note has the acknowledgement of record #32",
		"broker/0 crash", "broker/1 note leads partition 0 now, and does not have #32", "broker/0 start", "broker/0 note cuts #32 off its log of partition 0"}
	if len(told) != len(want) {
		t.Fatalf("the story is\n%s", strings.Join(told, "\n"))
	}
	for i := range want {
		if !strings.HasPrefix(told[i], want[i]) {
			t.Errorf("%q, expected %q", told[i], want[i])
		}
	}
	if !strings.HasPrefix(story.Fate.En, "lost") {
		t.Errorf("it ended so: %q", story.Fate.En)
	}

	s.Command(api.Command{Verb: api.Seek, At: 5_900_000})
	rest(s)
	story = latest["inspection"].(api.Inspection).Message
	if len(story.Events) != len(want) || !strings.HasPrefix(story.Fate.En, "acknowledged") {
		t.Errorf("back before the crash, %d events are known, and it stands so: %q", len(story.Events), story.Fate.En)
	}
	s.Command(api.Command{Verb: api.Act, Do: "heal"})
	if story = latest["inspection"].(api.Inspection).Message; len(story.Events) != 3 {
		t.Errorf("after something else was done, the future has %d events", len(story.Events)-3)
	}
}

// The crash of a provider belongs to the story of the order that it was at work on.
func TestStoryOfAnOrderOnACrashedProvider(t *testing.T) {
	s, latest := visit(t, "rpc/dubbo?seed=1&v=1&do=1s+crash+provider/0;1s+crash+provider/1;1s+crash+provider/2")
	crashes := 0
	for number := range 100 {
		s.Command(api.Command{Verb: api.Trace, Message: number})
		at := map[string]string{}
		for _, e := range latest["inspection"].(api.Inspection).Message.Events {
			if e.Kind == "crash" {
				crashes++
				if !strings.HasPrefix(at[e.Node], "works on") {
					t.Errorf("order #%d: %s crashed, after it %q", number, e.Node, at[e.Node])
				}
			}
			at[e.Node] = e.Text.En
		}
	}
	if crashes == 0 {
		t.Error("no order's story has a crash")
	}
}

// The story of a call that went to a dead server says by which list it was found, why it
// stood there, and when it did no more.
func TestStoryOfACallToADeadServer(t *testing.T) {
	s, latest := visit(t, "rpc/registry?failover=true")
	s.Command(api.Command{Verb: api.Trace, Message: 27})
	story := latest["inspection"].(api.Inspection).Message
	want := []string{"registry/0 note lists server/3", "registry/0 note lists server/1", "client/1 note has a list of 4", "server/1 crash crashes",
		"client/1 send sends #27 to server/1, which crashed 1.98 s ago, but is still on its list", "server/1 drop is down",
		"client/1 note gets no answer to #27 from server/1: tries server/3", "client/1 send sends #27 to server/3, which is on its list",
		"server/3 deliver takes #27", "server/3 send has run #27", "client/1 deliver has the answer to #27 after 2.17 s", "registry/0 note takes server/1 off the list"}
	for i, e := range story.Events {
		if told := e.Node + " " + e.Kind + " " + e.Text.En; i >= len(want) || !strings.HasPrefix(told, want[i]) {
			t.Errorf("event %d is %q", i, told)
		}
	}
	if len(story.Events) != len(want) || story.Fate.En != "answered by another server, after one had failed" {
		t.Errorf("it has %d events, expected %d, and ended so: %q", len(story.Events), len(want), story.Fate.En)
	}
}

// The story of a late request says where it waited, and for which thread.
func TestStoryOfARequestThatWaits(t *testing.T) {
	s, latest := visit(t, "rpc/io?idle=50%25&model=pool")
	check := latest["status"].(api.Status).Checks[0]
	if !strings.HasPrefix(check.Detail.En, "#44 to pool/0") {
		t.Fatalf("the verdict is %q", check.Detail.En)
	}
	s.Command(api.Command{Verb: api.Trace, Message: 60})
	story := latest["inspection"].(api.Inspection).Message
	want := []string{"client/1 sends #60 to pool/0", "pool/0 has #60, but all threads serve other connections, and more wait before its own: 11",
		"client/1 has waited for more than 5 s", "pool/0 T9 turns to #60, which has waited 13.3 s for it", "pool/0 T9 has read #60 and asks the database",
		"pool/0 gets what #60 wants of the database: T9 could go on, but all cores are busy", "pool/0 T9 has made the reply", "client/1 has the answer to #60 after 13.4 s: 13.3 s until it was read"}
	for i, e := range story.Events {
		if told := e.Node + " " + e.Text.En; i >= len(want) || !strings.HasPrefix(told, want[i]) {
			t.Errorf("event %d is %q", i, told)
		}
	}
	if len(story.Events) != len(want) || story.Fate.En != "answered too late" {
		t.Errorf("it has %d events, expected %d, and ended so: %q", len(story.Events), len(want), story.Fate.En)
	}
}

// The story of an order says which bytes a value became, and what the reader made of them:
// in each format, or in that of the node that is picked.
func TestStoryOfAnOrderInSeveralFormats(t *testing.T) {
	s, latest := visit(t, "rpc/codec?change=sign")
	s.Command(api.Command{Verb: api.Trace, Message: 7})
	story := latest["inspection"].(api.Inspection).Message
	if len(story.Events) != 18 || !strings.HasPrefix(story.Fate.En, "Protocol Buffers: a value was read as something else") || !strings.HasSuffix(story.Fate.En, "; the others: read as it was meant") {
		t.Errorf("it has %d events, and ended so: %q", len(story.Events), story.Fate.En)
	}
	s.Command(api.Command{Verb: api.Inspect, Node: 6})
	story = latest["inspection"].(api.Inspection).Message
	want := []string{"writes #7 as 65 bytes; discount = -250 becomes 20 f3 03", "reads #7, but has discount = 499, where -250 was written", "has the receipt for #7"}
	for i, e := range story.Events {
		if i >= len(want) || e.Text.En != want[i] {
			t.Errorf("event %d is %q", i, e.Text.En)
		}
	}
	if story.Node != "server/0" || len(story.Events) != len(want) {
		t.Errorf("the story is that of %q, with %d events", story.Node, len(story.Events))
	}
}

// The story of a broadcast at one node says by whom it came there, and why not as before.
func TestStoryOfABroadcastAtANode(t *testing.T) {
	s, latest := visit(t, "gossip/trees")
	s.Command(api.Command{Verb: api.Inspect, Node: 12})
	s.Command(api.Command{Verb: api.Trace, Message: 3})
	story := latest["inspection"].(api.Inspection).Message
	want := []string{"node/37 crashes; #2 had come this way to node/12", "node/0 broadcasts #3", "node/24 gets #3 from node/0 along the tree, hop 1",
		"node/4 gets #3 from node/24 along the tree, hop 2", "node/8 gets #3 from node/4 along the tree, hop 3", "node/12 hears from node/8", "node/12 hears from node/5",
		"node/12 hears from node/7", "node/12 hears from node/23", "node/12 has waited in vain for #3", "node/8 is asked for #3 by node/12", "node/12 gets #3 from node/8 because of its graft, hop 4"}
	for i, e := range story.Events {
		if told := e.Node + " " + e.Text.En; i >= len(want) || !strings.HasPrefix(told, want[i]) {
			t.Errorf("event %d is %q", i, told)
		}
	}
	if len(story.Events) != len(want) || story.Fate.En != "it has come here" {
		t.Errorf("it has %d events, expected %d, and ended so: %q", len(story.Events), len(want), story.Fate.En)
	}
	if !slices.Equal(story.Way, []int{0, 24, 4, 8, 12}) {
		t.Errorf("it came by %v", story.Way)
	}
	s.Command(api.Command{Verb: api.Inspect, Node: -1})
	if story = latest["inspection"].(api.Inspection).Message; len(story.Events) != 37 || story.Node != "" {
		t.Errorf("the whole story is that of %q, with %d events", story.Node, len(story.Events))
	}
}

// What decides is the step at which the odds jump, or the beginning.
func TestOdds(t *testing.T) {
	for link, decided := range map[string]int64{lossy: 6_000_000, "gossip/rumor?k=1&memory=blind&stop=coin": 0,
		"gossip/membership?do=2s+send+member/4+overload;20s+send+member/4+relieve": 2_000_000} { // an order, and no fault
		if testing.Short() && decided > 0 {
			continue // these take seconds
		}
		s, latest := visit(t, link)
		s.Command(api.Command{Verb: api.AskOdds, Play: true})
		rest(s)
		odds := latest["odds"].(api.Odds)
		for _, c := range odds.Chances {
			if c.Runs < 5 || (c.At >= decided) != (c.Failed == c.Runs) || c.At < decided && c.Failed > 0 {
				t.Errorf("%s: from %d µs on %s fails in %d of %d runs", odds.Check, c.At, link, c.Failed, c.Runs)
			}
		}
	}
	s, latest := visit(t, "rpc/call")
	s.Command(api.Command{Verb: api.AskOdds, Play: true})
	if problem, _ := latest["problem"].(api.Problem); !strings.Contains(problem.Text.En, "no check that has failed") {
		t.Errorf("where nothing failed, the page hears %q", problem.Text.En)
	}
}

// Of two checks that have failed, the odds are those of the one that is asked about.
func TestOddsOfANamedCheck(t *testing.T) {
	s, latest := visit(t, "own/broadcast?nodes=2&ops=1&budget=1&max-latency=1ms&program=answer")
	for name, want := range map[string]string{"": "budget", "max-latency": "max-latency"} {
		s.Command(api.Command{Verb: api.AskOdds, Play: true, Do: name})
		rest(s)
		if got := latest["odds"].(api.Odds).Check; got != want {
			t.Errorf("asked about %q, the odds are those of %q", name, got)
		}
	}
}

// A run that was found breaks the check, and needs every fault that it has.
func TestHunt(t *testing.T) {
	s, latest := visit(t, "queue/ptp?records=8")
	s.Command(api.Command{Verb: api.AskHunt, Do: "once"})
	rest(s)
	hunt := latest["hunt"].(api.Hunt)
	if !hunt.Over || hunt.Link == "" {
		t.Fatalf("found: %+v", hunt)
	}
	link, err := api.ReadLink(hunt.Link)
	if err != nil {
		t.Fatal(err)
	}
	fails := func(run api.Run) bool {
		_, latest := visit(t, run.Link())
		return latest["status"].(api.Status).Checks[0].State == "failed"
	}
	if !fails(link.Run) {
		t.Errorf("%s does not break it", hunt.Link)
	}
	s.OpenLink(hunt.Link)
	rest(s)
	if there := latest["status"].(api.Status); there.Now != link.At || there.Checks[0].State != "failed" {
		t.Errorf("%s leads to %d µs, where the check is %s", hunt.Link, there.Now, there.Checks[0].State)
	}
	mended := 0
	for i, a := range link.Run.Script {
		verb, nodes, _ := strings.Cut(a.Do, " ")
		if verb == "heal" || verb == "restart" {
			mended++
			continue
		}
		less := link.Run
		less.Script = nil
		for j, other := range link.Run.Script {
			if j != i && !(j > i && strings.HasSuffix(other.Do, " "+nodes)) { // what mends it goes with it
				less.Script = append(less.Script, other)
			}
		}
		if fails(less) {
			t.Errorf("%s does without %q", hunt.Link, a.Do)
		}
	}
	if mended*2 != len(link.Run.Script) {
		t.Errorf("%s leaves a fault as it is: then nobody could do better", hunt.Link)
	}
}

// A search keeps what the run was set up with: the code that a student has written. Here
// it tells everybody what is new, once: enough, until a node is alone.
func TestHuntKeepsTheCode(t *testing.T) {
	s, latest := visit(t, "own/broadcast?ops=5")
	s.Command(api.Command{Verb: api.Seek})
	rest(s)
	s.Command(api.Command{Verb: api.Import, File: &api.File{Bytes: []byte(`
		state.messages = []; let others = []
		on("topology", () => { others = nodes.filter((n) => n !== me); return { type: "topology_ok" } })
		on("broadcast", ({ message }) => { if (!state.messages.includes(message)) { state.messages.push(message); for (const n of others) send(n, { type: "broadcast", message }) } return { type: "broadcast_ok" } })
		on("read", () => ({ type: "read_ok", messages: state.messages }))`)}})
	s.Command(api.Command{Verb: api.Play})
	rest(s)
	s.Command(api.Command{Verb: api.AskHunt, Do: "all"})
	rest(s)
	hunt := latest["hunt"].(api.Hunt)
	link, err := api.ReadLink(hunt.Link)
	if err != nil || len(link.Run.Script) < 2 || !strings.HasPrefix(link.Run.Script[0].Do, "send n program ") {
		t.Fatalf("found %+v: %+v, %v", hunt, link.Run.Script, err)
	}
	for _, a := range link.Run.Script[1:] {
		if strings.HasPrefix(a.Do, "crash") || strings.Contains(a.Do, "c/") {
			t.Errorf("a broadcast need not survive %q", a.Do)
		}
	}
	// The check fails at the end. The run opens where the cut swallows a message that it names.
	if first := hunt.Why.Clauses[0]; link.At != first.At || link.At >= hunt.Why.At || !strings.Contains(first.Text.En, "does not reach") {
		t.Errorf("%s opens at %d µs, and fails because of %+v", hunt.Link, link.At, hunt.Why)
	}
	// A right answer would have lived with what was found.
	right := link.Run
	right.Script = right.Script[1:]
	right.Params = append(right.Params, api.Setting{Name: "program", Value: "answer"})
	_, latest = visit(t, right.Link())
	if c := latest["status"].(api.Status).Checks[0]; c.State != "held" {
		t.Errorf("%s: even the answer fails: %s", right.Link(), c.Detail.En)
	}
}

// What the visitor asks for is found out while the run plays, too.
func TestHuntWhilePlaying(t *testing.T) {
	s, latest := visit(t, "rpc/call?calls=3")
	s.Command(api.Command{Verb: api.Speed, Speed: 0.001})
	s.Command(api.Command{Verb: api.Play})
	s.Command(api.Command{Verb: api.AskHunt, Do: "returns"})
	for range 100_000 {
		s.Slice()
		if hunt, _ := latest["hunt"].(api.Hunt); hunt.Over {
			if status := latest["status"].(api.Status); !status.Playing {
				t.Error("the search has stopped the run")
			}
			return
		}
	}
	t.Errorf("the search does not get on: %+v", latest["hunt"])
}

// The story of a message that some nodes lack has the copy that a cut kept from them.
func TestStoryOfAMessageThatWasCutOff(t *testing.T) {
	s, latest := visit(t, "own/broadcast?seed=1&v=1&do=1s+cut+n/0-1+n/2-4;3s+heal")
	s.Command(api.Command{Verb: api.Trace, Message: 6})
	events := latest["inspection"].(api.Inspection).Message.Events
	want := "n/1 drop does not get #6 from n/2: the network is cut between them"
	if !slices.ContainsFunc(events, func(e api.EventReport) bool { return e.Node+" "+e.Kind+" "+e.Text.En == want }) {
		t.Errorf("%q is not told, but %+v", want, events)
	}
}

// A message that is given back again and again has a longer story than is told.
func TestStorySaysThatThereIsMore(t *testing.T) {
	s, latest := visit(t, "queue/rabbitmq?exchange=default&messages=2&bad=2&refusal=requeue&work=10ms&delay=1ms&seed=1&do=")
	for number, want := range map[int]bool{0: false, 1: true} {
		s.Command(api.Command{Verb: api.Trace, Message: number})
		story := latest["inspection"].(api.Inspection).Message
		if story.More != want || want && len(story.Events) != 200 {
			t.Errorf("#%d has %d events, and more: %v; expected %v", number, len(story.Events), story.More, want)
		}
	}
}
