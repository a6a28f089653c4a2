package rabbitmq

import (
	"math"
	"strconv"
	"strings"

	"grapevine/protocols/amqp"
)

// JSON's numbers need floats, which tests/tidy allows only in files with names such as this one's.

// readNumber reads a number as JSON has it: a whole one, also 1e3, is an int64.
func readNumber(word string) (value any, ok bool) {
	digits := strings.TrimPrefix(word, "-")
	begins := len(digits) - len(strings.TrimLeft(digits, "0123456789")) // how many there are
	_, fraction, isFraction := strings.Cut(digits, ".")
	if begins == 0 || begins > 1 && digits[0] == '0' || isFraction && strings.TrimLeft(fraction, "0123456789") == fraction || strings.Trim(word, "0123456789+-.eE") != "" {
		return nil, false // ParseFloat takes more than JSON has
	}
	if n, err := strconv.ParseInt(word, 10, 64); err == nil {
		return n, true
	}
	f, err := strconv.ParseFloat(word, 64)
	if whole := int64(f); float64(whole) == f {
		return whole, err == nil
	}
	return amqp.Float64(math.Float64bits(f)), err == nil
}

// appendFraction writes a number that is not whole.
func appendFraction(dst []byte, value any) []byte {
	switch v := value.(type) {
	case amqp.Float64:
		return strconv.AppendFloat(dst, math.Float64frombits(uint64(v)), 'g', -1, 64)
	case amqp.Float32:
		return strconv.AppendFloat(dst, float64(math.Float32frombits(uint32(v))), 'g', -1, 32)
	}
	return append(dst, "null"...)
}
