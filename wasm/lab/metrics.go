package lab

import "grapevine/wasm/sim"

// Metric is one measured number, for display.
type Metric struct {
	Name  string
	Label Text
	// Of is whose figure this is, where several are compared: metrics that follow one
	// another with the same Label are shown as one row, with a column for each Of.
	Of    Text
	Value float64
	Unit  string // "", "us", "cycles", "bytes", "ratio", "%"
}

// Traffic is what all nodes have sent: a lab's last metrics.
func Traffic(net *sim.Network) []Metric {
	return []Metric{
		{Name: "packets", Label: Text{En: "packets sent", Zh: "发送的数据包数"}, Value: float64(net.Journal.Count(sim.KindSend))},
		{Name: "bytes", Label: Text{En: "bytes sent", Zh: "发送的字节数"}, Value: float64(net.Journal.Bytes()), Unit: "bytes"},
	}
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
