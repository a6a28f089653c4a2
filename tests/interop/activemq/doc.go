// Package activemq holds our ActiveMQ against the real one and against stock
// clients. The scripts of protocols/activemq/testdata are played to ActiveMQ
// Classic, with -rewrite to write down what it answers; stock clients talk to
// our broker on a real socket. What is not installed is skipped.
package activemq
