// Package idl reads Thrift's interface descriptions and writes the Go code for
// them.
//
//	struct Item { 1: string name, 2: i32 count = 1 }
//	exception SoldOut { 1: string name }
//	service Shop { i64 price(1: Item item) throws (1: SoldOut soldOut) }
//
// gives the structs Item and SoldOut, NewItem, which has the default, and of the
// service what a server implements (Shop), what answers calls with that
// (ShopProcessor), and what a client calls (ShopClient, ShopPriceResult). What all of
// them have in common is in the package stub.
//
// What the types are in Go:
//
//	bool, i8, i16, i32, i64     bool, int8 ... int64; byte is i8
//	double                      wire.Bits
//	string, binary, uuid        string, []byte, [16]byte
//	list<T>, set<T>             []T
//	map<K, V>                   stub.Map[K, V], a slice of pairs
//	an enum                     an int32 of its own; ONE of Numberz is NumberzONE
//	a struct                    a pointer, nil for none; in lists and maps the struct itself
//	an optional field           a pointer, or a slice that is nil
//
// Sets and maps keep the order in which they were filled or came, so equal values
// have equal bytes. That nothing is in them twice, and that a union has one field, is
// the duty of who fills them.
//
// Passed over: namespaces, annotations, comments, and & before a field's name. A
// constant is one in Go if it is a number, a text or a bool; lists and maps serve as
// defaults.
//
// Left out, and refused with their line: includes, fields without numbers, constants
// and defaults that are structs or UUIDs, defaults of arguments, and what Thrift itself
// has given up (senum, slist, xsd_all ...).
package idl
