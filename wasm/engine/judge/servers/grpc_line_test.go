package servers

import (
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
)

// A server with a small window takes a long message in many steps, and each has its time. PINGs gain none,
// and the steps do not go on for hours.
func TestCreditRenewsTheTimeForAnAnswer(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go io.Copy(io.Discard, theirs)
	l := &grpcLine{talk: &talk{conn: ours, wait: time.Hour}, machine: grpc.NewClient(grpc.Config{}), paths: map[uint32]string{}, begun: time.Now()}
	renews := func(frame []byte) bool {
		l.until = time.Time{}
		l.machine.Receive(noTime, frame)
		for _, ok := l.machine.Poll(); ok; _, ok = l.machine.Poll() {
		}
		if err := l.flush(); err != nil {
			t.Fatal(err)
		}
		return !l.until.IsZero()
	}
	renews(http2Frame(frameSettings, 0, "\x00\x04\x00\x00\x00\x10")) // a window of 16 bytes
	call, err := l.begin(pb.HealthCheck, grpc.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := call.SendLast(grpc.Raw(make([]byte, 100))); err != nil {
		t.Fatal(err)
	}
	l.flush()
	if renews(http2Frame(framePing, 0, "two teas")) {
		t.Error("a PING renews the time")
	}
	credit := http2Frame(frameWindowUpdate, 0, "\x00\x00\x00\x10")
	credit[frameHead-1] = byte(call.Stream())
	if !renews(credit) {
		t.Error("credit does not renew the time")
	}
	l.begun = l.begun.Add(-13 * time.Hour)
	l.machine.Receive(noTime, credit)
	for _, ok := l.machine.Poll(); ok; _, ok = l.machine.Poll() {
	}
	if err := l.flush(); err == nil || !strings.Contains(err.Error(), "after 12h0m0s") {
		t.Errorf("credit after 13 times the wait: %v", err)
	}
}
