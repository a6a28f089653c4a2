package servers

import (
	"cmp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Kafka's error codes.
const (
	errUnknownTopic = 3
	errNoLeader     = 5
	errNotLeader    = 6
	errLoading      = 14
	errNotAvailable = 15
	errNotHere      = 16
	errGeneration   = 22
	errUnsupported  = 35
	errNeedsID      = 79
	errUnknownID    = 100
)

// comeAgain says whether an answer is that of a leader or a coordinator that is not ready yet.
func comeAgain(answer kmsg.Response) bool {
	code := errorOf(answer)
	return slices.Contains([]int16{errNoLeader, errNotLeader, errLoading, errNotAvailable, errNotHere}, code) ||
		code == errUnknownTopic && answer.Key() == produceKey // its leader may not have heard of a new topic
}

// errorOf is the error of a leader's or a coordinator's answer.
func errorOf(answer kmsg.Response) (code int16) {
	switch a := answer.(type) {
	case *kmsg.ProduceResponse:
		if len(a.Topics) > 0 && len(a.Topics[0].Partitions) > 0 {
			code = a.Topics[0].Partitions[0].ErrorCode
		}
	case *kmsg.FetchResponse:
		if len(a.Topics) > 0 && len(a.Topics[0].Partitions) > 0 {
			code = a.Topics[0].Partitions[0].ErrorCode
		}
	case *kmsg.ListOffsetsResponse:
		if len(a.Topics) > 0 && len(a.Topics[0].Partitions) > 0 {
			code = a.Topics[0].Partitions[0].ErrorCode
		}
	case *kmsg.OffsetCommitResponse:
		if len(a.Topics) > 0 && len(a.Topics[0].Partitions) > 0 {
			code = a.Topics[0].Partitions[0].ErrorCode
		}
	case *kmsg.OffsetFetchResponse:
		code = a.ErrorCode
		if len(a.Topics) > 0 && len(a.Topics[0].Partitions) > 0 {
			code = cmp.Or(code, a.Topics[0].Partitions[0].ErrorCode)
		}
	case *kmsg.FindCoordinatorResponse:
		code = a.ErrorCode
	case *kmsg.JoinGroupResponse:
		code = a.ErrorCode
	case *kmsg.SyncGroupResponse:
		code = a.ErrorCode
	case *kmsg.HeartbeatResponse:
		code = a.ErrorCode
	}
	return code
}
