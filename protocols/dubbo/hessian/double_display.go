package hessian

import (
	"math"
	"strconv"
)

// DoubleText writes a double's bits for people.
func DoubleText(double uint64) string {
	return strconv.FormatFloat(math.Float64frombits(double), 'g', -1, 64)
}

// ParseDouble reads the bits of a double that a person wrote.
func ParseDouble(text string) (double uint64, err error) {
	f, err := strconv.ParseFloat(text, 64)
	return math.Float64bits(f), err
}
