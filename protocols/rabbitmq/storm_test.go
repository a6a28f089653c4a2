package rabbitmq

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
	"grapevine/protocols/prototest"
)

var (
	storms     = flag.Int("storms", 80, "how many seeds TestStorm plays")
	stormNodes = flag.Int("nodes", 3, "how many nodes it has, 3 or more")
	hasty      = flag.Bool("hasty", false, "as in older links: no WaitForDisk, and HandOverSafely only with Guests")
)

// TestStorm: nodes with any settings crash, stop and lose one another, while clients
// declare, publish and consume. Most steps are a delay or two apart, so that they fall into
// what the last fault has set off. It asks only for what RabbitMQ promises. One seed with -v
// tells its story.
func TestStorm(t *testing.T) { prototest.PlayRandom(t, *storms, stormSteps, newStorm) }

// Storms that once failed. Other timings in the cluster make other stories of them.
func TestFormerStorms(t *testing.T) {
	for _, c := range []struct {
		seed uint64
		name string
	}{
		{4, "a quorum queue is declared a second time"},
		{74, "a node hears late that another was gone"},
		{770, "a briefing comes after a lower node has joined"},
		{1347, "a message waits for a change, and is overtaken by its second copy"},
		{1516, "a leader hears of a publisher's node only by a briefing"},
		{1556, "much has waited for a former life"},
		{2746, "a mirror follows a quorum queue"},
		{3512, "a briefing comes after the supposed senior has joined its teacher"},
		{3820, "a senior node pauses before all have heard of a promotion"},
		{4188, "a node that is leaving briefs a former life"},
		{4224, "a briefing comes two seniors late"},
		{5783, "a node is back before its end is proposed again"},
		{7392, "a link leads to a life that crashed in silence"},
		{7928, "a former senior's changes come after a briefing"},
		{10488, "two senior nodes are shut down in a row"},
		{11333, "both sides of a partition make a quorum queue of one name"},
	} {
		t.Run(c.name, func(t *testing.T) { playStorm(t, newStorm, 5, c.seed) })
	}
	t.Run("only a briefing tells a mirror that it is the master", func(t *testing.T) { playStorm(t, newStorm, 3, 3945) })
}

// playStorm plays a seed that tells its story only if declares and joins do not wait for the disk.
func playStorm(t *testing.T, storm prototest.Game, nodes int, seed uint64) {
	defer func(was bool) { *hasty = was }(*hasty)
	*hasty = true
	playSeed(t, storm, nodes, seed)
}

func playSeed(t *testing.T, storm prototest.Game, nodes int, seed uint64) {
	defer func(was int) { *stormNodes = was }(*stormNodes)
	*stormNodes = nodes
	step, finish := storm(t, prototest.NewRand(seed).Below)
	for range stormSteps {
		step()
	}
	finish()
}

const stormSteps = 120

type storm struct {
	t         testing.TB
	w         *world
	draw      func(int) int
	cuts      bool // nodes may lose one another
	rate      int  // one step in so many is a fault
	users     []*user
	names     []string // of queues; their first letter is their kind: classic, quorum, transient
	count     int
	stirred   bool // a node has found something out
	forgetful bool // disks may be far behind their nodes: doc.go says what that can cost

	declared  map[string]bool
	confirmed map[string]string // a message's queue
	consumed  map[string]bool
	unmarked  map[string]bool // messages of quorum queues that have come without "redelivered"
	forfeit   map[string]bool // queues in which a mirror that lacked messages was promoted
}

// user is a client who waits for each answer.
type user struct {
	*client
	asked    amqp.Method
	sent     [][2]string       // queue and body; empty when it has heard of it
	consumes map[string]string // queues, by tag
	unacked  []uint64
	closed   bool
}

func newStorm(t testing.TB, draw func(int) int) (step, finish func()) {
	s := beginStorm(t, draw)
	return s.step, s.finish
}

