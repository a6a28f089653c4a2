package controller

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// placeTopic says who gets the partitions of a new topic: as the request says,
// or by place.
func (a *active) placeTopic(in *kmsg.CreateTopicsRequestTopic) (placement [][]int32, bad *refusal) {
	if len(in.ReplicaAssignment) > 0 {
		return a.assigned(in)
	}
	partitions, factor := int(in.NumPartitions), int(in.ReplicationFactor)
	if partitions == -1 {
		partitions = a.defaultOf("num.partitions")
	}
	if factor == -1 {
		factor = a.defaultOf("default.replication.factor")
	}
	switch {
	case partitions <= 0:
		return nil, refusef(kerr.InvalidPartitions, "Number of partitions was set to an invalid non-positive value.")
	case partitions > a.n.c.MaxPartitions:
		return nil, refusef(kerr.PolicyViolation, "Too many partitions: %d were asked for, at most %d are allowed", partitions, a.n.c.MaxPartitions)
	case factor <= 0:
		return nil, refusef(kerr.InvalidReplicationFactor, "Replication factor was set to an invalid non-positive value.")
	}
	return a.place(partitions, factor)
}

// place gives partitions to the brokers that live, in turn, from a random one
// on, or from the first. The others of a partition follow its first, at a distance that grows
// with each turn, so that not always the same two share partitions. With OnFenced, replicas
// for which no living broker is left go to fenced ones, which catch up when they are back.
func (a *active) place(partitions, factor int) (placement [][]int32, bad *refusal) {
	var brokers, fenced []int32
	for _, b := range a.image.Brokers() {
		if b.Active() {
			brokers = append(brokers, b.ID)
		} else if b.Fenced && a.n.c.OnFenced {
			fenced = append(fenced, b.ID)
		}
	}
	n := len(brokers)
	if n > 0 && len(fenced) > 0 && factor > n+len(fenced) {
		return nil, refusef(kerr.InvalidReplicationFactor, "Unable to replicate the partition %d time(s): The target replication factor of %d cannot be reached because only %d broker(s) are registered.", factor, factor, n+len(fenced))
	}
	if n == 0 || factor > n+len(fenced) {
		return nil, refusef(kerr.InvalidReplicationFactor, "Unable to replicate the partition %d time(s): The target replication factor of %d cannot be reached because only %d broker(s) are registered and active.", factor, factor, n)
	}
	luck := a.n.c.Rand()
	start, shift := int(luck%uint64(n)), int(luck>>32%uint64(n))
	if a.n.c.FromFirst {
		start, shift = 0, 0
	}
	for p := range partitions {
		first := (start + p) % n
		replicas := []int32{brokers[first]}
		turn := shift + p/n
		for r := range min(factor, n) - 1 {
			replicas = append(replicas, brokers[(first+1+(turn+r)%(n-1))%n])
		}
		for r := range factor - n {
			replicas = append(replicas, fenced[(p+r)%len(fenced)])
		}
		placement = append(placement, replicas)
	}
	return placement, nil
}

// assigned reads the assignment that a request makes.
func (a *active) assigned(in *kmsg.CreateTopicsRequestTopic) (placement [][]int32, bad *refusal) {
	switch {
	case in.ReplicationFactor != -1:
		return nil, refusef(kerr.InvalidRequest, "A manual partition assignment was specified, but replication factor was not set to -1.")
	case in.NumPartitions != -1:
		return nil, refusef(kerr.InvalidRequest, "A manual partition assignment was specified, but numPartitions was not set to -1.")
	}
	placement = make([][]int32, len(in.ReplicaAssignment))
	for _, one := range in.ReplicaAssignment {
		if one.Partition < 0 || int(one.Partition) >= len(placement) {
			return nil, refusef(kerr.InvalidReplicaAssignment, "partitions should be a consecutive 0-based integer sequence")
		}
		if placement[one.Partition] != nil {
			return nil, refusef(kerr.InvalidReplicaAssignment, "Found multiple manual partition assignments for partition %d", one.Partition)
		}
		placement[one.Partition] = append([]int32{}, one.Replicas...)
	}
	return placement, a.checkAssignment(placement, len(placement[0]))
}

// checkAssignment says what is wrong with partitions placed by hand.
func (a *active) checkAssignment(placement [][]int32, factor int) *refusal {
	for _, replicas := range placement {
		if len(replicas) != factor {
			return refusef(kerr.InvalidReplicaAssignment, "The manual partition assignment includes a partition with %d replica(s), but this is not consistent with previous partitions, which have %d replica(s).", len(replicas), factor)
		}
		if bad := a.checkReplicas(replicas); bad != nil {
			return bad
		}
		if !slices.ContainsFunc(replicas, func(b int32) bool { return a.image.Broker(b).Active() }) {
			return refusef(kerr.InvalidReplicaAssignment, "All brokers specified in the manual partition assignment %v are fenced or in controlled shutdown.", replicas)
		}
	}
	return nil
}

// checkReplicas says what is wrong with the replicas of one partition.
func (a *active) checkReplicas(replicas []int32) *refusal {
	switch {
	case len(replicas) == 0:
		return refusef(kerr.InvalidReplicaAssignment, "The manual partition assignment includes an empty replica list.")
	case repeats(replicas):
		return refusef(kerr.InvalidReplicaAssignment, "The manual partition assignment includes a broker more than once: %v", replicas)
	}
	for _, b := range replicas {
		if a.image.Broker(b) == nil {
			return refusef(kerr.InvalidReplicaAssignment, "The manual partition assignment includes broker %d, but no such broker is registered.", b)
		}
	}
	return nil
}
