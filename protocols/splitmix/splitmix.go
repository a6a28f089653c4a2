package splitmix

import "math/bits"

// Golden is 2^64 divided by the golden ratio, and odd: its multiples lie far apart.
const Golden = 0x9E3779B97F4A7C15

// Mix turns any counter into bits that pass for random.
func Mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xBF58476D1CE4E5B9
	x = (x ^ x>>27) * 0x94D049BB133111EB
	return x ^ x>>31
}

// Next moves a generator on, and returns its next number. Any state will do as a seed.
func Next(state *uint64) uint64 {
	*state += Golden
	return Mix(*state)
}

// Below maps a random word onto [0, n) without division; the bias is below n / 2^64.
func Below[N int | uint64](word uint64, n N) N {
	high, _ := bits.Mul64(word, uint64(n))
	return N(high)
}
