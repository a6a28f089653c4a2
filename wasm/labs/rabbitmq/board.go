package rabbitmq

import (
	"cmp"
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// board is exchanges on the left and queues on the right, as one draws them. What the
// latest message went along is lit.
func (w *world) board(b *rabbitmq.Broker, up bool) *lab.Board {
	board := &lab.Board{}
	for _, vhost := range w.plan.vhosts {
		d := drawing{w: w, b: b, up: up, vhost: vhost, board: board, exchanges: map[string]int{}, queues: map[string]int{}}
		d.draw(up && w.litHost == vhost)
	}
	return board
}

// drawing is what a board has of one virtual host.
type drawing struct {
	w                 *world
	b                 *rabbitmq.Broker
	up                bool
	vhost             string
	board             *lab.Board
	exchanges, queues map[string]int // where their boxes are
}

func (d *drawing) add(places map[string]int, name string, box lab.Box) {
	places[name] = len(d.board.Boxes)
	box.Kind = d.w.in(d.vhost, box.Kind)
	d.board.Boxes = append(d.board.Boxes, box)
}

func (d *drawing) addExchange(name, kind string) {
	if _, there := d.exchanges[name]; !there {
		d.add(d.exchanges, name, lab.Box{Name: cmp.Or(name, "(AMQP default)"), Kind: lab.Plain(kind)})
	}
}

func (d *drawing) addQueue(name, kind string) {
	box := lab.Box{Name: name, Column: 1, Row: lab.Row{Form: lab.Strip, Room: messages.Shown, Sample: d.w.sample()}}
	switch kind {
	case "quorum":
		box.Kind = lab.Text{En: "quorum queue", Zh: "仲裁队列"}
	case "stream":
		box.Kind = lab.Text{En: "stream", Zh: "Stream 队列"}
	}
	if !d.up && (kind == "quorum" || kind == "stream") {
		box.Kind = onDisk
	}
	box.Row.Cells, box.Row.More = d.w.heldCells(d.b, d.vhost, name, false)
	d.add(d.queues, name, box)
}

func (d *drawing) line(from, to int, label string, lit bool) {
	d.board.Lines = append(d.board.Lines, lab.Line{From: from, To: to, Label: label, Lit: lit})
	if lit {
		d.board.Boxes[from].Lit, d.board.Boxes[to].Lit = true, true
	}
}

// draw adds the boxes and lines; lights says that the latest message came by here.
func (d *drawing) draw(lights bool) {
	w, own := d.w, &d.w.plan.topology
	known := d.b.Exchanges(d.vhost)
	kindOf := func(name string) string {
		if i := slices.IndexFunc(known, func(x rabbitmq.ExchangeState) bool { return x.Name == name }); i >= 0 {
			return known[i].Type
		}
		return ""
	}
	lit := func(from, to, key string) bool {
		return lights && slices.ContainsFunc(w.lit, func(s rabbitmq.Step) bool { return s.From == from && s.To == to && s.Key == key })
	}
	// The lab's own come first, and are there before anybody has declared them.
	states := w.queuesOf(d.b, d.vhost)
	if own.exchange == "" || len(states) == 0 || kindOf(own.exchange) != "" {
		d.addExchange(own.exchange, own.kind)
	}
	for i := range states {
		d.addQueue(states[i].Name, states[i].Kind)
	}
	if len(states) == 0 {
		for _, q := range own.queues {
			d.addQueue(q.name, "")
		}
	}
	for _, x := range known {
		d.addExchange(x.Name, x.Type)
	}
	if w.litHost == d.vhost {
		for _, s := range w.lit {
			d.addExchange(s.From, kindOf(s.From))
		}
	}
	for _, x := range known {
		for _, n := range x.Bindings {
			to, there := d.queues[n.To]
			if n.ToExchange {
				to, there = d.exchanges[n.To]
			}
			if there {
				d.line(d.exchanges[x.Name], to, n.Key, lit(x.Name, n.To, n.Key))
			}
		}
	}
	for i := range states {
		q := &states[i]
		if from, there := d.exchanges[""]; there && (own.exchange == "" || lit("", q.Name, q.Name)) {
			d.line(from, d.queues[q.Name], "", lit("", q.Name, q.Name))
		}
		if to, there := d.exchanges[q.DeadLetters]; there && q.DeadLetters != "" {
			d.line(d.queues[q.Name], to, "", false)
		}
	}
}
