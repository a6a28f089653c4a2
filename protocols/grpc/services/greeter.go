package services

import (
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
)

// GreeterService is the name of the service that Greeter answers.
const GreeterService = "helloworld.Greeter"

// Greeter answers the client of gRPC's quick start.
type Greeter struct{}

// streamedReplies is how often SayHelloStreamReply answers, as in the examples.
const streamedReplies = 10

// Handle answers one event.
func (Greeter) Handle(now int64, e grpc.Event) {
	chat := e.Call.Method == pb.GreeterSayHelloBidiStream
	switch e.Kind {
	case grpc.Start:
		switch e.Call.Method {
		case pb.GreeterSayHello, pb.GreeterSayHelloAgain, pb.GreeterSayHelloStreamReply, pb.GreeterSayHelloBidiStream:
		default:
			unknown(e.Call)
		}
	case grpc.Received:
		var request pb.HelloRequest
		if !chat && !once(e.Call) || !read(e, &request) {
			return
		}
		reply := pb.HelloReply{Message: "Hello " + request.Name}
		times := 1
		switch e.Call.Method {
		case pb.GreeterSayHelloAgain:
			reply.Message = "Hello again, " + request.Name
		case pb.GreeterSayHelloStreamReply:
			times = streamedReplies
		}
		for range times {
			if e.Call.Send(&reply) != nil {
				e.Call.Finish(grpc.Errorf(grpc.ResourceExhausted, "a name of %d bytes is too long to be said so often", len(request.Name)), nil)
				return
			}
		}
		if chat {
			throttle(e.Call)
		}
	case grpc.Writable:
		e.Call.Resume()
	case grpc.HalfClosed:
		if !chat && e.Call.User == nil {
			missing(e.Call)
			return
		}
		e.Call.Finish(grpc.Status{}, nil)
	}
}
