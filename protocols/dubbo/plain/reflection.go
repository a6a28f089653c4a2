package plain

import (
	"strings"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/grpc/services"
)

// A sample is a .proto of Dubbo's documents: one method, with one text in either message.
type sample struct {
	pkg, service, method string
	asked, answered      string // the names of the texts
}

var samples = []sample{
	{"greet", "GreetService", "Greet", "name", "greeting"},
	{"apache.dubbo.demo.example.v1", "ExampleService", "Say", "sentence", "sentence"},
}

// described answers the calls at Triple's port that are gRPC's alone: reflection, the list of
// what is well, and what its quick start asks after SayHello. As in Dubbo, reflection tells
// of the services that have a .proto, and of no interface of Java.
type described struct {
	offered string // the provider's own service
	router  *services.Router
}

// takes answers an event, if it is of such a call.
func (d *described) takes(now int64, e grpc.Event) bool {
	switch e.Call.Method {
	case pb.ServerReflectionServerReflectionInfo, pb.ServerReflectionV1AlphaServerReflectionInfo, pb.HealthList,
		pb.GreeterSayHelloAgain, pb.GreeterSayHelloStreamReply, pb.GreeterSayHelloBidiStream:
	default:
		return false
	}
	if d.router == nil {
		d.router = newRouter(d.offered)
	}
	d.router.Handle(now, e)
	return true
}

func newRouter(offered string) *services.Router {
	r := &services.Router{}
	protos := []string{pb.HelloworldProto, pb.HealthProto, pb.ReflectionProto, pb.ReflectionV1AlphaProto}
	for _, s := range samples {
		r.Add(s.pkg+"."+s.service, nil) // only listed: demo answers
		protos = append(protos, s.descriptor())
	}
	r.Add(services.GreeterService, services.Greeter{})
	health := &services.Health{} // for List: package triple answers Check and Watch
	health.Set("", pb.HealthCheckResponseServing)
	health.Set(offered, pb.HealthCheckResponseServing)
	r.Add(services.HealthService, health)
	registry, err := protobuf.NewRegistry(protos...)
	if err != nil {
		panic("plain: " + err.Error()) // they are constants of ours
	}
	services.AddReflection(r, registry)
	return r
}

// descriptor is its FileDescriptorProto. The numbers are those of descriptor.proto.
func (s sample) descriptor() string {
	field := func(number uint32, parts ...string) string {
		return string(protobuf.AlwaysString(nil, number, strings.Join(parts, "")))
	}
	const firstOptionalString = "\x18\x01\x20\x01\x28\x09" // a field's number, label and type
	message := func(name, text string) string {
		return field(4, field(1, name), field(2, field(1, text), firstOptionalString, field(10, text)))
	}
	request, response := s.method+"Request", s.method+"Response"
	method := field(2, field(1, s.method), field(2, "."+s.pkg+"."+request), field(3, "."+s.pkg+"."+response))
	return field(1, s.pkg+".proto") + field(2, s.pkg) + message(request, s.asked) + message(response, s.answered) +
		field(6, field(1, s.service), method) + field(12, "proto3")
}
