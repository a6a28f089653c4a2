// Package kafka holds the labs about message queues in which Kafka runs.
//
// They share one world, the cluster: nodes with a producer, with a broker and its
// disk, or with a consumer. A lab is a plan of it with its own texts, presets and
// checks; the history knows, of every record, who has sent, acknowledged, stored
// and read it. The files why_*.go answer a visitor's "why?" from that and the journal.
//
//	labs.go      the labs: ptp.go, pubsub.go, kafka.go, groups.go, replicas.go, idempotence.go
//	race*.go     the lab queue/kafka-disk, in which a log races a table
//	params.go    the parameters and buttons that they share; corrections.go: which older runs have changed
//	plan.go      what a run is made of; timeouts.go: its timeouts; slow_links.go: those on slow links
//	cluster.go   the nodes on their network; ending.go: when a run is over; forecast.go: where that is in doubt
//	broker.go    the nodes, with producer.go, consumer.go and table.go
//	client.go    joins a client to its node; transaction.go: a producer's transactions; disk.go: a broker's disk
//	frames.go    finds the frames on a connection; kinds.go and marks.go name their packets; talk.go dissects them
//	writes.go    where leaders have put records; retention.go: why they have deleted them
//	history.go   what became of each record; members.go: who was in each generation of a group
//	look.go      reads logs without changing the run; survey.go: what they hold; leaders.go: who leads them
//	remains.go   what a crash leaves; losses.go: the acknowledged records that it has cost
//	view.go      the lab.World, and the states of nodes; notes.go, moments.go and trace.go: the words for what happens
//	*card.go     the cards; signs.go: their legend; inspect.go: what Inspect says
//	metrics.go   the figures; checks.go: the verdicts
//	outside.go   settings and advice for programs that come by the bridge
//	lane.go      Kafka's part in queue/compare
package kafka
