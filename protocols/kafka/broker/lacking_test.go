package broker_test

import (
	"testing"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/kafkatest"
	"grapevine/protocols/kafka/wire"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Who asks for what we lack gets the error of an Apache Kafka that was set up
// without it.
func TestWhatWeLackIsRefusedAsByKafka(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	create(t, c, 1, "t", 1, 1)
	move := func(dir string, partition int32) *kmsg.AlterReplicaLogDirsRequest {
		return &kmsg.AlterReplicaLogDirsRequest{Dirs: []kmsg.AlterReplicaLogDirsRequestDir{{Dir: dir, Topics: []kmsg.AlterReplicaLogDirsRequestDirTopic{{Topic: "t", Partitions: []int32{partition}}}}}}
	}
	for _, x := range []struct {
		request kmsg.Request
		want    *kerr.Error
	}{
		{&kmsg.SASLHandshakeRequest{Mechanism: "PLAIN"}, kerr.IllegalSaslState},
		{&kmsg.SASLAuthenticateRequest{SASLAuthBytes: []byte("\x00me\x00secret")}, kerr.IllegalSaslState},
		{&kmsg.DescribeACLsRequest{}, kerr.SecurityDisabled},
		{&kmsg.CreateACLsRequest{Creations: make([]kmsg.CreateACLsRequestCreation, 1)}, kerr.SecurityDisabled},
		{&kmsg.DeleteACLsRequest{Filters: make([]kmsg.DeleteACLsRequestFilter, 1)}, kerr.SecurityDisabled},
		{&kmsg.CreateDelegationTokenRequest{}, kerr.DelegationTokenRequestNotAllowed},
		{&kmsg.RenewDelegationTokenRequest{}, kerr.DelegationTokenRequestNotAllowed},
		{&kmsg.ExpireDelegationTokenRequest{}, kerr.DelegationTokenRequestNotAllowed},
		{&kmsg.DescribeDelegationTokenRequest{}, kerr.DelegationTokenRequestNotAllowed},
		{&kmsg.DescribeUserSCRAMCredentialsRequest{Users: []kmsg.DescribeUserSCRAMCredentialsRequestUser{{Name: "me"}}}, kerr.ResourceNotFound},
		{&kmsg.AlterUserSCRAMCredentialsRequest{Deletions: []kmsg.AlterUserSCRAMCredentialsRequestDeletion{{Name: "me"}}}, kerr.UnsupportedSaslMechanism},
		{&kmsg.ConsumerGroupHeartbeatRequest{Group: "g"}, kerr.UnsupportedVersion},
		{move("/elsewhere", 0), kerr.LogDirNotFound},
		{move("/", 1), kerr.ReplicaNotAvailable},
		{move("/", 0), nil},
	} {
		answer, err := c.Ask(0, x.request)
		if err != nil {
			t.Errorf("%T: %v", x.request, err)
			continue
		}
		var code int16
		switch r := answer.(type) {
		case *kmsg.SASLHandshakeResponse:
			code = r.ErrorCode
		case *kmsg.SASLAuthenticateResponse:
			code = r.ErrorCode
		case *kmsg.ConsumerGroupHeartbeatResponse:
			code = r.ErrorCode
		case *kmsg.DescribeACLsResponse:
			code = r.ErrorCode
		case *kmsg.CreateACLsResponse:
			code = r.Results[0].ErrorCode
		case *kmsg.DeleteACLsResponse:
			code = r.Results[0].ErrorCode
		case *kmsg.CreateDelegationTokenResponse:
			code = r.ErrorCode
		case *kmsg.RenewDelegationTokenResponse:
			code = r.ErrorCode
		case *kmsg.ExpireDelegationTokenResponse:
			code = r.ErrorCode
		case *kmsg.DescribeDelegationTokenResponse:
			code = r.ErrorCode
		case *kmsg.DescribeUserSCRAMCredentialsResponse:
			code = r.Results[0].ErrorCode
		case *kmsg.AlterUserSCRAMCredentialsResponse:
			code = r.Results[0].ErrorCode
		case *kmsg.AlterReplicaLogDirsResponse:
			code = r.Topics[0].Partitions[0].ErrorCode
		}
		if kerr.TypedErrorForCode(code) != x.want {
			t.Errorf("%T: %v, expected %v", x.request, kerr.ErrorForCode(code), x.want)
		}
	}
}

// Every request that a client of today knows is either told of by ApiVersions, or
// one of those for which Kafka would hang up as well, and clients know better
// than to send it.
func TestEveryRequestOfClientsIsDecided(t *testing.T) {
	untold := map[int16]string{48: "quotas", 49: "quotas", 57: "features", 69: "KIP-848", 74: "resources of telemetry and groups"}
	for _, keys := range []struct {
		from, to int16
		why      string
	}{
		{4, 7, "of ZooKeeper's time"}, {52, 54, "the quorum's"}, {56, 56, "the controller's"}, {58, 59, "the quorum's"}, {62, 63, "the controller's"},
		{27, 27, "the coordinators'"}, {67, 67, "the controller's"}, {70, 70, "the controller's"}, {71, 72, "telemetry"}, {73, 73, "the controller's"}, {76, 79, "share groups"},
		{80, 82, "the quorum's"}, {83, 87, "share groups"}, {88, 89, "streams groups"}, {90, 92, "share groups"}, {93, 93, "streams groups"}, {94, 94, "the quorum's"},
	} {
		for key := keys.from; key <= keys.to; key++ {
			untold[key] = keys.why
		}
	}
	k := newAlone(t, broker.Limits{})
	conn := k.Accept(k.now, 1)
	asked := kmsg.NewPtrApiVersionsRequest()
	k.Receive(k.now, conn, wire.AppendRequest(nil, 1, "", asked))
	_, answer, err := wire.ParseResponse(k.drain(conn)[4:], asked)
	if err != nil {
		t.Fatal(err)
	}
	told := map[int16]bool{}
	for _, a := range answer.(*kmsg.ApiVersionsResponse).ApiKeys {
		told[a.ApiKey] = true
	}
	for key := range int16(kmsg.MaxKey + 1) {
		if why, ok := untold[key]; ok == told[key] {
			t.Errorf("%s (%d): told of %v, though it is %q", kmsg.Key(key).Name(), key, told[key], why)
		}
	}
}

// Consumers of kafkajs, which asks in version 6, give up at any error but the first; kafka-ts at any but the second.
func TestATopicToCome(t *testing.T) {
	k := newAlone(t, broker.Limits{})
	conn := k.Accept(k.now, 1)
	for _, c := range []struct {
		name    string
		version int16
		create  bool
		want    *kerr.Error
	}{
		{"to-come", 6, true, kerr.LeaderNotAvailable},
		{"to-come-too", 12, true, kerr.UnknownTopicOrPartition},
		{"unknown", 6, false, kerr.UnknownTopicOrPartition},
	} {
		asked := &kmsg.MetadataRequest{Version: c.version, AllowAutoTopicCreation: c.create, Topics: []kmsg.MetadataRequestTopic{{Topic: &c.name}}}
		k.Receive(k.now, conn, wire.AppendRequest(nil, 1, "", asked))
		_, answer, err := wire.ParseResponse(k.drain(conn)[4:], asked)
		if err != nil {
			t.Fatal(err)
		}
		if got := answer.(*kmsg.MetadataResponse).Topics[0].ErrorCode; got != c.want.Code {
			t.Errorf("%s: %v, expected %v", c.name, kerr.ErrorForCode(got), c.want)
		}
	}
}
