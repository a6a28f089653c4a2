//go:build !js

package services

import (
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
)

// Beside adds health checks and reflection, which programs outside expect, to a server
// that answers its one service without a Router. It takes the events of all other calls.
type Beside struct {
	Service string // its full name
	Proto   string // its descriptor, with all that it needs
	router  *Router
}

// Handle answers one event.
func (b *Beside) Handle(now int64, e grpc.Event) {
	if b.router == nil {
		registry, err := protobuf.NewRegistry(b.Proto, pb.HealthProto, pb.ReflectionProto, pb.ReflectionV1AlphaProto)
		if err != nil {
			panic("services: " + err.Error()) // it is a constant of ours
		}
		health := &Health{}
		health.Set("", pb.HealthCheckResponseServing)
		health.Set(b.Service, pb.HealthCheckResponseServing)
		b.router = &Router{}
		b.router.Add(b.Service, others{})
		b.router.Add(HealthService, health)
		AddReflection(b.router, registry)
	}
	b.router.Handle(now, e)
}

// Takes answers an event, unless it is the server's own business: one of the connection,
// or of a call of its one method, which takes one message. A call of that without a message
// is refused, and further messages are passed over. It keeps count in Call.User.
func (b *Beside) Takes(now int64, e grpc.Event, method string) bool {
	switch {
	case e.Call == nil:
		return false
	case e.Call.Method != method:
		b.Handle(now, e)
	case e.Kind == grpc.HalfClosed && e.Call.User == nil:
		missing(e.Call)
	case e.Kind == grpc.Received && e.Call.User == nil:
		e.Call.User = true
		return false
	default:
		return e.Kind == grpc.Received
	}
	return true
}

// others are the calls of a service for methods that it does not have.
type others struct{}

func (others) Handle(_ int64, e grpc.Event) {
	if e.Kind == grpc.Start {
		unknown(e.Call)
	}
}
