package rabbitmq

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"grapevine/protocols/amqp"
)

// Policies, as `rabbitmqctl set_policy` makes them: what queues and exchanges have
// besides what they were declared with. Of those that fit, the one with the highest
// priority holds, and no other. Operator policies are chosen likewise among themselves, and
// only set limits.

type policy struct {
	name, applyTo string
	pattern       *regexp.Regexp
	priority      int64
	definition    amqp.Table
	operator      bool
}

// policyMade sets a policy, in the place of one of the same name.
type policyMade struct {
	VHost, Name string
	Pattern     amqp.LongString
	ApplyTo     string
	Priority    uint64 // an int64
	Definition  amqp.Table
	Operator    bool // the record's ID says so
}

func operatorPolicyMade() amqp.Method { return &policyMade{Operator: true} }

func (m *policyMade) ID() amqp.ID {
	if m.Operator {
		return ownClass | 12
	}
	return ownClass | 10
}
func (m *policyMade) Arguments(see func(string, any)) {
	see("vhost", &m.VHost)
	see("name", &m.Name)
	see("pattern", &m.Pattern)
	see("apply-to", &m.ApplyTo)
	see("priority", &m.Priority)
	see("definition", &m.Definition)
}
func (*policyMade) durable(*Broker) bool { return true }
func (m *policyMade) apply(b *Broker, now int64) {
	var was []settings
	for _, p := range b.processes {
		was = append(was, p.queue.settings)
	}
	m.set(b)
	for i, p := range b.processes {
		if b.standing == running {
			p.heed(now, was[i])
		}
	}
	if v := b.vhosts[m.VHost]; v != nil {
		for _, name := range sorted(v.queues) {
			b.mirrorAnew(now, v.queues[name])
		}
	}
}

// set has queues follow the policy, but for where their mirrors are.
func (m *policyMade) set(b *Broker) {
	pattern, err := regexp.Compile(string(m.Pattern))
	v := b.vhosts[m.VHost]
	if err != nil || v == nil {
		return
	}
	v.policies = slices.DeleteFunc(v.policies, func(p *policy) bool { return p.name == m.Name && p.operator == m.Operator })
	v.policies = append(v.policies, &policy{m.Name, m.ApplyTo, pattern, int64(m.Priority), m.Definition, m.Operator})
	slices.SortFunc(v.policies, func(a, b *policy) int {
		return cmp.Or(cmp.Compare(b.priority, a.priority), strings.Compare(a.name, b.name))
	})
	for _, name := range sorted(v.queues) {
		b.govern(v.queues[name])
	}
}

// heed has a queue keep to its new limits, even if nobody uses it. That is left to a tick, as
// it may propose a change.
func (p *process) heed(now int64, was settings) {
	s := &p.queue.settings
	if s.expires != was.expires {
		p.used = now
	} else if !p.full(0, 0) {
		return
	}
	p.againAt = now
	p.host.soon(now)
}

func (p *policy) made(v *vhost) *policyMade {
	return &policyMade{v.name, p.name, amqp.LongString(p.pattern.String()), p.applyTo, uint64(p.priority), p.definition, p.operator}
}

// policiesOf are those that hold for a queue of a kind, or with 0 for an exchange; nil: none does.
func (v *vhost) policiesOf(name string, kind kinds, applyTo ...string) (ordinary, operator *policy) {
	for _, p := range v.policies {
		first := &ordinary
		if p.operator {
			first = &operator
		}
		if *first == nil && slices.Contains(applyTo, p.applyTo) && p.notFor()&kind == 0 && p.pattern.MatchString(name) {
			*first = p
		}
	}
	return ordinary, operator
}

// notFor is the kinds of queues that cannot follow one of the policy's entries. They pass the
// whole policy over, so one for mirrors does not hide another from quorum queues.
func (p *policy) notFor() (others kinds) {
	for _, e := range p.definition {
		switch a := argumentFor(e.Name); {
		case strings.HasPrefix(e.Name, "ha-"):
			others |= quorumQueue | streamQueue
		case e.Name == "queue-version": // RabbitMQ 3.10 lets all queues ignore it
		case strings.HasPrefix(e.Name, "max-in-memory-"): // and classic queues these
			others |= streamQueue
		case a != nil:
			others |= ^a.of
		}
	}
	return others
}

// argumentFor is the argument that a policy's entry stands for; nil: none.
func argumentFor(entry string) *argument {
	for i := range queueArguments {
		if a := &queueArguments[i]; strings.TrimPrefix(a.name, "x-") == entry {
			return a
		}
	}
	return nil
}

// alternate is the exchange that gets what this one has no binding for. The default exchange
// has none, and is never one: an empty name means none.
func (x *exchange) alternate(v *vhost) (name string, ok bool) {
	const argument = "alternate-exchange"
	if name, ok = x.declared.Get(argument).(string); !ok && len(v.policies) > 0 && x.name != "" {
		if p, _ := v.policiesOf(x.name, 0, "all", "exchanges"); p != nil {
			name, _ = p.definition.Get(argument).(string)
		}
	}
	return name, name != ""
}

