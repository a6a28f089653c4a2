package swim

import "math/bits"

// logarithm is the logarithm of n to base 2 in units of 2^-30, by squaring.
func logarithm(n int) int64 {
	if n < 2 {
		return 0
	}
	whole := bits.Len64(uint64(n)) - 1
	x := uint64(n) << (31 - min(whole, 31)) >> max(whole-31, 0) // from 1 to 2, in units of 2^-31
	log := int64(whole)
	for range 30 {
		x = x * x >> 31
		log <<= 1
		if x >= 1<<32 {
			x >>= 1
			log++
		}
	}
	return log
}

// thousandths is a thousand times the logarithm to base 10. The 4 makes up for rounding
// down, so that 100 has 2000.
func thousandths(n int) int64 { return (logarithm(n) + 4) * 1000 / logarithm(10) }

// SuspicionMicros is how long one of n members has to object, at least: the more
// there are, the longer news is under way.
func SuspicionMicros(mult, n int, periodMicros int64) int64 {
	return int64(mult) * max(thousandths(n), 1000) * periodMicros / 1000
}

// Lifeguard: a suspicion that nobody shares lasts longer, as the fault may be in
// the one who has it.
const lonelyTimes = 6

// confirmations are how many others have to share a suspicion for it to last no
// longer than it must.
func confirmations(mult, n int) int {
	if k := mult - 2; n-2 >= k {
		return max(k, 0)
	}
	return 0
}

// SharedSuspicionMicros is SuspicionMicros with Lifeguard, if so many others share the suspicion.
func SharedSuspicionMicros(mult, n int, periodMicros int64, shared int) int64 {
	least, k := SuspicionMicros(mult, n, periodMicros), confirmations(mult, n)
	if shared >= k {
		return least
	}
	return least*lonelyTimes - least*(lonelyTimes-1)*(logarithm(shared+1)*1000/logarithm(k+1))/1000
}

// Repeats is how often a member passes a piece of news on.
func Repeats(mult, n int) int {
	digits := 0
	for power := 1; power < n+1; power *= 10 {
		digits++
	}
	return mult * digits
}

// ExchangeEvery is how often one of n members exchanges its list with another: beyond
// 32 the more seldom the more there are, as each has to read all of it.
func ExchangeEvery(n int, micros int64) int64 {
	return micros * int64(1+max(bits.Len(uint(max(n, 1)-1))-5, 0))
}
