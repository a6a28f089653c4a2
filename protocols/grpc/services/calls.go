package services

import (
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/protobuf"
)

// What all services do with their calls.

// unknown ends a call of a method that its service does not have.
func unknown(call *grpc.Call) {
	service, method, _ := split(call.Method)
	call.Finish(grpc.Errorf(grpc.Unimplemented, "the service %q has no method %q", service, method), nil)
}

// read reads a message that came, or ends the call.
func read(e grpc.Event, m protobuf.Message) bool {
	if err := protobuf.Unmarshal(e.Message, m); err != nil {
		e.Call.Finish(grpc.Errorf(grpc.Internal, "the request cannot be read: %v", err), nil)
		return false
	}
	return true
}

// once says whether the message that came is the only one so far, as the
// request of a call must be that is not streaming; it ends the call otherwise.
// It keeps count in Call.User.
func once(call *grpc.Call) bool {
	if call.User != nil {
		call.Finish(grpc.Errorf(grpc.Internal, "a second message came; %s takes one", call.Method), nil)
		return false
	}
	call.User = true
	return true
}

// missing ends a call whose one message never came.
func missing(call *grpc.Call) {
	call.Finish(grpc.Errorf(grpc.Internal, "no message came; %s takes one", call.Method), nil)
}

// throttle holds a call while its answers wait. The service resumes it at Writable.
func throttle(call *grpc.Call) {
	if call.Queued() > 0 {
		call.Hold()
	}
}
