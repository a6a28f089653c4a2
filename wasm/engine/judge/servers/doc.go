// Package servers judges a server that somebody has written: Kafka's, AMQP's,
// STOMP's or gRPC's, in any language. It speaks to it as a client would, by the
// project's own codecs, in stages from the first handshake to a lost connection:
//
//	./build.sh judge kafka 127.0.0.1:9092
//
// A system is a table of stages (kafka.go, amqp.go, stomp.go, grpc.go), in the order
// in which one would build the server. What a stage needs of those before it, it does
// itself, so that each can be run alone. The first that fails ends the judgement.
//
// Three things carry it:
//
//   - a talk is one connection. It keeps all that was said on it, and no wait of it is
//     without an end: it becomes a fault that tells what the server had been sent.
//   - a fault is what is wrong: a sentence, and the bytes that came, by their names,
//     beside those that were expected. The expected ones are made by changing what
//     came as little as it takes, so that the first difference is the fault.
//   - a lacking is a stage that the server does not offer. It is passed over.
//
// A line (kafka_line.go and its like) is a talk that reads one protocol. server.go dials,
// queues.go has what AMQP and STOMP share, and report.go and print.go write the result.
//
// Only servers on this machine are spoken to (local.go), and only at the address
// that was named: a Kafka that names other brokers is not followed there.
//
// Left out: TLS and logins, clusters, compression, transactions, and gRPC's streams.
package servers
