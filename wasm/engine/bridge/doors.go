package bridge

import (
	"fmt"
	"net"
	"time"
)

// door is an address at which programs reach a node. Nobody listens there while the node
// is down or cut off: clients turn to their next address, or keep their calls for later,
// only when connecting fails, and not when a connection is taken and then reset.
type door struct {
	addr     string
	listener net.Listener // nil: shut
	release  func()       // gives up the port of a shut one; nil: it holds none
}

// openDoors takes in the connections to each listener.
func (l *live) openDoors(listeners []net.Listener) {
	for member, listener := range listeners {
		l.doors = append(l.doors, door{addr: listener.Addr().String(), listener: listener})
		go l.accept(member, listener)
	}
	l.tendDoors()
}

// tendDoors listens for the nodes that can be reached, and for no others.
func (l *live) tendDoors() {
	for member := range l.doors {
		d, open := &l.doors[member], !l.over && l.reaches(member)
		switch {
		case !open && d.listener != nil:
			d.listener.Close()
			d.listener, d.release = nil, reserve(d.addr)
		case open && d.listener == nil:
			listener, err := net.Listen("tcp", d.addr)
			if err != nil {
				l.advise(fmt.Sprintf("%s is back, and waits for its address to be free: %v", l.play.World.Net.Name(l.targets[member].Node), err))
				l.retryDoors()
				continue
			}
			d.listener = listener
			go l.accept(member, listener)
		}
		if d.release != nil && (open || l.over) {
			d.release()
			d.release = nil
		}
	}
}

// retryDoors tends them again in a while. Another program may have taken the port of a shut door.
func (l *live) retryDoors() {
	if l.retries {
		return
	}
	l.retries = true
	time.AfterFunc(50*time.Millisecond, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.retries = false
		l.tendDoors()
	})
}
