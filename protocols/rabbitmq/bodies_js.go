package rabbitmq

import "grapevine/protocols/amqp"

// A page has no guests, and is spared the code of bodies.go.
type (
	writtenBodies struct{}
	readBodies    struct{}
)

func (*journal) share(*queue, *entry) bool                       { return false }
func (*writtenBodies) trim()                                     {}
func (*readBodies) resolve(channel uint16, _ *amqp.Message) bool { return channel == 0 }
