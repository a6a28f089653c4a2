package services

import (
	"slices"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
)

// HealthService is the name of the service that Health answers.
const HealthService = "grpc.health.v1.Health"

// MaxWatchers is how many Watch calls one Health serves at a time.
const MaxWatchers = 1000

// Health tells whether services are well. The empty name stands for the whole
// server.
type Health struct {
	// Has, if set, is asked about names that were never Set: those that it has are well.
	Has func(name string) bool

	names    []string
	states   []pb.HealthCheckResponseServingStatus
	watchers []*watcher
}

// watcher is a Watch call.
type watcher struct {
	call  *grpc.Call
	name  string
	told  pb.HealthCheckResponseServingStatus
	asked bool
}

// Set says how a service is, to those who ask and those who watch.
func (h *Health) Set(name string, state pb.HealthCheckResponseServingStatus) {
	if i := slices.Index(h.names, name); i >= 0 {
		h.states[i] = state
	} else {
		h.names, h.states = append(h.names, name), append(h.states, state)
	}
	for _, w := range h.watchers {
		if w.asked && w.name == name {
			h.tell(w)
		}
	}
}

// Shutdown tells those who watch that the server leaves, and ends their calls: it waits
// for all calls to end, and these never would.
func (h *Health) Shutdown() {
	for _, w := range h.watchers {
		w.call.Send(&pb.HealthCheckResponse{Status: pb.HealthCheckResponseNotServing})
		w.call.Finish(grpc.Errorf(grpc.Unavailable, "the server shuts down"), nil)
	}
	h.watchers = nil
}

// state returns how a service is: SERVICE_UNKNOWN for one that the server has not.
func (h *Health) state(name string) pb.HealthCheckResponseServingStatus {
	if i := slices.Index(h.names, name); i >= 0 {
		return h.states[i]
	}
	if h.Has != nil && h.Has(name) {
		return pb.HealthCheckResponseServing
	}
	return pb.HealthCheckResponseServiceUnknown
}

// tell sends a watcher what is new to it. To one that is slow in reading it is
// told later, and only the latest.
func (h *Health) tell(w *watcher) {
	state := h.state(w.name)
	if w.call.Queued() > 0 || state == w.told {
		return
	}
	if w.call.Send(&pb.HealthCheckResponse{Status: state}) == nil {
		w.told = state
	}
}

// Handle answers Check, List and Watch.
func (h *Health) Handle(now int64, e grpc.Event) {
	switch e.Call.Method {
	case pb.HealthCheck, pb.HealthList:
		h.answer(e)
	case pb.HealthWatch:
		h.watch(e)
	default:
		if e.Kind == grpc.Start {
			unknown(e.Call)
		}
	}
}

// answer takes the events of the calls with one request and one answer.
func (h *Health) answer(e grpc.Event) {
	switch e.Kind {
	case grpc.Received:
		switch {
		case !once(e.Call):
		case e.Call.Method == pb.HealthList:
			h.list(e)
		default:
			h.check(e)
		}
	case grpc.HalfClosed:
		if e.Call.User == nil {
			missing(e.Call)
			return
		}
		e.Call.Finish(grpc.Status{}, nil)
	}
}

func (h *Health) check(e grpc.Event) {
	var request pb.HealthCheckRequest
	if !read(e, &request) {
		return
	}
	state := h.state(request.Service)
	if state == pb.HealthCheckResponseServiceUnknown {
		e.Call.Finish(grpc.Errorf(grpc.NotFound, "nobody knows the service %q", request.Service), nil)
		return
	}
	e.Call.Send(&pb.HealthCheckResponse{Status: state})
}

func (h *Health) list(e grpc.Event) {
	if !read(e, &pb.HealthListRequest{}) {
		return
	}
	var all pb.HealthListResponse
	for i, name := range h.names {
		all.Statuses = append(all.Statuses, &pb.HealthListResponseStatusesEntry{Key: name, Value: &pb.HealthCheckResponse{Status: h.states[i]}})
	}
	e.Call.Send(&all)
}

func (h *Health) watch(e grpc.Event) {
	switch e.Kind {
	case grpc.Start:
		if len(h.watchers) == MaxWatchers {
			e.Call.Finish(grpc.Errorf(grpc.ResourceExhausted, "%d watch already, and no more may", MaxWatchers), nil)
			return
		}
		w := &watcher{call: e.Call, told: -1}
		e.Call.User = w
		h.watchers = append(h.watchers, w)
	case grpc.Received:
		w := e.Call.User.(*watcher)
		var request pb.HealthCheckRequest
		if w.asked || !read(e, &request) {
			e.Call.Finish(grpc.Errorf(grpc.Internal, "expected one message that can be read"), nil)
			h.forget(e.Call)
			return
		}
		w.name, w.asked = request.Service, true
		h.tell(w)
	case grpc.HalfClosed:
		if !e.Call.User.(*watcher).asked {
			missing(e.Call)
			h.forget(e.Call)
		}
	case grpc.Writable:
		h.tell(e.Call.User.(*watcher))
	case grpc.Cancelled:
		h.forget(e.Call)
	}
}

func (h *Health) forget(call *grpc.Call) {
	h.watchers = slices.DeleteFunc(h.watchers, func(w *watcher) bool { return w.call == call })
}