func beginStorm(t testing.TB, draw func(int) int) *storm {
	s := &storm{t: t, draw: draw, cuts: draw(2) == 0, rate: 6 + draw(20), names: []string{"c", "q"},
		declared: map[string]bool{}, confirmed: map[string]string{}, consumed: map[string]bool{}, unmarked: map[string]bool{}, forfeit: map[string]bool{}}
	config := Config{TickMicros: 2_000_000, Guests: draw(2) == 0, Partitions: Partitions(draw(3)),
		Policy: Policy{Mirrors: []int{-1, -1, 1, 0}[draw(4)], MinMasters: draw(2) == 0, SyncAutomatically: draw(2) == 0, PromoteOnlySynced: draw(2) == 0}}
	s.w = newWorld(t, config, *stormNodes)
	s.w.waitForDisks(!*hasty)
	s.w.handOverSafely(!*hasty || config.Guests)
	s.w.draw, s.w.watch = draw, s.watch
	for _, pair := range [][2]int{{0, 1}, {0, 2}, {1, 2}} {
		s.w.further[pair] = int64(draw(3)) * delayMicros
	}
	s.log("guests %v, partitions %d, %+v, further %v", config.Guests, config.Partitions, config.Policy, s.w.further)
	s.w.run(1_000_000)
	for _, name := range s.names {
		s.ask(s.connect(draw(*stormNodes)), declaration(name))
		s.wait(200_000)
	}
	return s
}

func declaration(name string) *amqp.QueueDeclare {
	m := &amqp.QueueDeclare{Queue: name, Durable: name[0] != 't'}
	if name[0] == 'q' {
		m.Declared = amqp.Table{{Name: "x-queue-type", Value: "quorum"}}
	}
	return m
}

func (s *storm) log(format string, args ...any) {
	if testing.Verbose() {
		s.t.Logf("%9d %s", s.w.agenda.Now, fmt.Sprintf(format, args...))
	}
}

func (s *storm) watch(node int, e Event) {
	if e.Kind == Promoted && e.Again {
		s.forfeit[e.Queue] = true
	}
	if e.Kind >= Running {
		what := strings.Fields("running stopped paused restart up down partitioned promoted synchronised emptied")[e.Kind-Running]
		s.log("  at %d: %s %d %s", node, what, e.Node, e.Queue)
		s.stirred = true
	}
}

func (s *storm) step() {
	w := s.w
	if s.draw(s.rate) == 0 {
		s.fault()
	} else if s.draw(s.rate) == 0 {
		s.mend()
	} else {
		s.act()
	}
	switch s.draw(12) {
	case 0:
		s.wait(int64(s.draw(1_000_000)))
	case 1: // until a node finds something out
		s.stirred = false
		for until := w.agenda.Now + w.config.TickMicros; !s.stirred && w.agenda.Now < until; {
			w.run(w.delay)
		}
		s.wait(0)
	default:
		s.wait(int64(s.draw(3 * delayMicros)))
	}
}

func (s *storm) fault() {
	w, i := s.w, s.draw(*stormNodes)
	j, k := (i+1)%*stormNodes, (i+2)%*stormNodes
	switch what := s.draw(8); {
	case what < 3 && s.cuts:
		s.log("cut %d from %d, and from %d: %v", i, j, k, what > 0)
		if w.cut(i, j, true); what > 0 {
			w.cut(i, k, true)
		}
	case w.nodes[i].broker == nil:
	case what == 3:
		s.log("stop %d", i)
		w.nodes[i].broker.Shutdown(w.agenda.Now)
		w.drain(w.nodes[i])
		s.wait(int64(s.draw(20 * delayMicros)))
		w.crash(i)
	case what == 4: // its last words reach only one of the others
		s.log("crash %d, unheard by %d", i, j)
		was := w.cuts[[2]int{i, j}]
		w.cuts[[2]int{i, j}] = true
		s.act()
		s.wait(int64(s.draw(6 * delayMicros)))
		w.crash(i)
		w.cuts[[2]int{i, j}] = was
		for _, p := range w.nodes[i].pipes {
			p.waiting = nil
		}
	default:
		s.log("crash %d", i)
		w.crash(i)
	}
}

