package wire

import "github.com/twmb/franz-go/pkg/kmsg"

// ParseSubscription reads what a consumer says of itself with JoinGroup. If the bytes do not fit
// their version, they are read as version 0, with which all versions begin: segmentio's kafka-go
// says 1, and leaves out the partitions that it owns.
func ParseSubscription(b []byte) (s kmsg.ConsumerMemberMetadata, err error) {
	if err = s.ReadFrom(b); err != nil && s.Version > 0 {
		s = kmsg.ConsumerMemberMetadata{}
		err = s.ReadFrom(append([]byte{0, 0}, b[2:]...))
	}
	return s, err
}
