package rabbitmq

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

// BenchmarkStreamMemory reports the heap that stays in use, with the nodes' disks. Messages have 100 KB.
func BenchmarkStreamMemory(b *testing.B) {
	for _, c := range []struct {
		name                     string
		nodes, streams, messages int
		isLate                   bool // one member is down until all is published
	}{{"fanout", 1, 40, 30, false}, {"cluster", 3, 1, 500, false}, {"backlog", 3, 1, 500, true}} {
		b.Run(c.name, func(b *testing.B) {
			for range b.N {
				w := newWorld(b, Config{Guests: true, TickMicros: 2_000_000}, c.nodes)
				w.run(1_000_000)
				publisher := w.client(0)
				for i := range c.streams {
					declare := asStream()
					declare.Queue = fmt.Sprint(i)
					publisher.ask(declare)
					publisher.ask(&amqp.QueueBind{Queue: declare.Queue, Exchange: "amq.fanout"})
				}
				if c.isLate {
					w.end(c.nodes-1, true)
				}
				message := amqp.AppendMessage(nil, 1, &amqp.BasicPublish{Exchange: "amq.fanout"}, &amqp.Message{Body: []byte(strings.Repeat("x", 100_000))}, 0)
				for range c.messages {
					publisher.write(message)
					w.run(10_000)
				}
				w.start(c.nodes - 1)
				w.run(5_000_000)
				var stats runtime.MemStats
				runtime.GC()
				runtime.ReadMemStats(&stats)
				b.ReportMetric(float64(stats.HeapAlloc)/1e6, "MB-kept")
				if has := w.nodes[c.nodes-1].broker.queues[1].process.count; has != c.messages {
					b.Fatalf("the last member has %d messages, expected %d", has, c.messages)
				}
			}
		})
	}
}
