package servers

import (
	"encoding/binary"
	"maps"
	"net"
	"slices"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/wire"
)

func kafkaStages(at *server) []stage {
	k := &kafkaServer{server: at}
	return []stage{
		{"listen", "It takes a connection.", k.listens},
		{"api-versions", "It answers ApiVersions: size, correlation id, and which requests it knows.", k.askVersions},
		{"too-new", "To an ApiVersions of a version that it does not know it says error 35, in version 0.", k.tooNew},
		{"flexible", "It answers ApiVersions in its newest version, too, with compact arrays and tagged fields.", k.flexible},
		{"pieces", "It puts a request together that comes byte by byte.", k.pieces},
		{"pipeline", "It answers three requests that come at once, in their order.", k.pipeline},
		{"two-clients", "It serves a client while another one is in the midst of a request.", k.twoClients},
		{"metadata", "Metadata of no topic names the broker, with the port at which it listens.", k.metadata},
		{"topic", "A topic can be created, and Metadata shows its partition with a leader.", k.makeTopic},
		{"produce", "The first record batch of a partition gets offset 0.", k.produceFirst},
		{"fetch", "Fetch returns the batch byte for byte.", k.fetches},
		{"offsets", "Offsets go on in each topic: after three records comes the fourth. A Fetch may begin in the midst of a batch.", k.goOn},
		{"unknown-topic", "A Fetch of a topic that is none gets an error, and the connection lives on.", k.unknownTopic},
		{"long-poll", "A Fetch at the end waits, and is answered when a record comes or its time is up.", k.longPoll},
		{"lost", "A connection that breaks in the midst of a request hurts nobody, and no record is lost.", k.lost},
		{"list-offsets", "ListOffsets knows the first offset and the next one.", k.listOffsets},
		{"coordinator", "FindCoordinator says who looks after a consumer group.", k.findCoordinator},
		{"join", "The first member that joins a group becomes its leader.", k.join},
		{"sync", "The leader's assignment comes back to the member that it is for.", k.sync},
		{"heartbeat", "A member's heartbeat is taken, and one of another generation is not.", k.heartbeat},
		{"commit", "An offset that a group commits is there for its next client, and for no other group.", k.commit},
	}
}

// kafkaServer is what is known of the server, and what was made there so far.
type kafkaServer struct {
	*server
	offered     map[int16]kmsg.ApiVersionsResponseApiKey // nil: not asked yet
	correlation int32

	topic   string // "": none yet
	id      [16]byte
	brokers int      // how many its Metadata named
	batches [][]byte // as they are to be kept there
	next    int64    // the offset that its next record gets

	group, member string // "": none yet
	generation    int32
	synced        bool
}

// newest are the versions above which a request looks otherwise than the judge writes
// it: topics without names, several groups in one.
var newest = map[int16]int16{produceKey: 12, fetchKey: 12, offsetCommitKey: 9, offsetFetchKey: 7, findCoordinatorKey: 3}

// The keys of requests.
const (
	produceKey         = 0
	fetchKey           = 1
	offsetCommitKey    = 8
	offsetFetchKey     = 9
	findCoordinatorKey = 10
	apiVersionsKey     = 18
)

// speak gives a request the version that both sides know.
func (k *kafkaServer) speak(r kmsg.Request) error {
	if err := k.askVersions(); err != nil {
		return err
	}
	own := wire.Find(r.Key())
	offer, ok := k.offered[r.Key()]
	if !ok {
		return lacking("ApiVersions does not offer " + own.Name + " (key " + strconv.Itoa(int(r.Key())) + ")")
	}
	most := own.Max
	if limit, ok := newest[r.Key()]; ok {
		most = limit
	}
	if (r.Key() == produceKey || r.Key() == fetchKey) && offer.MinVersion > most { // they have topic ids, which we know
		most = min(offer.MinVersion, own.Max)
	}
	version := min(most, offer.MaxVersion)
	if version < max(own.Min, offer.MinVersion) {
		return lacking("the judge speaks " + own.Name + " of versions " + span(own.Min, most) + ", and ApiVersions offers " + span(offer.MinVersion, offer.MaxVersion))
	}
	r.SetVersion(version)
	return nil
}

