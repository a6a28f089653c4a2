package memberlist

import (
	"encoding/binary"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/swim"
	"grapevine/wasm/sim"
)

// cluster is the lab gossip/membership, played along the clock, with a stock node in
// the newcomer's place. No socket is opened: the node's Transport is the virtual network.
type cluster struct {
	mutex sync.Mutex // of the network
	world *lab.World
	hosts *sim.Hosts[*guest]
	addr  *net.UDPAddr
	node  sim.NodeID
	began time.Time
	over  chan struct{}

	packets chan *memberlist.Packet
	streams chan net.Conn
}

const port = 7946

func newCluster(n int, settings ...string) (*cluster, error) {
	v := swim.Membership.Defaults()
	for i := 0; i < len(settings); i += 2 {
		if err := v.Set(settings[i], settings[i+1]); err != nil {
			return nil, err
		}
	}
	if err := v.Set("n", strconv.Itoa(n)); err != nil {
		return nil, err
	}
	c := &cluster{node: sim.NodeID(n), addr: addressOf(sim.NodeID(n)), began: time.Now(), over: make(chan struct{}),
		packets: make(chan *memberlist.Packet, 1000), streams: make(chan net.Conn, 10)}
	c.hosts = sim.NewHosts(1, func(int) *guest { return &guest{cluster: c} })
	c.world = swim.WithGuest(v, 1, c.hosts)
	c.world.Net.Advance(1, 1_000_000) // it has begun: before that nobody can act in it
	go func() {
		for {
			select {
			case <-c.over:
				return
			case <-time.After(2 * time.Millisecond):
				c.mutex.Lock()
				c.world.Net.Advance(sim.Time(time.Since(c.began).Microseconds()), 1_000_000)
				c.mutex.Unlock()
			}
		}
	}()
	return c, nil
}

// addressOf is where the lab has a node: 10.0.0.1 is the first.
func addressOf(node sim.NodeID) *net.UDPAddr {
	return &net.UDPAddr{IP: binary.BigEndian.AppendUint32(nil, 10<<24+uint32(node)+1), Port: port}
}

// do acts at the guest's node.
func (c *cluster) do(f func(h *sim.Host)) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.world.Net.Do(c.node, func(ctx *sim.Ctx) { c.hosts.Act(ctx, func(h *sim.Host, _ *guest) { f(h) }) })
}

// act does to the run what a script does.
func (c *cluster) act(text string) error {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	_, err := c.world.Net.Act(text)
	return err
}

// knows is how many members a node of the lab knows of.
func (c *cluster) knows(node sim.NodeID) string {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	for _, f := range c.world.Inspect(node) {
		if f.Label.En == "members it knows of" {
			return f.Value.En
		}
	}
	return "none"
}

func find(addr string) (sim.NodeID, error) {
	a, err := net.ResolveUDPAddr("udp", addr) // numeric, so no DNS
	if err != nil || a.IP.To4() == nil {
		return 0, fmt.Errorf("%s is not in the virtual network", addr)
	}
	return sim.NodeID(binary.BigEndian.Uint32(a.IP.To4()) - 10<<24 - 1), nil
}

// The methods of a memberlist.Transport.

func (c *cluster) FinalAdvertiseAddr(string, int) (net.IP, int, error) { return c.addr.IP, port, nil }

func (c *cluster) WriteTo(b []byte, addr string) (time.Time, error) {
	to, err := find(addr)
	if err == nil {
		c.do(func(h *sim.Host) { h.SendTo(to, port, port, 0, b) })
	}
	return time.Now(), err
}

func (c *cluster) DialTimeout(addr string, _ time.Duration) (net.Conn, error) {
	to, err := find(addr)
	if err != nil {
		return nil, err
	}
	ours, theirs := net.Pipe()
	c.do(func(h *sim.Host) { c.carry(h.Dial(to, port), theirs) })
	return ours, nil
}

func (c *cluster) PacketCh() <-chan *memberlist.Packet { return c.packets }
func (c *cluster) StreamCh() <-chan net.Conn           { return c.streams }
func (c *cluster) Shutdown() error                     { return nil }

// carry joins a stream to a pipe, both ways.
func (c *cluster) carry(s *sim.Stream, pipe net.Conn) {
	heard := make(chan []byte, 1000)
	s.User = heard
	go func() {
		defer pipe.Close()
		for {
			select {
			case b, open := <-heard:
				if !open {
					return
				}
				pipe.Write(b)
			case <-c.over:
				return
			}
		}
	}()
	go func() {
		for b := make([]byte, 4096); ; {
			n, err := pipe.Read(b)
			said := slices.Clone(b[:n])
			c.do(func(*sim.Host) {
				if s.Write(0, said); err != nil {
					s.CloseWrite()
				}
			})
			if err != nil {
				return
			}
		}
	}()
}

// guest is the node's end in the virtual network.
type guest struct {
	sim.Idle
	cluster *cluster
}

// Start listens, and sets a timer, so that there is always something left to happen.
func (g *guest) Start(h *sim.Host) {
	h.Listen(port)
	h.After(10*sim.Millisecond, 0)
}

func (g *guest) Wake(h *sim.Host, _ sim.Timer) { h.After(10*sim.Millisecond, 0) }

func (g *guest) Datagram(_ *sim.Host, from sim.NodeID, _, _ uint16, b []byte) {
	select {
	case g.cluster.packets <- &memberlist.Packet{Buf: slices.Clone(b), From: addressOf(from), Timestamp: time.Now()}:
	default: // nobody reads: lost, as in a socket's full buffer
	}
}

func (g *guest) Opened(_ *sim.Host, s *sim.Stream) {
	if s.Incoming() {
		ours, theirs := net.Pipe()
		g.cluster.carry(s, theirs)
		g.cluster.streams <- ours
	}
}

func (g *guest) Data(_ *sim.Host, s *sim.Stream) {
	heard, open := s.User.(chan []byte)
	for b := s.Read(1 << 16); open && b != nil; b = s.Read(1 << 16) {
		heard <- slices.Clone(b)
	}
	if open && s.EOF() {
		close(heard)
		s.User = nil
	}
}

func (g *guest) Closed(_ *sim.Host, s *sim.Stream) {
	if heard, open := s.User.(chan []byte); open {
		close(heard)
		s.User = nil
	}
}