// govern has a queue follow the policies, as they are now.
func (b *Broker) govern(q *queue) {
	q.settings, _ = readSettings(q.declared)
	q.policy = b.config.Policy
	kind := q.settings.kind + "_queues"
	if q.isStream() {
		kind = "streams"
	}
	ordinary, operator := q.vhost.policiesOf(q.name, queueKinds[q.settings.kind], "all", "queues", kind)
	var definition amqp.Table
	if ordinary != nil {
		definition, q.policy = ordinary.definition, b.mirroring(ordinary.definition)
	}
	if operator != nil {
		definition = capped(definition, operator.definition)
	}
	if definition != nil {
		q.settings = q.settings.under(definition, q.declared)
	}
}

// capped adds an operator's limits to a policy's definition. Of two the lower one counts.
func capped(definition, limits amqp.Table) amqp.Table {
	both := slices.Clone(definition)
	for _, e := range limits {
		own, isNumber := amqp.Integer(definition.Get(e.Name))
		if limit, _ := amqp.Integer(e.Value); !isNumber || limit < own {
			both = both.Set(e.Name, e.Value)
		}
	}
	return both
}

// overruling are the entries of a policy that go before a queue's arguments, by its kind.
var overruling = map[string][]string{
	"quorum": {"overflow", "expires"},
	"stream": {"max-length-bytes", "max-age", "stream-max-segment-size-bytes"},
}

// under adds what a policy says. Of two limits the lower one counts; of anything
// else, what the queue was declared with. The exceptions are in overruling.
func (s settings) under(definition, declared amqp.Table) settings {
	both := slices.Clone(declared)
	for _, e := range definition {
		name := "x-" + e.Name
		if a := argumentFor(e.Name); a == nil || a.of&queueKinds[s.kind] == 0 {
			continue // it is for other queues
		}
		mine, isNumber := amqp.Integer(declared.Get(name))
		theirs, _ := amqp.Integer(e.Value)
		if !declared.Has(name) || isNumber && theirs < mine || slices.Contains(overruling[s.kind], e.Name) {
			both = both.Set(name, e.Value)
		}
	}
	s, _ = readSettings(both)
	return s
}

// mirroring reads the ha- entries of a policy.
func (b *Broker) mirroring(definition amqp.Table) Policy {
	p := Policy{
		MinMasters:        b.config.Policy.MinMasters,
		SyncAutomatically: definition.Get("ha-sync-mode") == "automatic",
		PromoteOnlySynced: definition.Get("ha-promote-on-failure") == "when-synced",
		PromoteAlways:     definition.Get("ha-promote-on-shutdown") == "always",
	}
	switch definition.Get("ha-mode") {
	case "all":
		p.Mirrors = -1
	case "exactly":
		n, _ := amqp.Integer(definition.Get("ha-params"))
		p.Mirrors = max(int(n), 1) - 1
	case "nodes":
		p.Mirrors = -1
		names, _ := definition.Get("ha-params").(amqp.Array)
		for _, name := range names {
			if name, ok := name.(string); ok {
				p.Nodes = append(p.Nodes, name)
			}
		}
	}
	return p
}

// definition is what mirroring reads.
func (p *Policy) definition() (t amqp.Table) {
	set := func(name string, value any) { t = append(t, amqp.Entry{Name: name, Value: value}) }
	switch {
	case p.Nodes != nil:
		var names amqp.Array
		for _, name := range p.Nodes {
			names = append(names, name)
		}
		set("ha-mode", "nodes")
		set("ha-params", names)
	case p.Mirrors < 0:
		set("ha-mode", "all")
	case p.Mirrors > 0:
		set("ha-mode", "exactly")
		set("ha-params", int64(p.Mirrors+1))
	default:
		return nil
	}
	if p.SyncAutomatically {
		set("ha-sync-mode", "automatic")
	}
	if p.PromoteOnlySynced {
		set("ha-promote-on-failure", "when-synced")
	}
	if p.PromoteAlways {
		set("ha-promote-on-shutdown", "always")
	}
	return t
}

// mirrorAnew gives a queue the mirrors that its policy wants now. Its master stays
// where it is.
func (b *Broker) mirrorAnew(now int64, q *queue) {
	if b.standing != running || q.hasLog() || q.exclusive {
		return
	}
	want := b.mirrorsWanted(q)
	for i := len(q.mirrors) - 1; i >= 0; i-- { // the youngest go first
		node := q.mirrors[i]
		if len(q.mirrors) <= want && b.mayMirror(q, node) {
			continue
		}
		q.mirrors = slices.Delete(q.mirrors, i, i+1)
		q.synced &^= only(node)
		if q.leader == b.self {
			b.unfollowed(q, node)
		} else if node == b.self {
			b.settleIn(now, q)
		}
	}
	b.addMirrors(now, q)
	b.notePlace(now, q)
}

// mirrorsWanted is how many mirrors a queue is to have, if there are nodes for them.
func (b *Broker) mirrorsWanted(q *queue) int {
	if q.policy.Mirrors < 0 {
		return len(b.nodes)
	}
	return q.policy.Mirrors
}

func (b *Broker) mayMirror(q *queue, node int) bool {
	return q.policy.Nodes == nil || slices.Contains(q.policy.Nodes, b.config.Nodes[node])
}
