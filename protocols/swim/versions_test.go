package swim

import (
	"strings"
	"testing"
)

// ask sends a member what a program says on a stream of its own, and returns the answer.
func ask(m *Member, now int64, b []byte) []byte {
	conn := m.Accept(addrOf(99))
	m.Receive(now, conn, b)
	return m.Output(conn)
}

func listOf(name string, versions Bytes) []byte {
	b := (&head{nodes: 1, join: true}).append(nil)
	return (&Message{Type: States, Node: name, Addr: addrOf(99), Incarnation: 1, Versions: versions}).appendMap(b)
}

// memberlist refuses a list in which anybody's delegate version does not suit all. So
// a Serf agent hears its own from everybody, and a plain node after it none.
func TestProgramsHearVersionsThatSuitThem(t *testing.T) {
	roster := NewRoster([]string{"a", "b"}, []Addr{addrOf(0), addrOf(1)})
	c := DefaultConfig("a", addrOf(0))
	c.Roster = roster
	m := New(0, c)
	for _, program := range []struct{ name, versions, ours string }{
		{"plain", "\x01\x05\x02\x00\x00\x00", "\x01\x06\x02\x00\x00\x00"},
		{"newest", "\x01\x05\x05\x00\x00\x00", "\x01\x06\x02\x00\x00\x00"},
		{"serf", "\x01\x05\x02\x02\x05\x05", "\x01\x06\x02\x02\x05\x05"},
		{"old serf", "\x01\x04\x02\x02\x04\x04", "\x01\x06\x02\x02\x04\x04"},
		{"plain again", "\x01\x05\x02\x00\x00\x00", "\x01\x06\x02\x00\x00\x00"},
	} {
		var h hearing
		if h.hear(ask(m, 1, listOf(program.name, Bytes(program.versions)))); !h.done || len(h.entries) < 2 {
			t.Fatalf("%s is answered with %+v", program.name, h)
		}
		self := m.Of("a")
		if news := m.news(&self, "a"); string(news.Versions) != program.ours {
			t.Errorf("after %s came, the news of a says %q, expected %q", program.name, news.Versions, program.ours)
		}
		if got := m.Of("b").Versions; got != versions {
			t.Errorf("after %s came, b is kept with %q", program.name, got)
		}
		m.learn(1, &Message{Type: FaultyNews, Node: program.name, Incarnation: 1, From: "b"})
		for _, e := range h.entries { // some of them programs that are gone
			if string(e.Versions) != program.ours {
				t.Errorf("%s hears that %s, which is %v, speaks %q, expected %q", program.name, e.Node, e.State, e.Versions, program.ours)
			}
		}
	}
}

// Who sends what is no list is told why, in memberlist's own way.
func TestStreamsHearWhatIsWrong(t *testing.T) {
	m := New(0, DefaultConfig("a", addrOf(0)))
	for said, want := range map[string]string{
		"\x0a\x00\x00\x00\x20abc": "\x0d\x81\xa5Error\xda\x00\x75this is encrypted",
		"\xf4\x04prod\x06":        "leave out Label",
		"GET / HTTP/1.1\r\n":      "begins with 71: expected a list of members",
	} {
		if got := string(ask(m, 1, []byte(said))); got == "" || got[0] != byte(failure) || !strings.Contains(got, want) {
			t.Errorf("%q is answered with %q, expected %q", said, got, want)
		}
	}
	if got := ask(m, 2, []byte("\xf4\x04prod")); len(got) > 0 {
		t.Errorf("a label is answered with %q before its message has come", got)
	}
	user := appendUint(appendText([]byte{byte(user), 0x81}, "UserMsgLen"), 5)
	if got := ask(m, 1, append(user, "hello"...)); len(got) > 0 {
		t.Errorf("a user's message is answered with %q, expected nothing", got)
	}
}

// A member that has taken over an address must not keep its former owner alive.
func TestStreamPingsForAnotherNameGetNoAck(t *testing.T) {
	m := New(0, DefaultConfig("a", addrOf(0)))
	for name, want := range map[string]bool{"a": true, "": true, "former": false} {
		if got := ask(m, 1, m.ping(name, 7)); (len(got) > 0) != want {
			t.Errorf("a ping for %q is answered with %q; an ack is expected: %v", name, got, want)
		}
	}
}
