package activemq

import (
	"strconv"
	"strings"
)

// decimal is a number as it was written, without zeros that say nothing.
type decimal struct {
	negative       bool
	whole, decimal string
	width          width
}

// width is the kind of a number. Each holds those before it.
type width uint8

const (
	bits32 width = iota
	bits64
	beyond64
	withPoint
)

// parseLiteral reads a number of a selector, without its sign: 10, 10L, 0xA, 012, 10.0 or 1e1.
// As in ActiveMQ, a whole number's width goes by its value, even with an L.
func parseLiteral(s string) (decimal, bool) {
	s = strings.ToLower(s)
	if hex, ok := strings.CutPrefix(s, "0x"); ok {
		return parseInBase(hex, 16)
	}
	if strings.ContainsAny(s, ".e") {
		d, ok := parseDouble(s)
		d.width = withPoint
		return d, ok && !strings.ContainsAny(s, "fd") // only a header may have such a suffix
	}
	if !strings.HasPrefix(s, "0") {
		d, ok := parseDecimal(strings.TrimSuffix(s, "l"))
		d.width = min(d.width, bits64)
		return d, ok
	}
	if d, ok := parseInBase(s, 8); ok {
		return d, true
	}
	return parseDecimal(s) // such as 08, which ActiveMQ refuses
}

func parseInBase(digits string, base int) (decimal, bool) {
	n, err := strconv.ParseUint(digits, base, 63)
	if err != nil {
		return decimal{}, false
	}
	return parseDecimal(strconv.FormatUint(n, 10))
}

func parseDecimal(s string) (d decimal, ok bool) {
	if n, err := strconv.ParseInt(s, 10, 64); err != nil {
		d.width = beyond64
	} else if n != int64(int32(n)) {
		d.width = bits64
	}
	if s, d.negative = strings.CutPrefix(s, "-"); !d.negative {
		s = strings.TrimPrefix(s, "+")
	}
	whole, part, hasPoint := strings.Cut(s, ".")
	if whole+part == "" || strings.Trim(whole+part, "0123456789") != "" {
		return decimal{}, false
	}
	d.whole, d.decimal = strings.TrimLeft(whole, "0"), strings.TrimRight(part, "0")
	if hasPoint {
		d.width = withPoint
	}
	d.negative = d.negative && d.whole+d.decimal != ""
	return d, true
}

// maxExponent lies beyond that of any double.
const maxExponent = 400

// parseDouble also reads the forms that Java's Double.valueOf takes, such as 1.0E7, 12.5f and
// Infinity. It keeps all digits, where Java rounds.
func parseDouble(s string) (decimal, bool) {
	switch s {
	case "Infinity", "+Infinity", "NaN": // Double.compareTo puts NaN above all
		s = "1e400"
	case "-Infinity":
		s = "-1e400"
	}
	if last := len(s) - 1; last > 0 && strings.IndexByte("fFdD", s[last]) >= 0 {
		s = s[:last]
	}
	number, exponent, hasExponent := strings.Cut(strings.ToLower(s), "e")
	d, ok := parseDecimal(number)
	if !hasExponent {
		return d, ok
	}
	shift, err := strconv.ParseInt(exponent, 10, 64)
	zeros := strings.Repeat("0", maxExponent)
	all := zeros + d.whole + d.decimal + zeros
	point := len(zeros) + len(d.whole) + int(min(max(shift, -maxExponent), maxExponent))
	d.whole, d.decimal = strings.TrimLeft(all[:point], "0"), strings.TrimRight(all[point:], "0")
	return d, ok && err == nil
}

// negated keeps the width: in a selector, -2147483648 has 64 bits.
func (d decimal) negated() decimal {
	d.negative = !d.negative && d.whole+d.decimal != ""
	return d
}

func (d decimal) compare(other decimal) int {
	if d.negative != other.negative {
		if d.negative {
			return -1
		}
		return 1
	}
	order := len(d.whole) - len(other.whole)
	if order == 0 {
		order = strings.Compare(d.whole, other.whole)
	}
	if order == 0 {
		order = strings.Compare(d.decimal, other.decimal)
	}
	if d.negative {
		return -order
	}
	return order
}
