package activemq

import (
	"bytes"
	"strings"
	"testing"
)

// A consumer that finds a full page gets what is behind it too: as much as its prefetch
// takes, and also if all on the page are too old.
func TestWhatIsBehindAFullPage(t *testing.T) {
	for expires, want := range map[string]int{"0": 300, "1000": 100} {
		v := &virtual{now: 1}
		v.start()
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00SUBSCRIBE\nid:1\nactivemq.prefetchSize:0\ndestination:/queue/q\n\n\x00"+
			strings.Repeat("SEND\ndestination:/queue/q\nexpires:"+expires+"\n\nx\x00", pageSize)+strings.Repeat("SEND\ndestination:/queue/q\n\nx\x00", 100)))
		v.Do("wait 2000")
		v.Write("a", []byte("SUBSCRIBE\nid:2\nack:client\ndestination:/queue/q\n\n\x00"))
		got, _ := v.Read("a", 0)
		if n := bytes.Count(got, []byte("MESSAGE\n")); n != want {
			t.Errorf("expires:%s: %d messages came, expected %d", expires, n, want)
		}
	}
}

// When a full page expires that a consumer's selector did not want, it gets what waited behind.
func TestWhatIsBehindAnExpiredPage(t *testing.T) {
	v := &virtual{now: 1}
	v.start()
	v.Open("a")
	v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00SUBSCRIBE\nid:1\nselector:colour = 'red'\ndestination:/queue/q\n\n\x00"+
		strings.Repeat("SEND\ndestination:/queue/q\nexpires:1000\n\nx\x00", pageSize)+"SEND\ndestination:/queue/q\ncolour:red\n\nwanted\x00"))
	v.Do("wait 32000")
	if got, _ := v.Read("a", 0); !bytes.Contains(got, []byte("wanted")) {
		t.Errorf("the consumer gets %q, expected the message", got)
	}
}

// A prefetch beyond Java's int leaves the default in force, as with ActiveMQ 5.17.2.
func TestLargestPrefetch(t *testing.T) {
	for prefetch, want := range map[string]int{"2147483647": 1100, "4294967295": 1000} {
		v := &virtual{now: 1}
		v.start()
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00SUBSCRIBE\nid:1\nack:client\nactivemq.prefetchSize:"+prefetch+"\ndestination:/queue/q\n\n\x00"+
			strings.Repeat("SEND\ndestination:/queue/q\n\nx\x00", 1100)))
		got, _ := v.Read("a", 0)
		if n := bytes.Count(got, []byte("MESSAGE\n")); n != want {
			t.Errorf("prefetch %s: %d messages came, expected %d", prefetch, n, want)
		}
	}
}
