// Package hessian writes and reads Hessian 2, the form in which Dubbo sends
// values: numbers, texts, lists, maps and Java's objects.
//
// The first byte of a value says what it is, and often all of it:
//
//	93                    the int 3
//	e3                    the long 3
//	03 't' 'e' 'a'        the string "tea"
//	7a 91 92              a list of 2 ints
//	'H' 01 'a' 91 'Z'     a map: a is 1
//	'C' .. 60 91 ..       what fields a class has, and an object of it
//	'Q' 90                the list, map or object that began first, once more
//
// Such things as class definitions count for all values of a body. So there is one
// Encoder, and one Decoder, for each body:
//
//	e := hessian.NewEncoder(nil)
//	e.Write(hessian.Text("tea"))
//	e.Write(hessian.Object("shop.Item", []string{"name", "count"}, hessian.Text("tea"), hessian.Int(2)))
//	d := hessian.NewDecoder(e.Bytes())
//	name, item := d.Value(), d.Value()
//	count := item.Get("count").Number()
//
// A Decoder keeps its first error, and gives nulls from then on: ask for Err when
// all was read. A Tracer is a Decoder that also names every byte that it read.
//
// What differs between those who write Hessian 2:
//
//   - A string's length counts UTF-16's units, and a character of two of them is
//     sent as two of three bytes each. In a Value it is UTF-8 as everywhere, so half
//     of such a character, which a string of Java can hold, is read as U+FFFD.
//   - A double may be sent as thousandths (5f). Java multiplies them by 0.001, Go's
//     library divides by 1000, and the last bit may differ. It is read as in Java,
//     and never written.
//   - References count empty lists like all others. Go's library does not when it
//     writes, so its references behind an empty list point to the wrong value.
//
// Left out: Hessian 1, and turning values into Go's own structs.
package hessian
