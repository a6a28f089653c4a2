package memberlist

import (
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"

	"grapevine/wasm/engine/labtest"
)

// here makes a stock node as anybody does, with the library's own sockets, on 127.0.0.1.
func here(t *testing.T, name string, change ...func(*memberlist.Config)) *memberlist.Memberlist {
	t.Helper()
	c := memberlist.DefaultLANConfig()
	c.Name, c.BindAddr, c.BindPort, c.LogOutput = name, "127.0.0.1", 0, io.Discard
	for _, f := range change {
		f(c)
	}
	node, err := memberlist.Create(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.Shutdown() })
	return node
}

// syncsSoon is for two nodes that join at once by different members. In one run of forty gossip does
// not tell one of the other; the exchange of whole lists does, by default only after 30 s.
func syncsSoon(c *memberlist.Config) { c.PushPullInterval = 5 * time.Second }

// within waits until something is so.
func within(t *testing.T, limit time.Duration, what string, so func() bool) {
	t.Helper()
	for end := time.Now().Add(limit); !so(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("in vain: %s", what)
		}
	}
}

// Two stock nodes with their ordinary transport join the bridged cluster, by different
// members. Each sees all others, also the other stock one. They notice a crash and a
// return, and see the one that leaves go in order.
func TestStockNodesJoinOverTheBridge(t *testing.T) {
	t.Parallel()
	const n = 8
	cluster := labtest.Start(t, "gossip/membership", fmt.Sprint("n=", n), "lifeguard=true")
	a, b := here(t, "stock/a", syncsSoon), here(t, "stock/b", syncsSoon)
	for node, at := range map[*memberlist.Memberlist]string{a: cluster.Nodes[0].Addr, b: cluster.Nodes[5].Addr} {
		if _, err := node.Join([]string{at}); err != nil {
			t.Fatal(err)
		}
	}
	sees := func(members int) func() bool {
		return func() bool { return a.NumMembers() == members && b.NumMembers() == members }
	}
	within(t, 20*time.Second, "both see all", sees(n+2))
	calm := time.Now() // begins anew: a probe also fails when the machine stands still for a second
	within(t, time.Minute, "for 5 s on end both see all, and no probe of theirs fails", func() bool {
		if !sees(n+2)() || a.GetHealthScore() != 0 || b.GetHealthScore() != 0 {
			calm = time.Now()
		}
		return time.Since(calm) > 5*time.Second
	})
	cluster.Do("crash member/3")
	within(t, 40*time.Second, "both notice the crash", sees(n+1))
	for _, m := range a.Members() {
		if m.Name == "member/3" {
			t.Error("another one was taken for crashed")
		}
	}
	cluster.Do("restart member/3")
	within(t, 40*time.Second, "both see it again", sees(n+2))
	if err := b.Leave(5 * time.Second); err != nil {
		t.Error(err)
	}
	within(t, 20*time.Second, "the other sees it leave", func() bool { return a.NumMembers() == n+1 })
}

// What does not fit is told in words: another's name, what is no message, and an address
// where nobody of the cluster goes.
func TestBridgeTellsWhatIsWrong(t *testing.T) {
	t.Parallel()
	cluster := labtest.Start(t, "gossip/membership", "n=5")
	thief := here(t, "member/2")
	thief.Join([]string{cluster.Addr})
	socket, err := net.Dial("udp", cluster.Addr)
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	fmt.Fprint(socket, "hello")
	for _, want := range []string{
		"calls itself member/2, as another member does: the members do not take it in; give it another Name",
		"a datagram of 5 bytes from " + socket.LocalAddr().String() + " is no message for member/0: the message begins with 104",
	} {
		within(t, 20*time.Second, want, func() bool { return strings.Contains(cluster.Told(), want) })
	}
	honest := here(t, "stock")
	if _, err := honest.Join([]string{cluster.Addr}); err != nil {
		t.Fatal(err)
	}
	within(t, 20*time.Second, "another one still joins", func() bool { return honest.NumMembers() == 6 })
	away := here(t, "away", func(c *memberlist.Config) { c.AdvertiseAddr = "127.0.0.9" })
	away.Join([]string{cluster.Addr})
	want := "away says that it is at " + away.LocalNode().Address() + ", where the members cannot reach it; set its BindAddr to 127.0.0.1"
	within(t, 20*time.Second, want, func() bool { return strings.Contains(cluster.Told(), want) })
}

// Serf and Consul set versions of their own for what they put on top, and refuse whoever
// has none. Two of them, as stock nodes with Serf's settings, join and find each other, the
// second with the newest protocol, too, in which packets have checksums.
func TestNodesWithADelegateJoin(t *testing.T) {
	t.Parallel()
	cluster := labtest.Start(t, "gossip/membership", "n=5")
	serf := func(c *memberlist.Config) {
		c.DelegateProtocolMin, c.DelegateProtocolMax, c.DelegateProtocolVersion = 2, 5, 5
	}
	a, b := here(t, "serf/a", serf, syncsSoon), here(t, "serf/b", serf, syncsSoon, func(c *memberlist.Config) { c.ProtocolVersion = memberlist.ProtocolVersionMax })
	for i, node := range []*memberlist.Memberlist{a, b} {
		if _, err := node.Join([]string{cluster.Nodes[i].Addr}); err != nil {
			t.Fatal(err)
		}
	}
	within(t, 20*time.Second, "both see all", func() bool { return a.NumMembers() == 7 && b.NumMembers() == 7 })
	if _, err := a.Join([]string{cluster.Nodes[4].Addr}); err != nil { // as each does again every 30 s
		t.Error(err)
	}
}

// A node with settings that the members do not have hears which.
func TestStockNodesHearWhatDoesNotFit(t *testing.T) {
	t.Parallel()
	cluster := labtest.Start(t, "gossip/membership", "n=5")
	for want, change := range map[string]func(*memberlist.Config){
		"leave out Label":               func(c *memberlist.Config) { c.Label = "prod" },
		"remote state is not encrypted": func(c *memberlist.Config) { c.SecretKey = make([]byte, 16) }, // the library's own words
	} {
		if _, err := here(t, "odd", change).Join([]string{cluster.Addr}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the node hears %v, expected %q", err, want)
		}
	}
}
