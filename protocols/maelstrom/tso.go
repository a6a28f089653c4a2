package maelstrom

import (
	"encoding/json"
	"fmt"
	"strconv"
)

// TSO is the service lin-tso: whoever asks for a timestamp gets a larger one than anybody
// before.
type TSO struct{ next int }

// Answer is the body of the answer to a message.
func (t *TSO) Answer(_ string, body []byte, _ func(n int) int) []byte {
	var h struct{ Type string } // no Head: msg_id may be anything
	if err := json.Unmarshal(body, &h); err != nil || h.Type != "ts" {
		return Fail(NotSupported, fmt.Sprintf("this service knows ts, not %q", h.Type))
	}
	t.next++
	return With([]byte(`{"type":"ts_ok"}`), "ts", t.next-1)
}

// Each calls visit for the timestamp that comes next.
func (t *TSO) Each(visit func(key string, value json.RawMessage)) {
	visit("ts", json.RawMessage(strconv.Itoa(t.next)))
}
