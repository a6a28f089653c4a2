// Package activemq holds the labs in which ActiveMQ runs: clients that speak
// STOMP to one broker.
//
//	labs.go      the labs: patterns.go is queue/patterns, lab.go queue/activemq
//	params.go    the parameters that they share; corrections.go: which older runs have changed
//	world.go     a run's plan, its nodes, and what is known of each message; ending.go: when it is over
//	server.go    the nodes, with producer.go and consumer.go; client.go: what these two share
//	answers.go   consumers that answer, from the parameter to the check
//	copies.go    what the topic has for whom; remains.go: what a crash leaves
//	view.go      the lab.World, and the states of nodes; notes.go: the words; kinds.go: the kinds of packets
//	card.go      the cards; inspect.go: what Inspect says
//	metrics.go   the figures; checks.go: the verdicts; why*.go: the answers to "why?"
//	outside.go   settings and advice for programs that come by the bridge
//	lane.go      ActiveMQ's part in queue/compare
package activemq
