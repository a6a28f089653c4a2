// Package amqp speaks AMQP 0-9-1 with RabbitMQ's extensions: frames, methods and
// messages to and from bytes, a client, and a dissector. What a broker does with
// them is not here: protocols/rabbitmq is one.
//
// A connection begins with Header. All that follows are frames:
//
//	type     channel    size       payload       end
//	1 octet  2 octets   4 octets   size octets   CE
//
// A method frame asks or answers something on its channel; methods.go is the
// table of them all. A method that carries a message (basic.publish, deliver,
// return and get-ok) is followed by a header frame with the message's properties
// and its size, and by as many body frames as frame-max makes of it. Frames of
// other channels may stand between them.
//
// The files:
//
//	frame.go, message.go      frames, and the messages that are put together from them
//	methods*.go, codes.go     the methods by class, and the reply codes
//	codec.go, table.go        their arguments and field tables, to and from bytes
//	old.go                    where AMQP 0-8 differs
//	client*.go, publisher.go  Client and Publisher; waiting.go is their queue
//	dissect*.go               the bytes by their names
//
// Client is a client's end of one connection, a machine as protocols/machine has
// them. Publisher keeps what was not confirmed, over as many Clients as it takes; its
// caller makes these and has the network. Left out: logging in otherwise than by
// PLAIN, and a second channel.
package amqp
