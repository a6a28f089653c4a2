package servers

import (
	"bytes"
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func (k *kafkaServer) findCoordinator() error {
	r := kmsg.NewPtrFindCoordinatorRequest()
	r.CoordinatorKey = k.fresh()
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	a, err := ask[*kmsg.FindCoordinatorResponse](l, r)
	if err != nil {
		return err
	}
	if code := a.ErrorCode; code != 0 {
		a.ErrorCode = 0
		return l.wrong(a, "FindCoordinator is answered with error %d, expected 0 and your server's address", code)
	}
	return l.leadsHere(a, &a.Host, &a.Port)
}

// join makes a group with one member, once.
func (k *kafkaServer) join() error {
	if k.member != "" {
		return nil
	}
	const protocol = "range"
	r := kmsg.NewPtrJoinGroupRequest()
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	group := k.fresh()
	if find := kmsg.NewPtrFindCoordinatorRequest(); k.speak(find) == nil { // some make the group's home then
		find.CoordinatorKey = group
		if _, err := ask[*kmsg.FindCoordinatorResponse](l, find); err != nil {
			return err
		}
	}
	p := kmsg.NewJoinGroupRequestProtocol()
	subscription := kmsg.ConsumerMemberMetadata{Topics: []string{cmp.Or(k.topic, group)}} // a server may read it
	p.Name, p.Metadata = protocol, subscription.AppendTo(nil)
	r.Group, r.ProtocolType, r.Protocols = group, "consumer", append(r.Protocols, p)
	r.SessionTimeoutMillis, r.RebalanceTimeoutMillis = 30_000, 30_000
	a, err := ask[*kmsg.JoinGroupResponse](l, r)
	if err == nil && a.ErrorCode == errNeedsID { // since version 4 a member gets its id first
		r.MemberID = a.MemberID
		a, err = ask[*kmsg.JoinGroupResponse](l, r)
	}
	if err != nil {
		return err
	}
	came := a.ErrorCode
	right := came == 0 && a.MemberID != "" && a.LeaderID == a.MemberID && a.Protocol != nil && *a.Protocol == protocol &&
		len(a.Members) == 1 && a.Members[0].MemberID == a.MemberID && bytes.Equal(a.Members[0].ProtocolMetadata, p.Metadata)
	if !right {
		if a.MemberID == "" {
			a.MemberID = "member-1"
		}
		m, name := kmsg.NewJoinGroupResponseMember(), protocol
		m.MemberID, m.ProtocolMetadata = a.MemberID, p.Metadata
		a.ErrorCode, a.LeaderID, a.Protocol, a.Members = 0, a.MemberID, &name, append(a.Members[:0], m)
		return l.wrong(a, "JoinGroup of a group's first member is answered with error %d, expected that the member leads the group, and gets the list of members with what they said", came)
	}
	if a.SkipAssignment || differs(a.ProtocolType, r.ProtocolType) {
		a.SkipAssignment, a.ProtocolType = false, &r.ProtocolType
		return l.wrong(a, "JoinGroup names another protocol type than its request, or tells the leader of a new group to skip the assignment")
	}
	k.group, k.member, k.generation = group, a.MemberID, a.Generation
	return l.answeredOnce()
}

// differs is for a field that may be null.
func differs(got *string, want string) bool { return got != nil && *got != want }

func (k *kafkaServer) sync() error {
	if k.synced {
		return nil
	}
	if err := k.join(); err != nil {
		return err
	}
	r := kmsg.NewPtrSyncGroupRequest()
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	assignment := kmsg.ConsumerMemberAssignment{Topics: []kmsg.ConsumerMemberAssignmentTopic{{Topic: cmp.Or(k.topic, k.group), Partitions: []int32{0}}}}
	kind, protocol, plan := "consumer", "range", assignment.AppendTo(nil)
	m := kmsg.NewSyncGroupRequestGroupAssignment()
	m.MemberID, m.MemberAssignment = k.member, plan
	r.Group, r.MemberID, r.Generation, r.GroupAssignment = k.group, k.member, k.generation, append(r.GroupAssignment, m)
	r.ProtocolType, r.Protocol = &kind, &protocol
	a, err := ask[*kmsg.SyncGroupResponse](l, r)
	if err != nil {
		return err
	}
	if code := a.ErrorCode; code != 0 || !bytes.Equal(a.MemberAssignment, plan) {
		a.ErrorCode, a.MemberAssignment = 0, plan
		return l.wrong(a, "SyncGroup is answered with error %d, expected 0 and what the leader has assigned to this member, as it came", code)
	}
	if differs(a.ProtocolType, kind) || differs(a.Protocol, protocol) {
		a.ProtocolType, a.Protocol = &kind, &protocol
		return l.wrong(a, "SyncGroup names another protocol than the group's, expected the type %q and the name %q", kind, protocol)
	}
	k.synced = true
	return l.answeredOnce()
}

func (k *kafkaServer) heartbeat() error {
	if err := k.sync(); err != nil {
		return err
	}
	r := kmsg.NewPtrHeartbeatRequest()
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	for _, c := range []struct {
		generation int32
		want       int16
	}{{k.generation, 0}, {k.generation + 5, errGeneration}} {
		r.Group, r.MemberID, r.Generation = k.group, k.member, c.generation
		a, err := ask[*kmsg.HeartbeatResponse](l, r)
		if err != nil {
			return err
		}
		if code := a.ErrorCode; code != c.want {
			a.ErrorCode = c.want
			return l.wrong(a, "a heartbeat of generation %d is answered with error %d, expected %d: the group is at generation %d", c.generation, code, c.want, k.generation)
		}
	}
	return nil
}

func (k *kafkaServer) commit() error {
	if _, err := k.produce("tea", "coffee", "cocoa", "the bill"); err != nil {
		return err
	}
	if err := k.sync(); err != nil {
		return err
	}
	// The later offset is neither the number of commits nor the log's end.
	for _, offset := range []int64{1, 3} {
		if err := k.commitAt(offset); err != nil {
			return err
		}
	}
	return k.noCommit()
}

// offsetFetch asks what a group has committed of the judge's partition.
func (k *kafkaServer) offsetFetch(group string) *kmsg.OffsetFetchRequest {
	r, t := kmsg.NewPtrOffsetFetchRequest(), kmsg.NewOffsetFetchRequestTopic()
	t.Topic, t.Partitions = k.topic, []int32{0}
	r.Group, r.Topics = group, append(r.Topics, t)
	return r
}

// commitAt commits an offset, and asks for it on another connection.
func (k *kafkaServer) commitAt(offset int64) error {
	r, back := kmsg.NewPtrOffsetCommitRequest(), k.offsetFetch(k.group)
	l, err := k.connectFor(r, back)
	if err != nil {
		return err
	}
	t, p := kmsg.NewOffsetCommitRequestTopic(), kmsg.NewOffsetCommitRequestTopicPartition()
	p.Offset = offset
	t.Topic, t.Partitions = k.topic, append(t.Partitions, p)
	r.Group, r.MemberID, r.Generation, r.Topics = k.group, k.member, k.generation, append(r.Topics, t)
	a, err := ask[*kmsg.OffsetCommitResponse](l, r)
	if err != nil {
		return err
	}
	if len(a.Topics) != 1 || len(a.Topics[0].Partitions) != 1 {
		return l.fault("OffsetCommit for one partition is not answered with one")
	}
	if err := k.namesPartition(l, a, &a.Topics[0].Topic, nil, &a.Topics[0].Partitions[0].Partition); err != nil {
		return err
	}
	if code := a.Topics[0].Partitions[0].ErrorCode; code != 0 {
		a.Topics[0].Partitions[0].ErrorCode = 0
		return l.wrong(a, "OffsetCommit is answered with error %d, expected 0", code)
	}
	if err := l.answeredOnce(); err != nil {
		return err
	}
	l.conn.Close()
	if l, err = k.connect(); err != nil {
		return err
	}
	b, err := ask[*kmsg.OffsetFetchResponse](l, back)
	if err != nil {
		return err
	}
	if len(b.Topics) != 1 || len(b.Topics[0].Partitions) != 1 {
		return l.fault("OffsetFetch of one partition is not answered with one")
	}
	if err := k.namesPartition(l, b, &b.Topics[0].Topic, nil, &b.Topics[0].Partitions[0].Partition); err != nil {
		return err
	}
	got := &b.Topics[0].Partitions[0]
	if code, came := cmp.Or(b.ErrorCode, got.ErrorCode), got.Offset; code != 0 || came != offset {
		b.ErrorCode, got.ErrorCode, got.Offset = 0, 0, offset
		return l.wrong(b, "OffsetFetch says offset %d with error %d, expected offset %d, which the group has committed last", came, code, offset)
	}
	if err := l.answeredOnce(); err != nil {
		return err
	}
	l.conn.Close()
	return nil
}

// noCommit asks for the offset of a group that has committed nothing.
func (k *kafkaServer) noCommit() error {
	r := k.offsetFetch(k.fresh())
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	b, err := ask[*kmsg.OffsetFetchResponse](l, r)
	if err != nil {
		return err
	}
	if b.ErrorCode != 0 || len(b.Topics) == 0 || len(b.Topics[0].Partitions) == 0 {
		return nil // a server may say that it knows no such group
	}
	if got := &b.Topics[0].Partitions[0]; got.ErrorCode == 0 && got.Offset >= 0 {
		offset := got.Offset
		got.Offset = -1
		return l.wrong(b, "OffsetFetch says offset %d for a group that has committed nothing, expected -1: then its consumers choose where to begin", offset)
	}
	return nil
}
