package servers

import (
	"strings"
	"testing"

	"grapevine/wasm/engine/labtest"
)

// Only 1.2 has a server hang up after its ERROR, and no version makes it answer an unknown command.
func TestWhatAnUnknownCommandMayLeadTo(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/activemq", "messages=1", "delay=0s").Addr
	staysAfterError := func(version string) relay {
		return relay{asks: replaced("BREW\n", "SEND\ndestination:/queue/brew\nreceipt:brew\n"), says: func(b []byte) []byte {
			return replaced("version:1.2", "version:"+version)(replaced("RECEIPT", "ERROR")(b))
		}}
	}
	for _, c := range []struct {
		name  string
		relay relay
		wait  string
		want  string
	}{
		{"1.0", staysAfterError("1.0"), "1m", `"result": "passed"`},
		{"1.1", staysAfterError("1.1"), "1m", `"result": "passed"`},
		{"1.2", staysAfterError("1.2"), "5s", "after ERROR the connection is still open"},
		{"hangs", relay{asks: replaced("BREW\n", "SEND\ncontent-length:9999\n")}, "5s", "nothing came within 5s, expected ERROR"},
		{"passed over", relay{asks: withoutWords("BREW")}, "5s", `"result": "lacking"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.relay.size = stompSize
			_, said := run(t, "stomp", c.relay.listen(t, to), "-stage", "error", "-wait", c.wait, "-json")
			if !strings.Contains(strings.Join(strings.Fields(said), " "), c.want) {
				t.Errorf("expected %s in %s", c.want, said)
			}
		})
	}
}
