package lab

import (
	"math"

	"grapevine/wasm/sim"
)

// Metric is one measured number, for display.
type Metric struct {
	Name  string
	Label Text
	// Of is whose figure this is, where several are compared: metrics that follow one
	// another with the same Label are shown as one row, with a column for each Of.
	Of    Text
	Value float64 // NaN: not measured
	Unit  string  // "", "us", "cycles", "bytes", "ratio", "%"
}

// Traffic is what all nodes have sent: a lab's last metrics.
func Traffic(net *sim.Network) []Metric {
	return []Metric{
		{Name: "packets", Label: Text{En: "packets sent", Zh: "发送的数据包数"}, Value: float64(net.Journal.Count(sim.KindSend))},
		{Name: "bytes", Label: Text{En: "bytes sent", Zh: "发送的字节数"}, Value: float64(net.Journal.Bytes()), Unit: "bytes"},
	}
}

// Measured is a time or a size as a metric's value. 0 stands for what has not happened, and is not measured.
func Measured[T ~int | ~int64](n T) float64 {
	if n == 0 {
		return math.NaN()
	}
	return float64(n)
}

// Per is a / b; 0 if b is.
func Per[T ~int | ~int64 | ~float64](a, b T) float64 {
	if b == 0 {
		return 0
	}
	return float64(a) / float64(b)
}

// Share is part / whole. A share of nothing is not measured.
func Share[T ~int | ~int64](part, whole T) float64 { return float64(part) / Measured(whole) }

// MeanAndWorst are two values for n times, given their sum and the longest. Of no times, neither is measured.
func MeanAndWorst(n int, sum, longest sim.Time) (mean, worst float64) {
	if n <= 0 {
		return math.NaN(), math.NaN()
	}
	return float64(sum) / float64(n), float64(longest)
}

// Percentile is the shortest of the sorted times that so many percent of them, 1 to 100, do not exceed.
// Of no times, it is not measured.
func Percentile(sorted []sim.Time, percent int) float64 {
	if len(sorted) == 0 {
		return math.NaN()
	}
	return float64(sorted[(len(sorted)*percent+99)/100-1])
}

// Curve is one line of the chart: Measure is sampled as the run goes on, or
// Theory says what to expect at any time. One of them is set.
type Curve struct {
	ID      string
	Label   Text
	Color   string
	Measure func() int64
	Theory  func(at sim.Time) float64
}
