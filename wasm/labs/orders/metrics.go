package orders

import "math"

// Mean is how many microseconds an order took that went well for its client, on the
// average; NaN if none did.
func (b *Book) Mean() float64 {
	if n := b.Fates[Placed]; n > 0 {
		return float64(b.Took) / float64(n)
	}
	return math.NaN()
}

// Measured is a size as a metric; NaN for 0, the size of what has not been sent.
func Measured(bytes int) float64 {
	if bytes == 0 {
		return math.NaN()
	}
	return float64(bytes)
}