func (s *storm) mend() {
	if s.cuts && s.draw(2) == 0 {
		s.log("heal")
		s.w.heal()
		return
	}
	first := s.draw(*stormNodes)
	for i := range *stormNodes {
		if node := (first + i) % *stormNodes; s.w.nodes[node].broker == nil {
			s.log("start %d", node)
			s.w.start(node)
			return
		}
	}
}

// connect returns nil if the node serves nobody.
func (s *storm) connect(node int) *user {
	if b := s.w.nodes[node].broker; b == nil || !b.Serves() {
		return nil
	}
	u := &user{client: s.w.client(node), consumes: map[string]string{}}
	u.life.conns[u.conn].canCancel = true
	u.say(1, &amqp.ConfirmSelect{NoWait: true})
	s.users = append(s.users, u)
	return u
}

func (s *storm) ask(u *user, m amqp.Method) {
	s.log("%d/%d asks %v %+v", u.node.number, u.conn&0xFFFF, m.ID(), m)
	u.asked = m
	u.say(1, m)
}

// act has a client do something.
func (s *storm) act() {
	node := s.draw(*stormNodes)
	i := slices.IndexFunc(s.users, func(u *user) bool { return u.node.number == node && u.asked == nil })
	var u *user
	if i >= 0 && s.draw(8) > 0 {
		u = s.users[i]
	} else if u = s.connect(node); u == nil {
		return
	}
	s.count++
	name, number := s.names[s.draw(len(s.names))], fmt.Sprint(s.count)
	if s.draw(2) == 0 {
		name = s.names[s.draw(2)]
	}
	switch what := s.draw(20); {
	case what < 7 && len(u.consumes) > 0 && !s.w.config.Guests: // the labs' own consumers ask nothing more
	case what < 1:
		s.names = append(s.names, string("cqt"[s.draw(3)])+number)
		s.ask(u, declaration(s.names[len(s.names)-1]))
	case !s.declared[name] && len(u.consumes) > 0:
	case what < 3 || !s.declared[name]:
		s.ask(u, declaration(name))
	case what < 4:
		s.ask(u, &amqp.BasicConsume{Queue: name, ConsumerTag: number})
	case what < 6 && len(u.consumes) > 0:
		s.ask(u, &amqp.BasicCancel{ConsumerTag: sorted(u.consumes)[0]})
	case what < 7:
		s.ask(u, &amqp.BasicGet{Queue: name})
	case what < 8:
		s.log("%d/%d leaves", node, u.conn&0xFFFF)
		u.closed = true
		u.say(0, &amqp.ConnectionClose{})
	case what < 10:
		u.acknowledge()
	default:
		s.publish(u, name, number)
	}
}

func (s *storm) publish(u *user, queue, body string) {
	s.log("%d/%d publishes %s to %s", u.node.number, u.conn&0xFFFF, body, queue)
	u.sent = append(u.sent, [2]string{queue, body})
	p := amqp.Properties{DeliveryMode: amqp.Persistent}
	u.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{RoutingKey: queue, Mandatory: true}, &amqp.Message{Properties: p.Encode(), Body: []byte(body)}, 0))
}

func (u *user) acknowledge() {
	for _, tag := range u.unacked {
		u.say(1, &amqp.BasicAck{DeliveryTag: tag})
	}
	u.unacked = nil
}

// wait lets time pass, and all clients hear what has come.
func (s *storm) wait(micros int64) {
	s.w.run(micros)
	for _, u := range s.users {
		for _, m := range u.hear() {
			s.hear(u, m)
		}
	}
	s.users = slices.DeleteFunc(s.users, func(u *user) bool { return u.closed || !u.alive() })
}

