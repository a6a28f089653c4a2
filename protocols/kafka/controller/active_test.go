package controller

import (
	"errors"
	"testing"

	"grapevine/protocols/kafka/log"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// fullDisk takes nothing more once it is full.
type fullDisk struct {
	*log.Memory
	full bool
}

func (d *fullDisk) Append(now int64, file string, b []byte) (int64, error) {
	if d.full {
		return 0, errors.New("the disk is full")
	}
	return d.Memory.Append(now, file, b)
}

// Each token gets one Reply, also that of the request whose records the quorum does not take.
func TestFailedProposalIsAnswered(t *testing.T) {
	disk := &fullDisk{Memory: log.NewMemory()}
	n, err := New(0, Config{Self: 1, Voters: []int32{1}, ClusterID: "c", Rand: func() uint64 { return 1 }}, disk)
	if err != nil {
		t.Fatal(err)
	}
	disk.full = true
	r := kmsg.NewPtrBrokerRegistrationRequest()
	r.BrokerID, r.ClusterID = 1, "c"
	r.Listeners = []kmsg.BrokerRegistrationRequestListener{{Name: "PLAINTEXT", Host: "b1", Port: 9092}}
	n.Handle(0, 7, r)
	var codes []int16
	for e, ok := n.Poll(); ok; e, ok = n.Poll() {
		if e.Kind == Reply && e.Token == 7 {
			codes = append(codes, e.Response.(*kmsg.BrokerRegistrationResponse).ErrorCode)
		}
	}
	if n.Err() == nil || n.Active() || len(codes) != 1 || codes[0] != kerr.NotController.Code {
		t.Errorf("the answers are %v (error: %v, active: %v), expected NOT_CONTROLLER once, of a node that has stopped", codes, n.Err(), n.Active())
	}
}

// A new controller, too, lets a broker go only when the others know who has taken over.
func TestShutdownOutlastsAController(t *testing.T) {
	o := newOne(t).brokers(2).create("t", nil, []int32{1, 2})
	leave := func(r *kmsg.BrokerHeartbeatRequest) { r.WantShutdown = true }
	o.beat(1, leave)
	o.n.activate()
	if o.beat(1, leave).ShouldShutdown {
		t.Error("gone before the other knows")
	}
	o.beat(2)
	if !o.beat(1, leave).ShouldShutdown {
		t.Error("not gone when the other knows")
	}
}
