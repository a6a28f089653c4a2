package memberlist

import (
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/memberlist"
)

// inVirtualTime runs a subtest by a clock that goes on only while all wait. By the real one,
// a machine that stands still for a moment makes members take each other for faulty.
func inVirtualTime(t *testing.T, name string, test func(t *testing.T)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			defer time.Sleep(time.Minute) // until the stock node has given up its last streams
			test(t)
		})
	})
}

// A stock node joins the lab's virtual cluster, is a member like the others, hears of
// a crash there, and leaves.
func TestStockNodeJoinsTheVirtualCluster(t *testing.T) {
	const n = 10
	for _, compression := range []bool{false, true} {
		inVirtualTime(t, fmt.Sprint("compression ", compression), func(t *testing.T) {
			c, err := newCluster(n, "period", "200ms", "timeout", "100ms", "delay", "1ms", "jitter", "1ms", "lifeguard", "true")
			if err != nil {
				t.Fatal(err)
			}
			defer close(c.over)
			config := memberlist.DefaultLANConfig()
			config.Name, config.Transport, config.LogOutput, config.EnableCompression = "stock", c, io.Discard, compression
			config.ProbeInterval, config.ProbeTimeout, config.GossipInterval = 200*time.Millisecond, 100*time.Millisecond, 50*time.Millisecond
			stock, err := memberlist.Create(config)
			if err != nil {
				t.Fatal(err)
			}
			defer stock.Shutdown()
			if _, err := stock.Join([]string{addressOf(0).String()}); err != nil {
				t.Fatal(err)
			}
			agree := func(what string, members int) {
				t.Helper()
				for range 200 {
					if stock.NumMembers() == members && c.knows(9) == fmt.Sprint(members) && c.knows(0) == fmt.Sprint(members) {
						return
					}
					time.Sleep(50 * time.Millisecond)
				}
				t.Fatalf("%s the stock node knows of %d members, member/9 of %s: expected %d", what, stock.NumMembers(), c.knows(9), members)
			}
			agree("after joining", n+1)
			time.Sleep(2 * time.Second) // it answers, and is not suspected
			agree("two seconds later", n+1)
			if score := stock.GetHealthScore(); score != 0 {
				t.Errorf("the stock node's health score is %d: some of its probes went wrong", score)
			}
			if err := c.act("crash member/3"); err != nil {
				t.Fatal(err)
			}
			agree("after a crash", n)
			if err := stock.Leave(2 * time.Second); err != nil {
				t.Fatal(err)
			}
			for range 100 {
				if c.knows(9) == fmt.Sprint(n-1) {
					return
				}
				time.Sleep(50 * time.Millisecond)
			}
			t.Errorf("after it has left, member/9 knows of %s members, expected %d", c.knows(9), n-1)
		})
	}
}

// Where datagrams are dropped and streams get through, the members and the stock node
// go on taking each other for alive, as each asks by a stream, too; a member that does
// not declares the node faulty.
func TestOnlyStreamsGetThrough(t *testing.T) {
	const n = 5
	for tcp, knows := range map[string]int{"true": n + 1, "false": n} {
		inVirtualTime(t, "tcp="+tcp, func(t *testing.T) {
			c, err := newCluster(n, "period", "200ms", "timeout", "100ms", "delay", "1ms", "jitter", "1ms", "tcp", tcp)
			if err != nil {
				t.Fatal(err)
			}
			defer close(c.over)
			onlyTCP := &spotter{words: "Was able to connect to member/"}
			config := memberlist.DefaultLANConfig()
			config.Name, config.Transport, config.LogOutput = "stock", c, onlyTCP
			config.ProbeInterval, config.ProbeTimeout, config.GossipInterval = 200*time.Millisecond, 100*time.Millisecond, 50*time.Millisecond
			stock, err := memberlist.Create(config)
			if err != nil {
				t.Fatal(err)
			}
			defer stock.Shutdown()
			if _, err := stock.Join([]string{addressOf(0).String()}); err != nil {
				t.Fatal(err)
			}
			within(t, 10*time.Second, "all know it", func() bool { return c.knows(0) == fmt.Sprint(n+1) && c.knows(4) == fmt.Sprint(n+1) })
			if err := c.act("cut udp newcomer"); err != nil {
				t.Fatal(err)
			}
			within(t, 10*time.Second, onlyTCP.words, onlyTCP.seen.Load)
			time.Sleep(5 * time.Second) // a suspect has less than one
			if got := c.knows(0); got != fmt.Sprint(knows) || stock.NumMembers() != n+1 {
				t.Errorf("a member knows of %s members, expected %d; the stock node of %d, expected %d", got, knows, stock.NumMembers(), n+1)
			}
		})
	}
}

// spotter is a log that waits for some words.
type spotter struct {
	words string
	seen  atomic.Bool
}

func (s *spotter) Write(b []byte) (int, error) {
	if strings.Contains(string(b), s.words) {
		s.seen.Store(true)
	}
	return len(b), nil
}
