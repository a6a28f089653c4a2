package main

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"

	"grapevine/tests/e2e/browser"
)

// A figure is one line of the table.
type figure struct {
	name   string
	value  float64
	unit   string
	target string // "" when there is none
	at     string // the setting it was measured at
}

// measures are all there are; each returns one line or several.
var measures = []struct {
	name string
	take func(*bench) []figure
}{
	{"first visit", firstVisit(1.5, "", "gossip")},
	{"first visit, plain host", plainVisit},
	{"first visit trees", firstVisit(1.5, "#gossip/trees", "broadcast trees")},
	{"first visit RPC", firstVisit(1.7, "#rpc/call", "our own RPC")},
	{"first visit gRPC", firstVisit(1.7, "#rpc/grpc", "gRPC")},
	{"first visit Kafka", firstVisit(1.9, "#queue/kafka", "Kafka")},
	{"first visit ActiveMQ", firstVisit(1.7, "#queue/activemq", "ActiveMQ")},
	{"first visit RabbitMQ", firstVisit(1.8, "#queue/rabbitmq", "RabbitMQ")},
	{"first visit ZeroMQ", firstVisit(1.7, "#queue/zeromq", "ZeroMQ")},
	{"first visit frameworks", firstVisit(1.8, "#rpc/frameworks", "gRPC, Thrift and Dubbo side by side")},
	{"first visit city", firstVisit(1.8, "#city/shop", "gossip, gRPC and STOMP in one city")},
	{"first visit own", firstVisit(3.7, "#own/echo", "students' own nodes")},
	{"first visit compare", firstVisit(2.6, "#queue/compare", "four queues side by side")},
	{"frames 1,000", frames("gossip/faults?n=1000&delay=5500ms&crash=0%25&loss=0%25&cut=0s", 60)},
	{"frames 10,000", frames("gossip/faults?n=10000", 50)},
	{"frames trees", frames("gossip/trees?n=10000", 50)},
	{"frames 100,000", frames("gossip/faults?n=100000", 30)},
	{"frames 40 cards", frames("rpc/registry?clients=16&servers=23&think=20ms", 60)},
	{"frames 4 lanes", frames("queue/compare", 60)},
	{"speed", speed},
	{"seek gossip", seek("gossip/faults?n=20000&fanout=3&loss=0%25&cut=0s")},
	{"seek Kafka replicas", seek("queue/kafka-replicas?faults=none&records=60000&every=10ms")},
	{"seek Thrift", seek("rpc/thrift?calls=60000")},
	{"a million nodes", million},
	{"memory", memory},
	{"calls", rate("remote calls", "of our own", "returned", "rpc/call?transport=stream&clients=10&servers=3&calls=5000&stub=0s&execute=0s&think=0s&delay=100us", 20_000)},
	{"gRPC calls", rate("remote calls", "gRPC, unary", "ok", "rpc/grpc?kind=unary&clients=10&servers=3&tasks=16&calls=10000&work=0s&read=0s&gap=0s&think=0s", 5_000)},
	{"Thrift calls", rate("remote calls", "Thrift, binary in frames", "placed", "rpc/thrift?protocol=binary&clients=10&servers=3&calls=10000&sold-out=0&work=0s&think=0s&delay=100us", 20_000)},
	{"Dubbo calls", rate("remote calls", "Dubbo, Hessian 2", "placed", "rpc/dubbo?consumers=10&providers=3&calls=5000&work=0s&think=1ms&delay=100us&do=", 15_000)},
	{"records", rate("records", "acks=all, 3 brokers", "acked", "queue/kafka-replicas?faults=none&partitions=6&producers=4&records=50000&every=0s&size=100&delay=100us", 50_000)},
	{"messages", rate("messages", "persistent, confirmed, 2 mirrors", "acked", "queue/rabbitmq-mirrors?producers=2&messages=50000&every=0s&work=0s&prefetch=1000&from=0s&delay=100us&do=", 30_000)},
	{"trials", trials("queue/kafka-replicas", 2)},
	{"trials own draft", trials("own/broadcast?nodes=25", 2)},
	{"trials own answer", trials("own/broadcast?program=answer&nodes=25", 2)},
	{"bridge gRPC", grpcPair.bridged},
	{"bridge Kafka", kafkaPair.bridged},
	{"bridge RabbitMQ", rabbitPair.bridged},
	{"bridge Thrift", thriftPair.bridged},
	{"bridge Dubbo", dubboPair.bridged},
	{"bridge ZeroMQ", zeromqPair.bridged},
}

// bench is what the measures share.
type bench struct {
	t    *browser.Program
	root string
	dir  string // of the site, compressed as for a real host
	site string // its address
}

func main() {
	t := &browser.Program{Name: "bench"}
	defer t.Close()
	b := &bench{t: t, root: browser.Root(t), dir: browser.Built(t, "bench")}
	b.site = browser.ServeFolder(t, b.dir)
	wanted := strings.Join(os.Args[1:], " ")
	fmt.Printf("%s/%s, %d cores, %s; %s\n\n", runtime.GOOS, runtime.GOARCH, runtime.NumCPU(), runtime.Version(), load())
	fmt.Printf("%-34s %9s %-10s %-8s %s\n", "figure", "value", "unit", "target", "setting")
	taken := 0
	for _, m := range measures {
		if !strings.Contains(m.name, wanted) {
			continue
		}
		taken++
		for _, f := range m.take(b) {
			fmt.Printf("%-34s %9.4g %-10s %-8s %s\n", f.name, f.value, f.unit, f.target, f.at)
		}
	}
	if taken == 0 {
		t.Fatalf("no figure has %q in its name", wanted)
	}
	fmt.Printf("\n%s\n", load())
}

// load says how busy the machine is: on a busy one the figures are worse.
func load() string {
	averages, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		return "load unknown"
	}
	return "load over 1, 5 and 15 minutes " + strings.Join(strings.Fields(string(averages))[:3], " ")
}

func number(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
