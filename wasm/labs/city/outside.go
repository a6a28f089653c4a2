//go:build !js

package city

import (
	"strconv"

	"grapevine/protocols/activemq"
	"grapevine/wasm/labs/messages"
)

// bridged is told that programs outside come.
func (w *world) bridged([]string) {
	for _, role := range []int{roleShop, roleQueue, roleWarehouse} {
		w.hosts[role].Limits.Widen()
	}
	w.disks.Enlarge(messages.OutsideDisk)
	w.date = new(messages.Date)
	w.net.OnSet = w.date.Set
}

// config is the broker's. At the bridge messages expire by today's date, and their IDs
// bear the time of the start: the disk may not tell of a former life.
func (q *queue) config() activemq.Config {
	date := q.w.date
	if date == nil {
		return activemq.Config{Name: brokerName}
	}
	start := strconv.FormatInt(date.Wall(int64(q.w.net.Now())), 10)
	return activemq.Config{Name: brokerName + "-" + start, MemoryBytes: messages.OutsideMemory, Wall: date.Wall}
}

// advise tells whoever runs the bridge what a program does not hear.
func (q *queue) advise(e *activemq.Event) {
	switch w := q.w; e.Kind {
	case activemq.Waits:
		messages.TellFull(w.tell, w.net.Name(w.queue()))
	case activemq.Unheeded:
		w.tell.Advise(w.net.Name(w.queue()) + " passes over " + e.Err.Error())
	}
}
