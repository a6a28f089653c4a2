package assign

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/wire"
)

// Lead is a leader's work: it reads the members that have joined, and works out their plan. Unlike
// Assign, it knows who has lost its last partitions, and does not wait for those to be given back.
func Lead(protocol string, joined []kmsg.JoinGroupResponseMember, topics []Topic) ([]Member, Plan) {
	members, owners := make([]Member, len(joined)), make([]Member, len(joined))
	for i := range joined {
		members[i], owners[i].Owned = readMember(&joined[i])
	}
	if protocol != CooperativeSticky {
		return members, Assign(protocol, members, topics)
	}
	plan := Assign(Sticky, members, topics)
	withhold(plan, owners)
	return members, plan
}

// ReadMember reads what a member said of itself with JoinGroup. What makes no
// sense is left out: such a member gets nothing.
func ReadMember(from *kmsg.JoinGroupResponseMember) Member {
	m, _ := readMember(from)
	return m
}

// readMember also returns what the member owns now. If that is nothing, Owned is what it had last.
func readMember(from *kmsg.JoinGroupResponseMember) (m Member, owns []Partition) {
	m = Member{ID: from.MemberID, Generation: -1}
	if from.InstanceID != nil {
		m.InstanceID = *from.InstanceID
	}
	meta, err := wire.ParseSubscription(from.ProtocolMetadata)
	if err != nil {
		return m, nil
	}
	m.Topics = meta.Topics
	slices.Sort(m.Topics)
	m.Generation = meta.Generation
	for _, t := range meta.OwnedPartitions {
		for _, p := range t.Partitions {
			m.Owned = append(m.Owned, Partition{t.Topic, p})
		}
	}
	owns = m.Owned
	var old kmsg.StickyMemberMetadata
	if len(m.Owned) == 0 && len(meta.UserData) > 0 && old.ReadFrom(meta.UserData) == nil {
		m.Generation = old.Generation
		for _, t := range old.CurrentAssignment {
			for _, p := range t.Partitions {
				m.Owned = append(m.Owned, Partition{t.Topic, p})
			}
		}
	}
	return m, owns
}

// AppendOwned appends what a member of a sticky group says of what it owned
// last, sorted, and in which generation.
func AppendOwned(dst []byte, owned []Partition, generation int32) []byte {
	var meta kmsg.StickyMemberMetadata
	meta.Generation = generation
	for _, p := range owned {
		if n := len(meta.CurrentAssignment); n == 0 || meta.CurrentAssignment[n-1].Topic != p.Topic {
			meta.CurrentAssignment = append(meta.CurrentAssignment, kmsg.StickyMemberMetadataCurrentAssignment{Topic: p.Topic})
		}
		last := &meta.CurrentAssignment[len(meta.CurrentAssignment)-1]
		last.Partitions = append(last.Partitions, p.Partition)
	}
	return meta.AppendTo(dst)
}

// Encode makes of a plan what SyncGroup takes.
func Encode(members []Member, plan Plan) []kmsg.SyncGroupRequestGroupAssignment {
	encoded := make([]kmsg.SyncGroupRequestGroupAssignment, 0, len(members))
	for i := range members {
		var a kmsg.ConsumerMemberAssignment
		for _, p := range plan[i] {
			if n := len(a.Topics); n == 0 || a.Topics[n-1].Topic != p.Topic {
				a.Topics = append(a.Topics, kmsg.ConsumerMemberAssignmentTopic{Topic: p.Topic})
			}
			last := &a.Topics[len(a.Topics)-1]
			last.Partitions = append(last.Partitions, p.Partition)
		}
		encoded = append(encoded, kmsg.SyncGroupRequestGroupAssignment{MemberID: members[i].ID, MemberAssignment: a.AppendTo(nil)})
	}
	return encoded
}
