package cluster

import (
	"errors"
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/rpc/balance"
	"grapevine/protocols/splitmix"
)

// ErrNoProvider says that nobody is known who could be asked.
var ErrNoProvider = errors.New("dubbo: no provider available")

// Provider is one that offers the service.
type Provider struct {
	ID     string
	Weight uint32 // 0 counts as 1
	Tag    string // for rules
}

// Kind is the kind of an Event.
type Kind uint8

// The kinds.
const (
	Try  Kind = iota // ask Provider, and tell Outcome
	Done             // the call is over for the program
)

// Event is what the Cluster wants done, or says.
type Event struct {
	Kind     Kind
	Call     uint64
	Attempt  int    // from 0
	Provider string // of a Try: its ID; of Done: whose answer or failure it was, "" for nobody's
	// Err is why the call has failed; in a Try, why the attempt before it has.
	// Ignored says that Failsafe or Failback hides a failure from the program.
	Err     error
	Ignored bool
}

// Cluster makes a consumer's calls of one service.
type Cluster struct {
	config    Config
	providers []Provider
	down      []string // providers without a connection
	ring      *balance.Ring
	calls     map[uint64][]*call // those that wait for an outcome, by id, which the caller may give again
	active    map[string]int     // tries under way, by provider
	failed    []*call            // those that Failback asks again, the next due first
	turn      uint64
	luck      uint64
	events    []Event
}

// call is one call of the program.
type call struct {
	id          uint64
	method, key string
	attempts    int
	tries       []try    // under way
	asked       []string // the providers that were tried
	left        []string // Broadcast: those to ask yet
	failure     error    // the latest
	culprit     string
	done        bool  // the program knows
	due         int64 // Failback: when it is asked again
}

type try struct {
	attempt  int
	provider string
}

// New makes a Cluster that knows no provider.
func New(config Config) *Cluster {
	return &Cluster{config: config.withDefaults(), luck: config.Seed}
}

// Notify takes the list of providers from the registry.
func (c *Cluster) Notify(list []Provider) {
	if len(list) == 0 && c.config.KeepWhenEmpty {
		return
	}
	c.providers, c.ring = slices.Clone(list), nil
}

// Providers returns those that are known.
func (c *Cluster) Providers() []Provider { return c.providers }

// Connected says whether there is a connection to a provider. One without is
// only asked when there is no other.
func (c *Cluster) Connected(provider string, yes bool) {
	i := slices.Index(c.down, provider)
	switch {
	case yes && i >= 0:
		c.down = slices.Delete(c.down, i, i+1)
	case !yes && i < 0:
		c.down = append(c.down, provider)
	}
}

// Invoke begins a call. id is the caller's own number for it; key is what
// ConsistentHash goes by, in Dubbo the first argument.
func (c *Cluster) Invoke(now int64, id uint64, method, key string) {
	if c.calls == nil {
		c.calls, c.active = map[uint64][]*call{}, map[string]int{}
	}
	one := &call{id: id, method: method, key: key}
	c.calls[id] = append(c.calls[id], one)
	able := c.able(method)
	switch {
	case len(able) == 0:
		one.failure, one.attempts = ErrNoProvider, 1
		c.fail(now, one)
	case c.config.Strategy == Broadcast:
		for _, p := range able[1:] {
			one.left = append(one.left, p.ID)
		}
		c.ask(one, able[0].ID)
	case c.config.Strategy == Forking:
		for range min(c.config.Forks, len(able)) {
			if provider := c.choose(one); !slices.Contains(one.asked, provider) { // it may be the only one connected
				c.ask(one, provider)
			}
		}
	default:
		c.ask(one, c.choose(one))
	}
	c.settle(id)
}

// able are the providers that rules leave for a method.
func (c *Cluster) able(method string) []Provider {
	for _, rule := range c.config.Rules {
		if rule.Method != method {
			continue
		}
		if with := slices.DeleteFunc(slices.Clone(c.providers), func(p Provider) bool { return p.Tag != rule.Tag }); len(with) > 0 {
			return with
		}
	}
	return c.providers
}

// choose picks a provider for a call: of those that are connected and were not
// asked, if there are any; else of those that are connected; else of all.
func (c *Cluster) choose(one *call) string {
	able := c.able(one.method)
	if len(able) == 0 {
		return ""
	}
	able = without(without(able, c.down), one.asked)
	list := make([]balance.Instance, len(able))
	for i, p := range able {
		list[i] = balance.Instance{ID: p.ID, Weight: p.Weight}
	}
	at := 0
	switch c.config.Balance {
	case Random:
		at = balance.Random(list, c.random())
	case RoundRobin:
		at = balance.RoundRobin(list, c.turn)
		c.turn++
	case LeastActive:
		active := make([]int, len(able))
		for i, p := range able {
			active[i] = c.Active(p.ID)
		}
		at = balance.LeastActive(list, active, c.random())
	case ConsistentHash:
		if len(list) == len(c.providers) {
			if c.ring == nil {
				c.ring = balance.NewRing(list, virtualNodes)
			}
			at = c.ring.Pick(one.key)
		} else {
			at = balance.NewRing(list, virtualNodes).Pick(one.key)
		}
	}
	return able[at].ID
}

