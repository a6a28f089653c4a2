// Package rabbitmq holds our RabbitMQ against the real one and against stock
// clients. The scripts of protocols/rabbitmq/testdata are played to RabbitMQ
// itself, with -rewrite to write down what it answers; definitions go both ways.
// What is not installed is skipped.
package rabbitmq