func (s *storm) hear(u *user, heard said) {
	s.log("%d/%d hears %v %+v", u.node.number, u.conn&0xFFFF, heard.ID(), heard.Method)
	settle := func(tag uint64, multiple, taken bool) {
		for i, m := range u.sent {
			if n := uint64(i + 1); m[0] != "" && (n == tag || multiple && n < tag) {
				if u.sent[i] = [2]string{}; taken {
					s.confirmed[m[1]] = m[0]
				}
			}
		}
	}
	if heard.message != nil { // delivered, or returned
		s.consumed[string(heard.message.Body)] = true
	}
	switch m := heard.Method.(type) {
	case *amqp.BasicAck:
		settle(m.DeliveryTag, m.Multiple, true)
	case *amqp.BasicNack:
		settle(m.DeliveryTag, m.Multiple, false)
	case *amqp.BasicDeliver:
		u.unacked = append(u.unacked, m.DeliveryTag)
		s.checkMark(m.RoutingKey, string(heard.message.Body), m.Redelivered)
	case *amqp.BasicCancel:
		delete(u.consumes, m.ConsumerTag)
	case *amqp.BasicGetOk:
		u.unacked, u.asked = append(u.unacked, m.DeliveryTag), nil
		s.checkMark(m.RoutingKey, string(heard.message.Body), m.Redelivered)
	case *amqp.BasicGetEmpty:
		u.asked = nil
	case *amqp.QueueDeclareOk:
		s.declared[m.Queue], u.asked = true, nil
	case *amqp.BasicConsumeOk:
		u.consumes[m.ConsumerTag], u.asked = u.asked.(*amqp.BasicConsume).Queue, nil
	case *amqp.BasicCancelOk:
		delete(u.consumes, m.ConsumerTag)
		u.asked = nil
	case *amqp.ChannelClose:
		if d, ok := u.asked.(*amqp.QueueDeclare); m.ReplyCode != amqp.NotFound || ok && !d.Durable && s.w.config.Policy.Mirrors == 0 {
			s.t.Errorf("refused: %+v is answered by %s", u.asked, m.ReplyText)
		}
		u.closed = true
		u.say(0, &amqp.ConnectionClose{})
	}
}

// checkMark: a quorum queue's message comes only once without "redelivered".
func (s *storm) checkMark(queue, body string, again bool) {
	if queue[0] != 'q' || again {
		return
	}
	if s.unmarked[body] {
		s.t.Errorf("unmarked: message %s of queue %s has come before", body, queue)
	}
	s.unmarked[body] = true
}

// divided says whether two sides may have gone on, of which one has then lost what it had.
func (s *storm) divided() bool { return s.cuts && s.w.config.Partitions != PauseMinority }

// calm ends all faults. Nodes that ignore a partition are restarted, as their operator has to.
func (s *storm) calm() {
	w := s.w
	s.log("calm")
	w.heal()
	for i := range w.nodes {
		w.start(i)
	}
	s.wait(8_000_000)
	for i := 1; i < *stormNodes && s.cuts && w.config.Partitions == Ignore; i++ {
		if b := w.nodes[i].broker; !b.running.has(0) || !w.nodes[0].broker.running.has(i) {
			s.log("operator ends %d", i)
			w.end(i, true)
		}
	}
	s.wait(3_000_000)
	for i := range w.nodes {
		w.start(i)
	}
	s.wait(8_000_000)
}

func (s *storm) finish() {
	s.calm()
	for _, check := range []func(){s.checkAgreed, s.checkAnswered, s.checkCopies, s.checkKept} {
		if !s.t.Failed() {
			check()
		}
	}
}

// checkAgreed: all nodes run together, and know the same of each queue.
func (s *storm) checkAgreed() {
	var first string
	for i, n := range s.w.nodes {
		if n.broker == nil || !n.broker.Serves() || n.broker.running.size() != *stormNodes {
			s.t.Errorf("apart: node %d does not run with the others", i)
			return
		}
		var all string
		for _, q := range n.broker.Queues("/") {
			all += fmt.Sprintln(q.Name, q.Leader, q.Mirrors, q.Synced)
		}
		if i == 0 {
			first = all
		} else if all != first {
			s.t.Errorf("disagree: node 0 knows\n%sand node %d\n%s", first, i, all)
		}
	}
}