// without returns a list without some providers, unless that leaves nobody.
func without(list []Provider, ids []string) []Provider {
	is := func(p Provider) bool { return slices.Contains(ids, p.ID) }
	if !slices.ContainsFunc(list, is) { // nearly always
		return list
	}
	if left := slices.DeleteFunc(slices.Clone(list), is); len(left) > 0 {
		return left
	}
	return list
}

// random is the next word of luck.
func (c *Cluster) random() uint64 { return splitmix.Next(&c.luck) }

// Active returns how many calls to a provider wait for their outcome.
func (c *Cluster) Active(provider string) int { return c.active[provider] }

func (c *Cluster) ask(one *call, provider string) {
	one.tries = append(one.tries, try{one.attempts, provider})
	c.active[provider]++
	one.asked = append(one.asked, provider)
	c.events = append(c.events, Event{Kind: Try, Call: one.id, Attempt: one.attempts, Provider: provider, Err: one.failure})
	one.attempts++
}

// Outcome says how a Try ended: with an answer if err is nil.
func (c *Cluster) Outcome(now int64, id uint64, attempt int, err error) {
	for _, one := range c.calls[id] {
		i := slices.IndexFunc(one.tries, func(t try) bool { return t.attempt == attempt })
		if i < 0 {
			continue
		}
		provider := one.tries[i].provider
		one.tries = slices.Delete(one.tries, i, i+1)
		if c.active[provider]--; c.active[provider] == 0 {
			delete(c.active, provider)
		}
		if err == nil {
			c.answered(one, provider)
		} else {
			one.failure, one.culprit = err, provider
			c.fail(now, one)
		}
		break
	}
	c.settle(id)
}

func (c *Cluster) answered(one *call, provider string) {
	switch {
	case c.next(one):
	case one.failure != nil && c.config.Strategy == Broadcast:
		c.done(one, Event{Provider: one.culprit, Err: one.failure})
	default:
		c.done(one, Event{Provider: provider})
	}
}

// next asks the next one of a Broadcast.
func (c *Cluster) next(one *call) bool {
	if len(one.left) == 0 {
		return false
	}
	c.ask(one, one.left[0])
	one.left = one.left[1:]
	return true
}

// fail does what the strategy makes of a failure.
func (c *Cluster) fail(now int64, one *call) {
	end := Event{Provider: one.culprit, Err: one.failure}
	switch nobody := errors.Is(one.failure, ErrNoProvider); c.config.Strategy {
	case Failover:
		if !nobody && one.attempts <= c.config.Retries && len(c.able(one.method)) > 0 {
			c.ask(one, c.choose(one))
			return
		}
	case Failsafe:
		end.Err, end.Ignored = nil, true
	case Failback:
		end.Err, end.Ignored = nil, true
		if one.attempts <= c.config.Retries && len(c.failed) < c.config.MaxFailed {
			one.due = now + c.config.RetryMicros
			c.failed = append(c.failed, one)
		}
	case Forking:
		if len(one.tries) > 0 {
			return // another may still answer
		}
	case Broadcast:
		if c.next(one) {
			return
		}
	case Failfast:
	}
	c.done(one, end)
}

// done tells the program, once.
func (c *Cluster) done(one *call, e Event) {
	if !one.done {
		one.done = true
		e.Kind, e.Call, e.Attempt = Done, one.id, max(one.attempts-1, 0)
		c.events = append(c.events, e)
	}
}

// settle forgets the calls with an id of which no outcome is to come.
func (c *Cluster) settle(id uint64) {
	c.calls[id] = slices.DeleteFunc(c.calls[id], func(one *call) bool { return len(one.tries) == 0 })
	if len(c.calls[id]) == 0 {
		delete(c.calls, id)
	}
}

// Tick asks again for what Failback has waiting.
func (c *Cluster) Tick(now int64) {
	for len(c.failed) > 0 && c.failed[0].due <= now {
		one := c.failed[0]
		c.failed = c.failed[1:]
		if len(c.able(one.method)) == 0 {
			one.attempts++
			c.fail(now, one)
			continue
		}
		c.calls[one.id] = append(c.calls[one.id], one)
		c.ask(one, c.choose(one))
	}
}

// Waiting returns how many calls Failback will ask again.
func (c *Cluster) Waiting() int { return len(c.failed) }

// Retries is how often a call is tried again, with the default in place of 0.
func (c *Cluster) Retries() int { return c.config.Retries }

// Deadline is when Tick has something to do.
func (c *Cluster) Deadline() int64 {
	if len(c.failed) == 0 {
		return machine.Never
	}
	return c.failed[0].due
}

// Poll returns the next event.
func (c *Cluster) Poll() (Event, bool) {
	if len(c.events) == 0 {
		return Event{}, false
	}
	e := c.events[0]
	c.events = c.events[1:]
	return e, true
}
