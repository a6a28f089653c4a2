package rabbitmq

import (
	"cmp"
	"math/bits"
	"slices"

	"grapevine/protocols/amqp"
)

// How values of tables are compared. RabbitMQ does it in three ways.

// sameValue says whether two values are the same in all, their types as well.
func sameValue(a, b any) bool {
	switch x := a.(type) {
	case amqp.Table:
		y, ok := b.(amqp.Table)
		return ok && slices.EqualFunc(x, y, func(x, y amqp.Entry) bool { return x.Name == y.Name && sameValue(x.Value, y.Value) })
	case amqp.Array:
		y, ok := b.(amqp.Array)
		return ok && slices.EqualFunc(x, y, sameValue)
	case []byte:
		y, ok := b.([]byte)
		return ok && string(x) == string(y)
	}
	switch b.(type) {
	case amqp.Table, amqp.Array, []byte:
		return false // they cannot be compared
	}
	return a == b
}

// sameTable says whether two tables have the same entries, in any order: those of
// bindings.
func sameTable(a, b amqp.Table) bool { return len(a) == len(b) && sameValue(inOrder(a), inOrder(b)) }

// alike is sameValue, but for whole numbers, which may be of any type: arguments of
// queues and exchanges.
func alike(a, b any) bool {
	x, ok := amqp.Integer(a)
	if !ok {
		return sameValue(a, b)
	}
	y, ok := amqp.Integer(b)
	return ok && x == y
}

// matches is how headers are compared: any numbers with one another, texts with
// bytes, and an empty table with an empty array.
func matches(a, b any) bool {
	if x, ok := exactly(a); ok {
		y, ok := exactly(b)
		return ok && x == y
	}
	if x, ok := textOf(a); ok {
		y, ok := textOf(b)
		return ok && x == y
	}
	return sameValue(a, b) || isEmptyList(a) && isEmptyList(b)
}

// isEmptyList says whether a value is [] in RabbitMQ's Erlang.
func isEmptyList(value any) bool {
	return sameValue(value, amqp.Table{}) || sameValue(value, amqp.Array{})
}

func textOf(value any) (s string, ok bool) {
	switch v := value.(type) {
	case string:
		return v, true
	case []byte:
		return string(v), true
	}
	return "", false
}

// exact is a number: digits times 2 to the power of scale. digits are odd, or 0.
type exact struct {
	negative bool
	digits   uint64
	scale    int
}

// exactly reads a number of any type, one with a point by its bits.
func exactly(value any) (e exact, ok bool) {
	if n, ok := amqp.Integer(value); ok {
		return exactOf(n < 0, uint64(max(n, -n)), 0), true
	}
	switch v := value.(type) {
	case amqp.Time:
		return exactOf(false, uint64(v), 0), true
	case amqp.Float32:
		return float(uint64(v), 8, 23)
	case amqp.Float64:
		return float(uint64(v), 11, 52)
	}
	return exact{}, false
}

// float reads a number as IEEE 754 writes it, with so many bits for its exponent and
// for its fraction.
func float(b uint64, exponentBits, fractionBits int) (e exact, ok bool) {
	most := 1<<exponentBits - 1
	exponent, digits := int(b>>fractionBits)&most, b&(1<<fractionBits-1)
	if exponent == most {
		return exact{}, false // infinite, or no number
	}
	if exponent > 0 {
		digits |= 1 << fractionBits
	}
	return exactOf(b>>(exponentBits+fractionBits) != 0, digits, max(exponent, 1)-most/2-fractionBits), true
}

func exactOf(negative bool, digits uint64, scale int) exact {
	if digits == 0 {
		return exact{}
	}
	zeros := bits.TrailingZeros64(digits)
	return exact{negative, digits >> zeros, scale + zeros}
}

// inOrder sorts a table by its names, as RabbitMQ does whenever it changes one. It
// leaves other holders of the table alone.
func inOrder(t amqp.Table) amqp.Table {
	byName := func(a, b amqp.Entry) int { return cmp.Compare(a.Name, b.Name) }
	if slices.IsSortedFunc(t, byName) {
		return t
	}
	t = slices.Clone(t)
	slices.SortStableFunc(t, byName)
	return t
}
