// Package arraycbor writes structs as CBOR arrays of their fields (RFC 8949), each in
// one form only, and reads nothing else: the bytes are those of strictcbor. It knows
// fewer types, and is a tenth of the CBOR library's size in the page's download.
//
//	type move struct {
//		_    struct{} `cbor:",toarray"`
//		Who  string
//		Step uint32
//	}
//	var wire = arraycbor.Codec{MaxElements: 1024}
//	b := wire.Marshal(&move{Who: "a", Step: 2}) // 82 61 61 02
//	err := wire.Unmarshal(b, &m)
//
// Fields are booleans, whole numbers, texts, such structs, slices and arrays of these,
// and an any that holds a text or a uint64.
package arraycbor
