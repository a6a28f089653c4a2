// Package cborhead writes and reads the heads of CBOR's items (RFC 8949, section 3),
// for code that does without the CBOR library, to be faster or a smaller download.
package cborhead
