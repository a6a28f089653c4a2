package services

import (
	"math"
	"testing"

	"grapevine/protocols/grpc/pb"
)

// tutorialMetres is the formula of the servers in gRPC's tutorial.
func tutorialMetres(a, b *pb.Point) float64 {
	radians := func(n int32) float64 { return float64(n) / 1e7 * math.Pi / 180 }
	north := math.Sin((radians(b.Latitude) - radians(a.Latitude)) / 2)
	east := math.Sin((radians(b.Longitude) - radians(a.Longitude)) / 2)
	h := north*north + math.Cos(radians(a.Latitude))*math.Cos(radians(b.Latitude))*east*east
	return 2 * 6_371_000 * math.Asin(math.Sqrt(min(max(h, 0), 1)))
}

// The tutorial's client in Go sends points from all over the globe.
func TestDistanceIsTheTutorials(t *testing.T) {
	var points []*pb.Point
	for _, latitude := range []int32{60e7, 0, 100, 409146138, 407128000, -60e7, 90e7, -90e7, math.MinInt32, math.MaxInt32} {
		for _, longitude := range []int32{0, 180e7, 100, -746188906, -740060000, -179e7, math.MinInt32, math.MaxInt32} {
			points = append(points, &pb.Point{Latitude: latitude, Longitude: longitude})
		}
	}
	for _, a := range points {
		for _, b := range points {
			if got, want := float64(distance(a, b))/metre, tutorialMetres(a, b); math.Abs(got-want) > 0.5 {
				t.Fatalf("from %v to %v: %.2f m, expected %.2f", a, b, got, want)
			}
		}
	}
}
