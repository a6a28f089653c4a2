package dissect

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/wire"
)

// segmentio's kafka-go says version 1, and writes the fields of version 0.
func TestSubscriptionOfKafkaGo(t *testing.T) {
	const said = "\x00\x01" + "\x00\x00\x00\x01\x00\x05fruit" + "\xff\xff\xff\xff"
	for metadata, named := range map[string]bool{said: true, said + "\x00": false, said[:len(said)-1]: false} {
		request := wire.AppendRequest(nil, 1, "kafka-go", &kmsg.JoinGroupRequest{Version: 1, ProtocolType: "consumer",
			Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: []byte(metadata)}}})
		list := Requests(request)
		gaps(t, list, len(request))
		got := strings.Join(flat(list), "\n")
		if strings.Contains(got, "user_data=null") != named || strings.Contains(got, "owned_partitions") {
			t.Errorf("%q, expected by the fields of version 0: %v\n%s", metadata, named, got)
		}
	}
}