func span(from, to int16) string { return strconv.Itoa(int(from)) + " to " + strconv.Itoa(int(to)) }

func apiVersions(version int16) *kmsg.ApiVersionsRequest {
	r := kmsg.NewPtrApiVersionsRequest()
	r.Version, r.ClientSoftwareName, r.ClientSoftwareVersion = version, "judge", "1"
	return r
}

// askVersions asks which requests the server knows, once.
func (k *kafkaServer) askVersions() error {
	if k.offered != nil {
		return nil
	}
	l, err := k.connect()
	if err != nil {
		return err
	}
	l.example = &kmsg.ApiVersionsResponse{ApiKeys: []kmsg.ApiVersionsResponseApiKey{{ApiKey: apiVersionsKey, MaxVersion: 4}}}
	r, err := ask[*kmsg.ApiVersionsResponse](l, apiVersions(0))
	if err != nil {
		return err
	}
	l.example = nil
	if r.ErrorCode == errUnsupported { // of version 0: it may know later ones only
		at := slices.IndexFunc(r.ApiKeys, func(a kmsg.ApiVersionsResponseApiKey) bool { return a.ApiKey == apiVersionsKey })
		if at < 0 {
			r.ApiKeys = append(r.ApiKeys, kmsg.ApiVersionsResponseApiKey{ApiKey: apiVersionsKey, MaxVersion: 4})
			return l.wrong(r, "the answer refuses version 0 of ApiVersions and does not say which it takes; expected an entry for key 18")
		}
		if r, err = ask[*kmsg.ApiVersionsResponse](l, apiVersions(min(r.ApiKeys[at].MaxVersion, wire.Find(apiVersionsKey).Max))); err != nil {
			return err
		}
	}
	if code := r.ErrorCode; code != 0 {
		r.ErrorCode = 0
		return l.wrong(r, "ApiVersions is answered with error %d, expected 0", code)
	}
	offered := map[int16]kmsg.ApiVersionsResponseApiKey{}
	for _, a := range r.ApiKeys {
		offered[a.ApiKey] = a
	}
	if _, ok := offered[apiVersionsKey]; !ok {
		r.ApiKeys = append(r.ApiKeys, kmsg.ApiVersionsResponseApiKey{ApiKey: apiVersionsKey, MaxVersion: 4})
		return l.wrong(r, "the list of requests lacks ApiVersions itself, key 18")
	}
	k.offered = offered
	l.conn.Close() // a server that knows one client at a time may need it
	return nil
}

// tooNew asks as a client does that is newer than the server.
func (k *kafkaServer) tooNew() error {
	l, err := k.connect()
	if err != nil {
		return err
	}
	const version = 99
	l.tooNew = true
	// All that the newest version has: kfake reads it before it looks at the version.
	newer := apiVersions(0)
	newer.Version = newer.MaxVersion()
	id, b := k.encode(apiVersions(0))
	b = newer.AppendTo(append(b, 0)) // the header's tags
	binary.BigEndian.PutUint32(b, uint32(len(b)-sizeBytes))
	binary.BigEndian.PutUint16(b[6:], version)
	if err := l.say(b); err != nil {
		return err
	}
	answered, err := l.hear(id, apiVersions(0))
	if err != nil {
		return err
	}
	r := answered.(*kmsg.ApiVersionsResponse)
	if code := r.ErrorCode; code != errUnsupported {
		r.ErrorCode = errUnsupported
		return l.wrong(r, "ApiVersions of version %d is answered with error %d, expected 35 (UNSUPPORTED_VERSION): by it newer clients learn to ask again in an older version", version, code)
	}
	return nil
}

