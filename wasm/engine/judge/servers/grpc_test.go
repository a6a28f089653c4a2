package servers

import (
	"strings"
	"testing"
	"time"

	"grapevine/wasm/engine/labtest"
)

func TestWhatGRPCsClientsTripOver(t *testing.T) {
	judged(t, "grpc", http2Size, "rpc/grpc", []string{"servers=1", "delay=0s"}, []wrong{
		{name: "PING on a stream", stage: "ping", relay: relay{says: replaced("\x00two teas", "\x01two teas")}, words: []string{"expected stream 0"}},
	})
}

// Python's grpclib answers so, and its users cannot change that.
func TestUnimplementedWithoutContentType(t *testing.T) {
	t.Parallel()
	r := relay{size: http2Size, says: func(b []byte) []byte {
		if b[3] == 1 { // HEADERS
			b = http2Frame(b[3], b[4], "\x88\x00\x0bgrpc-status\x0212")
			b[frameHead-1] = 1
		}
		return b
	}}
	at := r.listen(t, labtest.Start(t, "rpc/grpc", "servers=1", "delay=0s").Addr)
	if status, said := run(t, "grpc", at, "-stage", "unimplemented", "-wait", "1m"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
}

func TestOtherFramesBuyNoTime(t *testing.T) {
	t.Parallel()
	frames := 0
	at := endless(t, func() []byte {
		time.Sleep(50 * time.Millisecond)
		if frames++; frames == 90 {
			return http2Frame(frameSettings, flagAck, "")
		}
		return http2Frame(frameSettings, 0, "")
	})
	if status, said := run(t, "grpc", at, "-stage", "settings", "-wait", "300ms"); status != failed || !strings.Contains(said, "SETTINGS") {
		t.Errorf("status %d: %s", status, said)
	}
}
