package city

import (
	"strings"
	"testing"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/http2"
	"grapevine/protocols/machine"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// asker is a program outside that asks for one large answer. Its windows are so wide that it
// sends nothing while the answer comes.
type asker struct {
	sim.Idle
	driver.Conn
	to       lab.Listener
	asked    sim.Time
	answered sim.Time
}

func (a *asker) Start(h *sim.Host) { h.After(a.asked, driver.TimersOwn) }

func (a *asker) Wake(h *sim.Host, _ sim.Timer) {
	client := grpc.NewClient(grpc.Config{HTTP2: http2.Config{StreamWindowBytes: 1 << 30, ConnWindowBytes: 1 << 30}})
	a.Machine, a.Stream = machine.FromHTTP2(client), h.Dial(a.to.Node, a.to.Port)
	a.Drain = func(h *sim.Host) {
		for e, ok := client.Poll(); ok; e, ok = client.Poll() {
			switch e.Kind {
			case grpc.Ready:
				call, _ := client.Call(int64(h.Now()), pb.ServerReflectionServerReflectionInfo, grpc.Options{})
				call.SendLast(&pb.ServerReflectionRequest{Host: strings.Repeat("x", 1<<20)}) // the answer has it twice
			case grpc.Received:
				a.answered = h.Now()
			}
		}
	}
}

func (a *asker) Opened(h *sim.Host, _ *sim.Stream)   { a.Flush(h) }
func (a *asker) Writable(h *sim.Host, _ *sim.Stream) { a.Flush(h) }
func (a *asker) Data(h *sim.Host, _ *sim.Stream)     { a.Read(h); a.Flush(h) }

// What does not fit into a connection's output goes out when there is room, not at the shop's next timer.
func TestALargeAnswerWaitsForNoTimer(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Shop, Seed: 1, Scripted: true})
	if err != nil {
		t.Fatal(err)
	}
	net, a := p.World.Net, &asker{to: p.World.Listeners[0], asked: sim.Second}
	role, link := net.AddRole("outside", 1, sim.NewHosts(1, func(int) *asker { return a })), sim.Link{Delay: 10 * sim.Microsecond}
	net.Connect(role, net.RoleOf(a.to.Node), link)
	net.Connect(net.RoleOf(a.to.Node), role, link)
	net.Advance(5*sim.Second, 1<<20)
	if a.answered == 0 || a.answered > a.asked+10*sim.Millisecond {
		t.Errorf("asked at %v, answered at %v, expected within 10ms", a.asked, a.answered)
	}
}
