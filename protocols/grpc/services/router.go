package services

import (
	"strings"

	"grapevine/protocols/grpc"
	"grapevine/protocols/machine"
)

// Service answers the calls of one service.
type Service interface {
	// Handle is told what happened to a call of the service: Start, Received,
	// HalfClosed, Cancelled, Writable.
	Handle(now int64, e grpc.Event)
}

// Timed is a Service that also acts by itself.
type Timed interface {
	Service
	Deadline() (at int64, ok bool)
	Tick(now int64)
}

// Router gives each event to the service that the call is for. The zero Router
// knows none.
type Router struct {
	names    []string // in the order of Add
	services map[string]Service
	timed    []Timed
}

// Add puts a service under its full name: "grpc.health.v1.Health".
func (r *Router) Add(name string, s Service) {
	if r.services == nil {
		r.services = map[string]Service{}
	}
	r.names = append(r.names, name)
	r.services[name] = s
	if t, ok := s.(Timed); ok {
		r.timed = append(r.timed, t)
	}
}

// Handle takes an event of any of the node's connections. Events that are no
// call's are of no concern to services.
func (r *Router) Handle(now int64, e grpc.Event) {
	if e.Call == nil {
		return
	}
	name, _, ok := split(e.Call.Method)
	s := r.services[name]
	switch {
	case s != nil:
		s.Handle(now, e)
	case e.Kind != grpc.Start:
	case !ok:
		e.Call.Finish(grpc.Errorf(grpc.Unimplemented, "the path %q is not /package.Service/Method", e.Call.Method), nil)
	default:
		e.Call.Finish(grpc.Errorf(grpc.Unimplemented, "there is no service %q here; there are: %s", name, strings.Join(r.names, ", ")), nil)
	}
}

// Deadline returns when Tick is to be called, if ever.
func (r *Router) Deadline() (at int64, ok bool) {
	at = machine.Never
	for _, s := range r.timed {
		if due, has := s.Deadline(); has {
			at, ok = min(at, due), true
		}
	}
	return at, ok
}

// Tick says that it is now.
func (r *Router) Tick(now int64) {
	for _, s := range r.timed {
		s.Tick(now)
	}
}

// Shutdown says that the server takes no new calls, and waits for the end of those there are.
func (r *Router) Shutdown() {
	if health, ok := r.services[HealthService].(*Health); ok {
		health.Shutdown()
	}
}

// split takes a path apart.
func split(path string) (service, method string, ok bool) {
	path, ok = strings.CutPrefix(path, "/")
	slash := strings.LastIndexByte(path, '/')
	if !ok || slash < 0 {
		return "", "", false
	}
	return path[:slash], path[slash+1:], true
}
