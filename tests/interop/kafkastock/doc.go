// Package kafkastock holds what programs of other people do with a Kafka
// cluster of ours: franz-go as a producer, a consumer, a group, in transactions
// and as an administrator (franz.go); franz-go's own tests (suite.go); kcat, which is
// librdkafka (kcat.go); and both while brokers crash (crash.go). They share steps.go.
// Package bridge lets them loose on the virtual brokers of a lab.
package kafkastock
