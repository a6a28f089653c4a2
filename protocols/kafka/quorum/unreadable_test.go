package quorum

import (
	"errors"
	"testing"

	"grapevine/protocols/kafka/log"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// unreadable is a disk whose reads fail once it has an error.
type unreadable struct {
	*log.Memory
	err error
}

func (d *unreadable) ReadAt(now int64, file string, b []byte, offset int64) (int, int64, error) {
	if d.err != nil {
		return 0, 0, d.err
	}
	return d.Memory.ReadAt(now, file, b, offset)
}

// A leader that cannot read what is fetched stops, and says why.
func TestALeaderThatCannotRead(t *testing.T) {
	d := &unreadable{Memory: log.NewMemory()}
	c := Config{Self: 1, Voters: []int32{1}, Rand: func() uint64 { return 0 }}
	var n *Node
	for range 2 { // the second life has not the whole log in its tail
		var err error
		if n, err = New(0, c, d); err != nil {
			t.Fatal(err)
		}
	}
	d.err = errors.New("a bad sector")
	r := kmsg.NewPtrFetchRequest()
	r.ReplicaID = 2
	r.Topics = []kmsg.FetchRequestTopic{{Topic: Topic, Partitions: []kmsg.FetchRequestTopicPartition{kmsg.NewFetchRequestTopicPartition()}}}
	n.Handle(0, 1, r)
	if n.Err() == nil || n.State() == Leader {
		t.Errorf("it is %v with the error %v, expected to have stopped", n.State(), n.Err())
	}
}
