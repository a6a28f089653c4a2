// Package kafka holds the labs about message queues in which Kafka runs.
//
// They share one world, the cluster: nodes with a producer, with a broker and its
// disk, or with a consumer. A lab is a plan of it with its own texts, presets and
// checks; the history knows, of every record, who has sent, acknowledged, stored
// and read it. The files why_*.go answer a visitor's "why?" from that and the journal.
package kafka
