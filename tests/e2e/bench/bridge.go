package main

import (
	"bufio"
	"encoding/json"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"grapevine/tests/e2e/browser"
)

// One of the lines of tests/interop's BenchmarkStockClient.
var stockClient = regexp.MustCompile(`(?m)^BenchmarkStockClient/(ours|stock)\S*\s+\d+\s+(\S+) ns/op`)

// stockPair is a stock program that is let loose on a bridged lab and on a stock
// server in turn: a BenchmarkStockClient of tests/interop.
type stockPair struct {
	lab     []string // without delays: what remains is the protocol; one node
	tests   string   // the package of the benchmark, which may be a module of its own
	target  string   // of the ratio
	does    string
	against string
}

var (
	grpcPair = stockPair{[]string{"rpc/grpc", "servers=1", "delay=0s", "work=0s", "read=0s"}, "grpcgo", ">= 0.5",
		"grpc-go, unary, ten at a time, over loopback TCP; rpc/grpc without delays", "grpc-go's own server"}
	kafkaPair = stockPair{[]string{"queue/kafka-replicas", "brokers=1", "replicas=1", "min-insync=1", "sync=false", "faults=none", "records=1", "delay=0s"}, "kafkastock", ">= 1",
		"franz-go, records of 100 bytes, acks=all, over loopback TCP; queue/kafka-replicas with one broker, without delays", "franz-go's kfake"}
	rabbitPair = stockPair{[]string{"queue/rabbitmq", "messages=1", "delay=0s"}, "rabbitmq", ">= 1",
		"amqp091-go, persistent messages of 100 bytes to a durable queue, confirmed, over loopback TCP; queue/rabbitmq without delays", "the real RabbitMQ"}
	thriftPair = stockPair{[]string{"rpc/thrift", "protocol=binary", "servers=1", "calls=1", "delay=0s", "work=0s"}, "thrift", ">= 1",
		"Apache's Go library, binary in frames, strings of 100 bytes, ten connections over loopback TCP; rpc/thrift without delays", "Apache's Go server"}
	dubboPair = stockPair{[]string{"rpc/dubbo", "providers=1", "consumers=1", "calls=1", "delay=0s", "work=0s"}, "dubbo", ">= 1",
		"dubbo-go, dubbo:// with Hessian 2, ten orders at a time, over loopback TCP; rpc/dubbo without delays", "dubbo-go's own provider"}
	zeromqPair = stockPair{[]string{"queue/zeromq", "receivers=1", "messages=1", "delay=0s", "work=0s"}, "zeromq", ">= 0.5",
		"libzmq by pyzmq, a PUSH of 100 bytes, over loopback TCP; queue/zeromq without delays", "a PULL of libzmq"}
)

// rounds is how often both take their turn; the figures are the medians.
const rounds = 5

// bridged lets a stock client talk to a virtual server through the bridge, and
// to a stock server, in turn.
func (s stockPair) bridged(b *bench) []figure {
	part := b.t.Part("bridge")
	defer part.Close()
	bridge := exec.Command(browser.Built(part, "engine"), append([]string{"bridge", "-json"}, s.lab...)...)
	var complaints strings.Builder
	bridge.Stderr = &complaints
	out, err := bridge.StdoutPipe()
	if err == nil {
		err = bridge.Start()
	}
	if err != nil {
		part.Fatalf("%v: %v", bridge.Args, err)
	}
	part.Cleanup(func() { bridge.Process.Signal(os.Interrupt); bridge.Wait() })
	var listens struct{ Nodes []struct{ Addr string } }
	line, err := bufio.NewReader(out).ReadBytes('\n')
	if err == nil {
		err = json.Unmarshal(line, &listens)
	}
	if err != nil || len(listens.Nodes) != 1 {
		part.Fatalf("%v printed %q: %v\n%s", bridge.Args, line, err, &complaints)
	}
	folder, client := filepath.Join(b.root, "tests/interop", s.tests), filepath.Join(b.root, "build", "bench-"+s.tests)
	build := exec.Command("go", "test", "-c", "-o", client, ".")
	build.Dir = folder
	if said, err := build.CombinedOutput(); strings.Contains(string(said), "403 Forbidden") {
		return []figure{{"stock client through the bridge", math.NaN(), "1/s", "", "the module proxy refuses the client"}}
	} else if err != nil {
		part.Fatalf("%v: %v\n%s", build.Args, err, said)
	}
	var rates, ratios []float64
	for range rounds {
		turn := exec.Command(client, "-test.run", "-", "-test.bench", "StockClient", "-test.benchtime", "1s", "-target", listens.Nodes[0].Addr)
		turn.Dir, turn.Stderr = folder, os.Stderr
		printed, err := turn.Output()
		nanos := map[string]float64{}
		for _, match := range stockClient.FindAllSubmatch(printed, -1) {
			nanos[string(match[1])], _ = strconv.ParseFloat(string(match[2]), 64)
		}
		if err != nil || nanos["ours"] == 0 {
			part.Fatalf("%v: %v\n%s", turn.Args, err, printed)
		}
		rates = append(rates, 1e9/nanos["ours"])
		if nanos["stock"] > 0 {
			ratios = append(ratios, nanos["stock"]/nanos["ours"])
		}
	}
	slices.Sort(rates)
	ratio, against := math.NaN(), s.against+" is not installed"
	if len(ratios) == rounds {
		slices.Sort(ratios)
		ratio, against = ratios[rounds/2], s.against+", the same client, in turn"
	}
	return []figure{
		{"stock client through the bridge", rates[rounds/2], "1/s", "", s.does},
		{"of what it gets from a stock server", ratio, "ratio", s.target, against},
	}
}
