package triple

import (
	"grapevine/protocols/dubbo"
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/protobuf"
)

// The methods of gRPC's health service. Dubbo's providers have it without being told to,
// and probes and gateways ask it before they send anything else.
const (
	healthCheck = "/grpc.health.v1.Health/Check"
	healthWatch = "/grpc.health.v1.Health/Watch"
)

// Its answers, as they are on the wire.
const (
	serving        = "\x08\x01"
	serviceUnknown = "\x08\x03"
)

// health answers a question for a service's health; the empty name stands for the provider.
// What it exports does not change, so who watches hears one answer, and the call stays open.
func (c *Conn) health(e grpc.Event) {
	if e.Kind == grpc.HalfClosed && e.Call.User == nil {
		e.Call.Finish(grpc.Errorf(grpc.Internal, "the call has no message, expected one"), nil)
	}
	if e.Kind != grpc.Received || e.Call.User != nil {
		return
	}
	name := ""
	for r := protobuf.Read(e.Message); r.Next(); {
		if r.Tag == 1<<3|protobuf.Bytes {
			name = r.Text()
		} else {
			r.Keep(nil)
		}
	}
	e.Call.User = name
	known := name == "" || c.missing(&dubbo.Invocation{Service: name, Method: "$echo"}) == "" // every service has that one
	switch watches := e.Call.Method == healthWatch; {
	case watches && known:
		e.Call.Send(grpc.Raw(serving))
	case watches:
		e.Call.Send(grpc.Raw(serviceUnknown))
	case known:
		e.Call.Send(grpc.Raw(serving))
		e.Call.Finish(grpc.Status{}, nil)
	default:
		e.Call.Finish(grpc.Errorf(grpc.NotFound, "unknown service %s", name), nil)
	}
}
