package dissect

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/wire"
)

func TestTagAndSize(t *testing.T) {
	fetch := kmsg.NewPtrFetchRequest()
	fetch.SetVersion(12)
	fetch.ClusterID = kmsg.StringPtr("grapevine")
	const want = "tag and size=0, 10 bytes\ncluster_id=grapevine"
	if got := strings.Join(flat(Requests(wire.AppendRequest(nil, 1, "grape", fetch))), "\n"); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nexpected at its end\n%s", got, want)
	}
}