// checkAnswered: no client waits, and queues have the consumers that clients think they have.
func (s *storm) checkAnswered() {
	consumers := map[string]int{}
	for _, u := range s.users {
		if u.asked != nil {
			s.t.Errorf("unanswered: %v %+v at node %d", u.asked.ID(), u.asked, u.node.number)
		}
		if i := slices.IndexFunc(u.sent, func(m [2]string) bool { return m[0] != "" }); i >= 0 {
			s.t.Errorf("unconfirmed: %v at node %d", u.sent[i], u.node.number)
		}
		for _, name := range u.consumes {
			consumers[name]++
		}
		u.acknowledge()
	}
	s.wait(100_000)
	for i, n := range s.w.nodes {
		for _, q := range n.broker.Queues("/") {
			switch {
			case len(n.broker.Outbox("/", q.Name)) > 0:
				s.t.Errorf("unsent: node %d keeps messages for %+v", i, q)
			case q.Leader != i || s.t.Failed():
			case !q.Serves:
				s.t.Errorf("unserved: %+v", q)
			case q.Consumers != consumers[q.Name] || q.Unacked > 0 || q.Consumers > 0 && q.Ready > 0:
				s.t.Errorf("consumers: %+v, expected %d, who have acknowledged all", q, consumers[q.Name])
			}
		}
	}
}

// checkCopies: a mirror has the master's newest messages, and is synchronised if those are all.
func (s *storm) checkCopies() {
	bodies := func(node int, name string) (all []string) {
		for _, m := range s.w.nodes[node].broker.Queue("/", name) {
			all = append(all, string(m.Body))
		}
		return all
	}
	for _, q := range s.w.nodes[0].broker.Queues("/") {
		all := bodies(q.Leader, q.Name)
		for _, node := range q.Mirrors {
			has, whole := bodies(node, q.Name), q.Kind == "quorum" || slices.Contains(q.Synced, node)
			if len(has) > len(all) || !slices.Equal(has, all[len(all)-len(has):]) || whole != (len(has) == len(all)) || !whole && s.w.config.Policy.SyncAutomatically {
				s.t.Errorf("copies: %+v has %v, and node %d has %v", q, all, node, has)
			}
		}
	}
}

// checkKept: each node serves each durable queue, and these have what was confirmed, once.
func (s *storm) checkKept() {
	for _, name := range s.names {
		// What is declared during a partition may go with its side.
		forgetful := s.divided() || s.forgetful
		unsure := (s.divided() || s.forgetful && *hasty) && len(name) > 1
		if name[0] == 't' || !s.declared[name] || unsure && s.w.nodes[0].broker.vhosts["/"].queues[name] == nil {
			continue
		}
		for node := range *stormNodes {
			if answer := s.w.client(node).ask(&amqp.QueueDeclare{Queue: name, Passive: true}); answer == nil || answer.ID() != (&amqp.QueueDeclareOk{}).ID() {
				s.t.Errorf("gone: node %d says %+v of queue %s", node, answer, name)
				return
			}
		}
		if unsure || name[0] == 'c' && (forgetful || s.forfeit[name]) {
			continue
		}
		has := map[string]bool{}
		for _, m := range s.w.nodes[s.w.nodes[0].broker.vhosts["/"].queues[name].leader].broker.Queue("/", name) {
			if s.consumed[string(m.Body)] = true; has[string(m.Body)] {
				s.t.Errorf("twice: message %s is in queue %s", m.Body, name)
			}
			has[string(m.Body)] = true
		}
		for _, body := range sorted(s.confirmed) {
			if s.confirmed[body] == name && !s.consumed[body] {
				s.t.Errorf("lost: message %s of queue %s", body, name)
			}
		}
	}
}
