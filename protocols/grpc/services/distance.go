package services

import (
	"math/bits"

	"grapevine/protocols/grpc/pb"
)

// RouteGuide's distances, in whole numbers so that they are alike on every machine.

const (
	metre       = 1_000_000          // in micrometres
	halfTurn    = 180 * 10_000_000   // in a point's units
	halfEquator = 20_015_086_796_021 // in micrometres, of a globe with a radius of 6,371 km
)

// distance is that between two points in micrometres, by the haversine formula as in gRPC's
// tutorial. It is rearranged as a sum of two squares, so that no term is negative.
func distance(a, b *pb.Point) (micrometres int64) {
	sin := func(angle int64) fixed { return sineOfHalf(angle, halfTurn) }
	cos := func(angle int64) fixed { return sin(halfTurn - angle) }
	north := int64(b.Latitude) - int64(a.Latitude)
	east := int64(b.Longitude) - int64(a.Longitude)
	both := int64(b.Latitude) + int64(a.Latitude)
	x, y := sin(north).times(cos(east)), sin(east).times(cos(both))
	for bit := int64(1) << bits.Len64(halfEquator); bit > 0; bit >>= 1 {
		if d := micrometres + bit; d <= halfEquator && !sineOfHalf(d, halfEquator).exceedsHypot(x, y) {
			micrometres = d
		}
	}
	return micrometres
}

// fixed is a number from 0 to below 4, with 62 bits behind the point.
type fixed uint64

const (
	unit   fixed = 1 << 62
	halfPi       = 0x6487ED5110B4611A // as a fixed
)

func (a fixed) times(b fixed) fixed {
	high, low := bits.Mul64(uint64(a), uint64(b))
	return fixed(high<<2 | low>>62)
}

// exceedsHypot reports whether a² > x² + y². The squares keep 128 bits: those of short steps are tiny.
func (a fixed) exceedsHypot(x, y fixed) bool {
	aHigh, aLow := bits.Mul64(uint64(a), uint64(a))
	xHigh, xLow := bits.Mul64(uint64(x), uint64(x))
	yHigh, yLow := bits.Mul64(uint64(y), uint64(y))
	low, carry := bits.Add64(xLow, yLow, 0)
	high := xHigh + yHigh + carry
	return aHigh > high || aHigh == high && aLow > low
}

// sineOfHalf is the sine of half an angle, without its sign. straight is 180° in the angle's units.
func sineOfHalf(angle, straight int64) fixed {
	angle = max(angle, -angle) % (2 * straight)
	high, low := bits.Mul64(uint64(min(angle, 2*straight-angle)), halfPi)
	radians, _ := bits.Div64(high, low, uint64(straight))
	x, series := fixed(radians), unit
	for n := fixed(24); n > 0; n -= 2 { // Taylor's, from its last term
		series = unit - x.times(x).times(series)/(n*(n+1))
	}
	return min(x.times(series), unit)
}
