package services

import (
	"errors"
	"math"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
)

// RouteGuideService is the name of the service that RouteGuide answers.
const RouteGuideService = "routeguide.RouteGuide"

// RouteGuide answers what gRPC's basics tutorial has people write after the greeter.
// The first of its features is the one that the tutorial's clients ask for; it has
// few others.
type RouteGuide struct{}

var features = []pb.Feature{
	{Name: "Berkshire Valley Management Area Trail, Jefferson, NJ, USA", Location: &pb.Point{Latitude: 409146138, Longitude: -746188906}},
	{Name: "Morristown, NJ, USA", Location: &pb.Point{Latitude: 407968000, Longitude: -744815000}},
	{Name: "Newark, NJ, USA", Location: &pb.Point{Latitude: 407357000, Longitude: -741724000}},
	{Name: "Princeton, NJ, USA", Location: &pb.Point{Latitude: 403573000, Longitude: -746672000}},
	{Name: "New York, NY, USA", Location: &pb.Point{Latitude: 407128000, Longitude: -740060000}},
}

// trip is what is known of a RecordRoute call.
type trip struct {
	summary     pb.RouteSummary
	began       int64
	micrometres int64
	last        pb.Point
}

// chat is what is known of a RouteChat call.
type chat struct {
	notes  []*pb.RouteNote // the latest
	unsent []*pb.RouteNote // answers for which the call's queue had no room
}

const maxNotes = 100

// Handle answers one event.
func (RouteGuide) Handle(now int64, e grpc.Event) {
	switch e.Kind {
	case grpc.Start:
		switch e.Call.Method {
		case pb.RouteGuideGetFeature, pb.RouteGuideListFeatures:
		case pb.RouteGuideRecordRoute:
			e.Call.User = &trip{began: now}
		case pb.RouteGuideRouteChat:
			e.Call.User = new(chat)
		default:
			unknown(e.Call)
		}
	case grpc.Received:
		switch user := e.Call.User.(type) {
		case *trip:
			user.pass(e)
		case *chat:
			user.say(e)
		default:
			if e.Call.Method == pb.RouteGuideGetFeature {
				getFeature(e)
			} else {
				listFeatures(e)
			}
		}
	case grpc.Writable:
		e.Call.Resume()
		if c, ok := e.Call.User.(*chat); ok {
			c.send(e.Call)
		}
	case grpc.HalfClosed:
		if e.Call.User == nil {
			missing(e.Call)
			return
		}
		if t, ok := e.Call.User.(*trip); ok {
			t.summary.Distance = int32(t.micrometres / metre)
			t.summary.ElapsedTime = int32((now - t.began) / 1_000_000)
			e.Call.Send(&t.summary)
		}
		e.Call.Finish(grpc.Status{}, nil)
	}
}

// featureAt is what there is at a point; it has no name if there is nothing.
func featureAt(p *pb.Point) *pb.Feature {
	for i := range features {
		if at := features[i].Location; at.Latitude == p.Latitude && at.Longitude == p.Longitude {
			return &features[i]
		}
	}
	return &pb.Feature{Location: p}
}

func getFeature(e grpc.Event) {
	var at pb.Point
	if once(e.Call) && read(e, &at) {
		e.Call.Send(featureAt(&at))
	}
}

func listFeatures(e grpc.Event) {
	var within pb.Rectangle
	if !once(e.Call) || !read(e, &within) {
		return
	}
	lo, hi := orZero(within.Lo), orZero(within.Hi)
	for i := range features {
		if at := features[i].Location; between(lo.Latitude, at.Latitude, hi.Latitude) && between(lo.Longitude, at.Longitude, hi.Longitude) {
			e.Call.Send(&features[i])
		}
	}
}

// orZero returns p, or the point 0, 0 where a message has left it out.
func orZero(p *pb.Point) *pb.Point {
	if p == nil {
		return new(pb.Point)
	}
	return p
}

func between(a, x, b int32) bool { return min(a, b) <= x && x <= max(a, b) }

// pass notes one more point of a trip.
func (t *trip) pass(e grpc.Event) {
	var at pb.Point
	if !read(e, &at) {
		return
	}
	if t.summary.PointCount > 0 {
		t.micrometres = min(t.micrometres+distance(&t.last, &at), math.MaxInt32*metre)
	}
	t.last = at
	t.summary.PointCount++
	if featureAt(&at).Name != "" {
		t.summary.FeatureCount++
	}
}

// say answers a note with those that were left before at the same point.
func (c *chat) say(e grpc.Event) {
	note := new(pb.RouteNote)
	if !read(e, note) {
		return
	}
	at := orZero(note.Location)
	for _, old := range c.notes {
		if left := orZero(old.Location); left.Latitude == at.Latitude && left.Longitude == at.Longitude {
			c.unsent = append(c.unsent, old)
		}
	}
	c.notes = append(c.notes, note)
	if len(c.notes) > maxNotes {
		c.notes = c.notes[1:]
	}
	c.send(e.Call)
}

// send sends as many answers as the call takes, and holds it while any wait.
func (c *chat) send(call *grpc.Call) {
	for len(c.unsent) > 0 && !errors.Is(call.Send(c.unsent[0]), grpc.ErrFull) {
		c.unsent = c.unsent[1:]
	}
	throttle(call)
}