// flexible asks as today's clients do first.
func (k *kafkaServer) flexible() error {
	const since = 3
	r := apiVersions(0)
	if err := k.speak(r); err != nil {
		return err
	}
	if r.Version < since {
		return lacking("ApiVersions offers itself up to version " + strconv.Itoa(int(r.Version)) + ", and clients of today begin with 3 or 4")
	}
	l, err := k.connect()
	if err != nil {
		return err
	}
	example := kmsg.NewPtrApiVersionsResponse()
	example.Version = r.Version
	for _, key := range slices.Sorted(maps.Keys(k.offered)) {
		example.ApiKeys = append(example.ApiKeys, k.offered[key])
	}
	l.example = example
	a, err := ask[*kmsg.ApiVersionsResponse](l, r)
	if err != nil {
		return err
	}
	if code := a.ErrorCode; code != 0 || len(a.ApiKeys) != len(k.offered) {
		return l.wrong(example, "ApiVersions of version %d is answered with error %d and %d requests, expected the %d of version 0", r.Version, code, len(a.ApiKeys), len(k.offered))
	}
	for _, got := range a.ApiKeys {
		if want, ok := k.offered[got.ApiKey]; !ok || got.MinVersion != want.MinVersion || got.MaxVersion != want.MaxVersion {
			return l.wrong(example, "ApiVersions of version %d offers key %d in versions %s, expected the same offers as in version 0", r.Version, got.ApiKey, span(got.MinVersion, got.MaxVersion))
		}
	}
	return nil
}

func (k *kafkaServer) pieces() error {
	l, err := k.connect()
	if err != nil {
		return err
	}
	id, b := k.encode(apiVersions(0))
	if err := l.dribble(b); err != nil {
		return err
	}
	_, err = l.hear(id, apiVersions(0))
	return err
}

func (k *kafkaServer) pipeline() error {
	l, err := k.connect()
	if err != nil {
		return err
	}
	const requests = 3
	var b []byte
	for i := range int32(requests) {
		b = wire.AppendRequest(b, k.correlation+1+i, "judge", apiVersions(0))
	}
	if err := l.say(b); err != nil {
		return err
	}
	for range requests {
		k.correlation++
		if _, err := l.hear(k.correlation, apiVersions(0)); err != nil {
			return err
		}
	}
	return nil
}

func (k *kafkaServer) twoClients() error {
	slow, err := k.connect()
	if err != nil {
		return err
	}
	id, b := k.encode(apiVersions(0))
	if err := slow.say(b[:len(b)/2]); err != nil {
		return err
	}
	quick, err := k.connect()
	if err != nil {
		return err
	}
	if _, err := quick.ask(apiVersions(0)); err != nil {
		return err
	}
	if err := slow.say(b[len(b)/2:]); err != nil {
		return err
	}
	_, err = slow.hear(id, apiVersions(0))
	return err
}

func (k *kafkaServer) metadata() error {
	r := kmsg.NewPtrMetadataRequest()
	r.Topics = []kmsg.MetadataRequestTopic{}
	l, err := k.connectFor(r)
	if err != nil {
		return err
	}
	m, err := ask[*kmsg.MetadataResponse](l, r)
	if err != nil {
		return err
	}
	host, port := k.hostAndPort()
	if len(m.Brokers) == 0 {
		b := kmsg.NewMetadataResponseBroker()
		b.NodeID, b.Host, b.Port = 1, host, port
		m.Brokers = append(m.Brokers, b)
		return l.wrong(m, "Metadata names no broker, expected your server")
	}
	b := &m.Brokers[max(0, slices.IndexFunc(m.Brokers, func(b kmsg.MetadataResponseBroker) bool { return b.Port == port }))]
	if err := l.leadsHere(m, &b.Host, &b.Port); err != nil {
		return err
	}
	return l.answeredOnce()
}

func (k *kafkaServer) hostAndPort() (string, int32) {
	host, text, _ := net.SplitHostPort(k.address)
	port, _ := strconv.Atoi(text)
	return host, int32(port)
}

