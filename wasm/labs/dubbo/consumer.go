package dubbo

import (
	"errors"
	"slices"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/cluster"
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// consumer is a service consumer: it has a connection to each provider that the
// registry lists, and a cluster.Cluster that says which to ask.
type consumer struct {
	sim.Idle
	w        *world
	member   int
	registry *registry.Client
	cluster  *cluster.Cluster
	links    []*link // by provider; nil: none
	open     []openCall
	pending  int  // orders whose result the program lacks: one may have several open calls, also after that
	knew     bool // it has known a provider
	last     []int
	timer    driver.Timer
}

// link is the connection to a provider.
type link struct {
	driver.Conn
	speaker speaker
	ready   bool
	calls   int
	failed  bool // the last call did
	kind    uint8
}

// openCall is a call that waits for its answer.
type openCall struct {
	provider int
	id       uint64 // the connection's
	order    int
	attempt  int
	sent     sim.Time
}

// awaits says whether the program waits for a call. It does not for the slower call of forking, or
// for a retry of failback.
func (c *consumer) awaits(o openCall) bool { return c.w.book.All[o.order].Fate == orders.Open }

// Timers of a consumer.
const (
	timerOrder = driver.TimersOwn + iota
	timerFollow
	timerDial
)

const (
	redialAfter  = sim.Second
	shownResults = 10
	orderPlace   = "order"
)

func (c *consumer) Start(h *sim.Host) {
	w := c.w
	w.book.Abandon(h.Now(), c.member)
	config := w.plan.cluster
	config.Seed = h.Rand()
	if w.plan.gray && c.member == 0 {
		config.Rules = []cluster.Rule{{Method: "place", Tag: "gray"}}
	}
	c.cluster = cluster.New(config)
	c.links = make([]*link, w.plan.providers)
	c.registry = registry.NewClient(registry.ClientConfig{Watch: w.plan.watch, RefreshMicros: int64(w.plan.refresh),
		RetryMicros: int64(w.plan.heartbeat()), BelieveYoung: true})
	// The providers come first, and no order before there are connections.
	begins := w.plan.round() + 100*sim.Millisecond
	h.After(begins, timerFollow)
	h.After(3*begins+sim.Time(c.member)*w.plan.think/sim.Time(w.plan.consumers), timerOrder)
}

func (c *consumer) Datagram(h *sim.Host, _ sim.NodeID, _, _ uint16, payload []byte) {
	_ = c.registry.Receive(int64(h.Now()), payload) // what cannot be read is dropped
	c.settle(h)
}

func (c *consumer) Opened(h *sim.Host, s *sim.Stream) {
	l := s.User.(*link)
	l.ready = true
	c.cluster.Connected(providerName(c.providerOf(s)), true)
	c.settle(h)
}

func (c *consumer) providerOf(s *sim.Stream) int { return int(s.Peer()) - int(c.w.provider(0)) }

func (c *consumer) Data(h *sim.Host, s *sim.Stream) {
	s.User.(*link).Read(h)
	c.settle(h)
}

func (c *consumer) Writable(h *sim.Host, s *sim.Stream) { s.User.(*link).Flush(h) }

func (c *consumer) Closed(h *sim.Host, s *sim.Stream) {
	l, provider := s.User.(*link), c.providerOf(s)
	l.Machine.Closed(int64(h.Now()))
	c.answers(h, provider, l)
	if c.links[provider] == l {
		c.links[provider] = nil
		c.cluster.Connected(providerName(provider), false)
		h.After(redialAfter, timerDial)
	}
	c.settle(h)
}

func (c *consumer) Wake(h *sim.Host, t sim.Timer) {
	now := int64(h.Now())
	switch t {
	case driver.TimerMachine:
		c.timer.Fired(h)
		c.registry.Tick(now)
		c.cluster.Tick(now)
		for _, l := range c.links {
			if l != nil {
				l.Machine.Tick(now)
			}
		}
	case timerOrder:
		if c.w.hasMore(c.member) {
			c.place(h)
			h.After(c.w.plan.think, timerOrder)
		}
	case timerFollow:
		if err := c.registry.Follow(now, serviceName); err != nil {
			panic("dubbo: " + err.Error())
		}
	case timerDial:
		c.connect(h)
	}
	c.settle(h)
}

// place has the next order of the program placed.
func (c *consumer) place(h *sim.Host) {
	w := c.w
	w.made[c.member]++
	c.pending++
	n := w.book.Begin(h.Now(), c.member)
	h.Note(noteOrders, int64(n))
	if c.knew && len(c.cluster.Providers()) == 0 {
		w.tally.nobody = append(w.tally.nobody, n)
		h.Note(noteNobody, int64(n))
	}
	c.cluster.Invoke(int64(h.Now()), uint64(n), "place", customer(n))
}

// settle does what the machines want done, until they want nothing more.
func (c *consumer) settle(h *sim.Host) {
	c.learn(h)
	for more := true; more; {
		more = false
		for i, l := range c.links {
			if l != nil {
				c.answers(h, i, l)
			}
		}
		for e, ok := c.cluster.Poll(); ok; e, ok = c.cluster.Poll() {
			more = true
			if e.Kind == cluster.Try {
				c.try(h, e)
			} else {
				c.done(h, e)
			}
		}
	}
	for b := c.registry.Output(); b != nil; b = c.registry.Output() {
		c.w.ask(h, b)
	}
	c.timer.Set(h, c.registry.Deadline())
	c.timer.Set(h, c.cluster.Deadline())
	for _, l := range c.links {
		if l != nil {
			l.Flush(h)
			c.timer.Set(h, l.Machine.Deadline())
		}
	}
}

// learn takes the registry's list.
func (c *consumer) learn(h *sim.Host) {
	changed := false
	for _, ok := c.registry.Poll(); ok; _, ok = c.registry.Poll() {
		changed = true
	}
	if !changed {
		return
	}
	view, _ := c.registry.View(int64(h.Now()), serviceName)
	list := make([]cluster.Provider, 0, len(view.Instances))
	for _, i := range view.Instances {
		p := cluster.Provider{ID: i.ID, Weight: i.Weight}
		if i.ID == providerName(0) {
			p.Tag = "gray"
		}
		list = append(list, p)
	}
	before := len(c.cluster.Providers())
	c.cluster.Notify(list)
	if c.w.plan.cluster.KeepWhenEmpty {
		c.w.lists = append(c.w.lists, listing{h.Self(), h.Ctx().Cause(), len(list) == 0})
	}
	if after := len(c.cluster.Providers()); after != before {
		h.Note(noteKnows, int64(after))
	}
	c.knew = c.knew || len(list) > 0
	c.disconnect()
	c.connect(h)
}

// disconnect closes the connections to providers that are listed no more, but for
// those on which an answer is still to come.
func (c *consumer) disconnect() {
	for i, l := range c.links {
		isIt := func(p cluster.Provider) bool { return p.ID == providerName(i) }
		waits := func(o openCall) bool { return o.provider == i }
		if l != nil && !slices.ContainsFunc(c.cluster.Providers(), isIt) && !slices.ContainsFunc(c.open, waits) {
			l.Close()
			c.links[i] = nil
		}
	}
}

// connect dials the providers that are listed and have no connection.
func (c *consumer) connect(h *sim.Host) {
	for _, p := range c.cluster.Providers() {
		i := c.w.member(p.ID)
		if i < 0 || c.links[i] != nil {
			continue
		}
		l := &link{speaker: c.w.plan.client(), kind: kindHeartbeat}
		l.Conn = driver.Conn{Machine: l.speaker, Stream: h.Dial(c.w.provider(i), c.w.plan.port()), Marks: driver.MarkFunc(l.mark)}
		l.Stream.User = l
		c.links[i] = l
		c.cluster.Connected(p.ID, false)
	}
}

func (l *link) mark(b []byte) (uint8, int) { return l.kind, len(b) }

var errNotConnected = errors.New("not connected")

// try calls a provider.
func (c *consumer) try(h *sim.Host, e cluster.Event) {
	w, n, i := c.w, int(e.Call), c.w.member(e.Provider)
	retries := e.Attempt > 0 && w.plan.cluster.Strategy != cluster.Forking && w.plan.cluster.Strategy != cluster.Broadcast
	if retries {
		note, why := noteElsewhere, (*failure)(nil)
		if errors.As(e.Err, &why) && why.status == dubbo.ThreadPoolExhausted {
			note = noteRefused
		}
		h.Note(note, packNote(n, i, e.Attempt))
	}
	l := c.links[i]
	if l == nil || !l.ready {
		w.misses = append(w.misses, miss{openCall{provider: i, order: n, attempt: e.Attempt}, h.Ctx().Cause(), dubbo.OK})
		c.cluster.Outcome(int64(h.Now()), e.Call, e.Attempt, errNotConnected)
		return
	}
	if since := w.left[i]; since >= 0 && h.Now()-since > w.plan.grace() {
		w.tally.stray++
		if late := h.Now() - since; late > w.tally.strayFor {
			w.tally.strayFor, w.tally.strayWho = late, n
		}
		h.Note(noteStray, packNote(n, i, 0))
	}
	l.kind = kindRequest
	id, err := l.speaker.Call(int64(h.Now()), invocation(n), dubbo.Options{TimeoutMicros: int64(w.plan.timeout)})
	if err != nil {
		c.cluster.Outcome(int64(h.Now()), e.Call, e.Attempt, err)
		return
	}
	l.calls++
	w.book.Send(n)
	if retries {
		w.tally.elsewhere++
	}
	c.open = append(c.open, openCall{provider: i, id: id, order: n, attempt: e.Attempt, sent: h.Now()})
	l.Flush(h)
	l.kind = kindHeartbeat
}

// answers takes what came of the calls to a provider.
func (c *consumer) answers(h *sim.Host, provider int, l *link) {
	for e, ok := l.speaker.Poll(); ok; e, ok = l.speaker.Poll() {
		if e.Kind == dubbo.Ended {
			l.Close()
			continue
		}
		i := slices.IndexFunc(c.open, func(o openCall) bool { return o.provider == provider && o.id == e.ID })
		if e.Kind != dubbo.Returned || i < 0 {
			continue
		}
		o := c.open[i]
		copy(c.open[1:], c.open[:i]) // the older calls are moved: they are usually fewer
		c.open = c.open[1:]
		var err error
		if l.failed = e.Status != dubbo.OK; l.failed {
			err = &failure{e.Status}
			c.w.misses = append(c.w.misses, miss{o, h.Ctx().Cause(), e.Status})
			if e.Status == dubbo.ClientTimeout {
				c.w.tally.timeouts++
			}
		}
		c.cluster.Outcome(int64(h.Now()), uint64(o.order), o.attempt, err)
	}
}

// failure is why a call has no answer.
type failure struct{ status dubbo.Status }

func (f *failure) Error() string { return f.status.String() }

// done tells the program how its order ended.
func (c *consumer) done(h *sim.Host, e cluster.Event) {
	w, n := c.w, int(e.Call)
	fate, note := orders.Placed, noteReceipt
	switch {
	case e.Ignored:
		w.tally.ignored++
		note, w.book.All[n].Ignored = noteIgnored, true
	case e.Err != nil:
		fate, note = orders.Failed, noteFailed
	}
	w.book.End(h.Now(), n, fate)
	h.Note(note, int64(n))
	c.pending--
	c.last = orders.Latest(c.last, n, shownResults)
}

// Accepts and Order take "order".
func (c *consumer) Accepts(args []string) error {
	if len(args) != 1 || args[0] != orderPlace {
		return lab.Say("a consumer takes the order %q", "服务消费者只接受命令“%s”（再下一份订单）", orderPlace)
	}
	return nil
}

func (c *consumer) Order(h *sim.Host, _ []string) {
	c.w.extra[c.member]++
	c.place(h)
	c.settle(h)
}
