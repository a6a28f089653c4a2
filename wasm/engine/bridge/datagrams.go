package bridge

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"syscall"
	"time"

	"grapevine/wasm/sim"
)

// Some nodes take datagrams, too, at the port at which they listen (lab.Listener's
// Datagrams), and send some by themselves: to programs that have become members of
// their group. A program is known by its port there. It comes from the address that the
// nodes listen on, one of 127.0.0.0/8, and nobody is sent anything who has not sent a
// datagram that the node understands: what members say of one another cannot aim the
// bridge at anybody else.

// mail is the sockets for datagrams, by member of the outside, and who uses them.
type mail struct {
	sockets []*net.UDPConn  // none: this lab's nodes take no datagrams
	host    netip.Addr      // theirs
	heard   map[uint16]bool // ports of programs that take part
	told    map[netip.AddrPort]bool
}

const (
	maxTold     = 100 // senders of wrong datagrams that are reported
	socketTries = 10  // to find ports that are free for TCP and UDP, if the system chooses them
)

func (l *live) takesDatagrams() bool { return len(l.targets) > 0 && l.targets[0].Datagrams != nil }

// nearby refuses what would let a lab with datagrams speak to other machines.
func (b *Bridge) nearby(address string, allowRemote bool) error {
	if !b.live.takesDatagrams() {
		return nil
	}
	host, _, err := place(address, allowRemote)
	if err != nil {
		return err
	}
	if ip, err := netip.ParseAddr(host); allowRemote || b.Advertise != "" || err != nil || !ip.Is4() || !ip.IsLoopback() {
		return fmt.Errorf("the nodes of %s send datagrams to those who join them, and only on this machine: expected an address such as -listen 127.0.0.1:7946, and neither -allow-remote nor -advertise", b.live.play.Lab.ID)
	}
	return nil
}

// listen listens on TCP and, where nodes take datagrams, on the same ports of UDP.
func (l *live) listen(address string, allowRemote bool) (open []net.Listener, err error) {
	for range socketTries {
		if open, err = listen(address, len(l.targets), allowRemote); err != nil || !l.takesDatagrams() {
			return open, err
		}
		if err = l.openSockets(open); err == nil {
			return open, nil
		}
		for _, listener := range open {
			listener.Close()
		}
		if _, port, _ := place(address, allowRemote); port != 0 {
			break
		}
	}
	return nil, err
}

func (l *live) openSockets(listeners []net.Listener) error {
	l.mail = mail{heard: map[uint16]bool{}, told: map[netip.AddrPort]bool{}}
	for _, listener := range listeners {
		at := listener.Addr().(*net.TCPAddr).AddrPort()
		socket, err := net.ListenUDP("udp4", net.UDPAddrFromAddrPort(at))
		if err != nil {
			l.closeSockets()
			if errors.Is(err, syscall.EADDRINUSE) {
				return fmt.Errorf("port %d of UDP is in use by another program, and this lab needs %s, of TCP and of UDP; give a port from which on all are free, or leave -listen out",
					at.Port(), ports(listeners[0].Addr().(*net.TCPAddr).Port, len(listeners)))
			}
			return err
		}
		l.mail.host = at.Addr().Unmap()
		l.mail.sockets = append(l.mail.sockets, socket)
	}
	return nil
}

func (l *live) closeSockets() {
	for _, socket := range l.mail.sockets {
		socket.Close()
	}
}

// receive brings what comes to a socket to its node, until the socket is closed.
func (l *live) receive(member int, socket *net.UDPConn) {
	b := make([]byte, sim.MaxDatagramBytes)
	for {
		n, from, err := socket.ReadFromUDPAddrPort(b)
		switch {
		case err == nil:
			l.take(member, netip.AddrPortFrom(from.Addr().Unmap(), from.Port()), b[:n])
		case isClosed(err):
			return
		default:
			time.Sleep(10 * time.Millisecond)
		}
	}
}

// take gives a node a datagram, or tells why not.
func (l *live) take(member int, from netip.AddrPort, b []byte) {
	to := &l.targets[member]
	wrong := to.Datagrams(b)
	if from.Addr() != l.mail.host {
		wrong = fmt.Errorf("the nodes are at %v, and programs have to be at that address, too", l.mail.host)
	}
	if wrong != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		if !l.mail.told[from] && len(l.mail.told) < maxTold {
			l.mail.told[from] = true
			l.tell(fmt.Sprintf("a datagram of %d bytes from %v is no message for %s: %v", len(b), from, l.play.World.Net.Name(to.Node), wrong))
		}
		return
	}
	l.act(member, func(h *sim.Host) {
		l.mail.heard[from.Port()] = true
		l.received += int64(len(b))
		h.SendTo(to.Node, from.Port(), to.Port, 0, b)
	})
}

// send sends a node's datagram to a program that has sent one.
func (l *live) send(member int, port uint16, b []byte) {
	if member < len(l.mail.sockets) && l.mail.heard[port] && !l.over {
		l.sent += int64(len(b))
		_, _ = l.mail.sockets[member].WriteToUDPAddrPort(b, netip.AddrPortFrom(l.mail.host, port)) // it may be lost: it is a datagram
	}
}
