package codec

import (
	"fmt"

	"grapevine/protocols/field"
	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// world is the world of rpc/codec: pairs of a client, who writes orders,
// and a server, who reads them and answers with a receipt, a pair for each format.
type world struct {
	plan     plan
	net      *sim.Network
	writers  *sim.Hosts[*writer]
	readers  readers
	pairs    []pair
	done     int                 // writers that have made all their calls
	readings map[sim.EventID]int // the order that each note about a reading is of; only looked up
}

// plan does not change during a run.
type plan struct {
	formats      []*codec.Format
	change       *codec.Change
	doubles      bool
	id           uint64
	items, calls int
	think        sim.Time
	link         sim.Link
}

// pair is what is known of one pair beyond the lives of its programs.
type pair struct {
	newWriter, newReader bool // which of the two has been updated
	finished             bool
	answered             int
	bytes                int   // of all orders
	last                 int   // bytes of the latest order
	lastNew              bool  // it was written by the new structure
	fields               []int // its bytes, by field
	others               int   // bytes of it that belong to no field
	orders               []order
	answers              []answer // in the order of their sending
	// The readings that ended so, by codec.Result.
	faults [codec.Denied + 1]fault
}

// answer is a receipt or a refusal that a server has sent.
type answer struct {
	packet sim.EventID
	order  int // its number
}

// fault counts the readings in which a field has fared badly in one way.
type fault struct {
	count  int
	latest lab.Text // what happened in the latest
}

// firstPort is the first of the ports on which orders travel. What format a
// message is in must be known from elsewhere, and so must the version of the
// schema if anybody is to name its bytes: here the port says both. The readers
// do not look at the version.
const firstPort = 7100

func (p *plan) port(pair int, newer bool) uint16 {
	port := uint16(firstPort + 2*pair)
	if newer {
		port++
	}
	return port
}

// isNewer reports whether the orders on a port are written by the new schema.
func isNewer(port uint16) bool { return (port-firstPort)%2 == 1 }

// schema is the one that a program has.
func (p *plan) schema(newer bool) *codec.Schema {
	if newer {
		return p.change.New
	}
	return p.change.Old
}

// order is what clients order, as a schema has it.
func (p *plan) order(s *codec.Schema) codec.Value {
	v := codec.Example(s)
	for i := range s.Fields {
		switch item := &v.Items[i]; {
		case s.Fields[i].Means == "id" && item.Type == codec.Uint:
			item.Bits = p.id
		case s.Fields[i].Means == "id":
			item.Text = fmt.Sprint(p.id)
		case s.Fields[i].Means == "items":
			list := codec.Value{Type: codec.List}
			for n := range p.items {
				list.Items = append(list.Items, item.Items[n%len(item.Items)])
			}
			*item = list
		}
	}
	return v
}

func newWorld(p plan) *world {
	return &world{plan: p, pairs: make([]pair, len(p.formats)), readings: map[sim.EventID]int{}}
}

func (w *world) build(seed uint64) *lab.World {
	p := &w.plan
	n := len(p.formats)
	w.net = sim.New(seed)
	w.writers = sim.NewHosts(n, func(member int) *writer { return &writer{w: w, member: member} })
	w.readers = readers{sim.NewHosts(n, func(member int) *reader { return &reader{w: w, member: member} })}
	client, server := w.net.AddRole("client", n, writers{w.writers}), w.net.AddRole("server", n, w.readers)
	w.net.Connect(client, server, p.link)
	w.net.Connect(server, client, p.link)
	w.net.Finished = w.over
	round := p.think + 2*(p.link.Delay+p.link.Jitter)
	world := &lab.World{
		Net: w.net, End: sim.Time(p.calls)*(round+p.patience()) + 30*sim.Second,
		State: w.state, Inspect: w.inspect, Card: w.card, Say: w.say, Trace: w.trace, TraceTo: w.traceTo, Talk: w.talk, Why: w.reasons(), Metrics: w.metrics,
		Checks: []lab.Check{w.checkRead(), w.checkNothingLost(), w.checkNothingWrong()},
	}
	for i, f := range p.formats {
		name := nameOf(f)
		world.Curves = append(world.Curves, lab.Curve{ID: f.ID, Label: lab.Say("%s: bytes so far", "%s：累计字节", name), Color: colors[i],
			Measure: func() int64 { return int64(w.pairs[i].bytes) }})
		world.CurveMax = max(world.CurveMax, int64(p.calls*len(f.Write(p.schema(true), p.order(p.schema(true))))))
	}
	return world
}

// over says that all calls are made, and no unread order is on its way to a server that runs.
func (w *world) over() bool {
	if w.done < len(w.pairs) {
		return false
	}
	comes := false
	w.net.Flights(func(f sim.Flight) bool {
		if f.Kind == kindOrder && lab.Arrives(w.net, f) {
			o := w.order(int(f.From), w.pairs[f.From].sentBy(f.ID))
			comes = o != nil && !o.read
		}
		return !comes
	})
	return !comes
}

// read is what a program with one schema makes of an order that was written by another.
func (p *plan) read(pair int, schema, written *codec.Schema, message []byte) (codec.Reading, []codec.Outcome) {
	format := p.formats[pair]
	reading := format.Read(schema, message)
	if p.doubles && format.ID == "json" {
		reading.Value = reading.Value.AsDoubles()
	}
	// Only the lab knows what was meant; a real server could not tell.
	return reading, codec.Compare(written, p.order(written), schema, reading)
}

// colors tell the formats' curves apart.
var colors = [...]string{lab.Orange, lab.Green, lab.Blue, lab.Yellow, lab.Grey, lab.Pink}

// patience is how long a client waits for a receipt before it goes on.
func (p *plan) patience() sim.Time {
	return 4*(p.link.Delay+p.link.Jitter) + sim.Second
}

// nameOf is what a format is called.
func nameOf(f *codec.Format) lab.Text {
	name := lab.Plain(f.Name)
	if zh, ok := namesZh[f.ID]; ok {
		name.Zh = zh
	}
	return name
}

func (w *world) talk(t lab.Talk) lab.Dissect {
	i := (int(t.Port) - firstPort) / 2
	if t.Port < firstPort || i >= len(w.plan.formats) {
		return nil
	}
	if int(t.Client) >= len(w.pairs) { // a server: both ends have the same port, which cannot tell them apart
		return nil
	}
	s := w.plan.schema(isNewer(t.Port))
	if !t.FromClient {
		s = &codec.Receipt
	}
	return func(said []byte) []field.Field { return []field.Field{w.plan.formats[i].Read(s, said).Field} }
}
