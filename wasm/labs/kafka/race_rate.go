package kafka

import (
	"fmt"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// rate is a speed, in thousandths of a record a second.
type rate int64

const oneASecond rate = 1000

// rateOf is so many records in a span of time. It keeps as much of a fraction as makes three digits.
func rateOf(records int, span sim.Time) rate {
	r := rate(records) * oneASecond * rate(sim.Second) / rate(span)
	part := rate(1) // as much as the last digit stands for
	for r/part >= 1000 && part < oneASecond {
		part *= 10
	}
	return r - r%part
}

// String is the records a second: "2,108", "86.4", "0.5".
func (r rate) String() string {
	text := fmt.Sprintf("%d.%03d", lab.Count(r/oneASecond), int(r%oneASecond))
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}
