// Package strictcbor writes and reads CBOR (RFC 8949) in the deterministic
// encoding of its section 4.2.1, and in no other: equal messages are equal
// bytes, so that runs can be compared and nothing can hide in a second form.
//
// It takes any value, by way of the CBOR library, and carries the arguments and results
// of protocols/rpc. Messages that are plain structs use arraycbor, which is a smaller
// download; those that are sent by the million are written by hand, with cborhead.
//
//	var wire = strictcbor.New(strictcbor.Limits{Nesting: 5, ArrayElements: 1024})
//	b := wire.Must(&message)
//	err := wire.Unmarshal(b, &message)
//
// Left out: tags and NaN, which no protocol of ours needs, and which
// Unmarshal refuses.
package strictcbor