// leadsHere checks the address that an answer sends clients to. A host has many names,
// so any will do.
func (l *kafkaLine) leadsHere(a kmsg.Response, host *string, port *int32) error {
	name := wire.Find(a.Key()).Name
	rightHost, rightPort := l.k.hostAndPort()
	if *host == "" {
		*host = rightHost
		return l.wrong(a, "%s names no host: clients go where %[1]s sends them", name)
	}
	if came := *port; came != rightPort {
		*port = rightPort
		return l.wrong(a, "%s names port %d, and your server listens at %d: clients go where %[1]s sends them", name, came, rightPort)
	}
	return nil
}

// makeTopic makes a topic of one partition, once: by CreateTopics, or by asking for it
// where servers create topics so.
func (k *kafkaServer) makeTopic() error {
	if k.topic != "" {
		return nil
	}
	name := k.fresh()
	create, look := kmsg.NewPtrCreateTopicsRequest(), kmsg.NewPtrMetadataRequest()
	l, err := k.connectFor(look)
	if err != nil {
		return err
	}
	hint := ". Offer CreateTopics, or create a topic when Metadata asks for it"
	if k.speak(create) == nil {
		hint = ""
		t := kmsg.NewCreateTopicsRequestTopic()
		t.Topic, t.NumPartitions, t.ReplicationFactor = name, 1, 1
		create.Topics, create.TimeoutMillis = append(create.Topics, t), int32(k.wait.Milliseconds())
		made, err := ask[*kmsg.CreateTopicsResponse](l, create)
		if err != nil {
			return err
		}
		if len(made.Topics) != 1 || made.Topics[0].Topic != name {
			t := kmsg.NewCreateTopicsResponseTopic()
			t.Topic = name
			made.Topics = append(made.Topics[:0], t)
			return l.wrong(made, "CreateTopics of one topic is not answered with that topic")
		}
		if code := made.Topics[0].ErrorCode; code != 0 {
			made.Topics[0].ErrorCode = 0
			return l.wrong(made, "CreateTopics is answered with error %d, expected 0", code)
		}
	}
	t := kmsg.NewMetadataRequestTopic()
	t.Topic = &name
	look.Topics, look.AllowAutoTopicCreation = append(look.Topics, t), true
	for until := time.Now().Add(k.wait); ; time.Sleep(50 * time.Millisecond) {
		m, err := ask[*kmsg.MetadataResponse](l, look)
		if err != nil {
			return err
		}
		if isLed(m, name) {
			k.topic, k.id, k.brokers = name, m.Topics[0].TopicID, len(m.Brokers)
			return nil
		}
		if time.Now().After(until) { // a partition may take its time to get a leader
			right := kmsg.NewMetadataResponseTopic()
			if len(m.Topics) > 0 {
				right = m.Topics[0]
			}
			p := kmsg.NewMetadataResponseTopicPartition()
			if len(right.Partitions) > 0 {
				p.LeaderEpoch = right.Partitions[0].LeaderEpoch
			}
			if len(m.Brokers) > 0 {
				p.Leader = m.Brokers[0].NodeID
			}
			p.Replicas, p.ISR = []int32{p.Leader}, []int32{p.Leader}
			right.Topic, right.ErrorCode, right.Partitions = &name, 0, append(right.Partitions[:0], p)
			m.Topics = append(m.Topics[:0], right)
			return l.wrong(m, "Metadata of the topic %s still shows no partition 0 whose leader is one of its brokers after %v%s", name, k.wait, hint)
		}
	}
}

// isLed says whether a client can find the leader of partition 0 of the one topic that it asked for.
func isLed(m *kmsg.MetadataResponse, topic string) bool {
	if len(m.Topics) != 1 {
		return false
	}
	t := &m.Topics[0]
	first := slices.IndexFunc(t.Partitions, func(p kmsg.MetadataResponseTopicPartition) bool { return p.Partition == 0 })
	if t.Topic == nil || *t.Topic != topic || t.ErrorCode != 0 || first < 0 {
		return false
	}
	p := &t.Partitions[first]
	return p.ErrorCode == 0 && p.Leader >= 0 && slices.ContainsFunc(m.Brokers, func(b kmsg.MetadataResponseBroker) bool { return b.NodeID == p.Leader })
}
