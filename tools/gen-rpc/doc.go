// Command gen-rpc writes the stubs for interface descriptions, each beside its
// text, in the package that its folder is named after: NAME.rpc, which
// protocols/rpc/idl reads, gives NAME_rpc.go, and NAME.thrift, Thrift's own
// language, gives NAME_thrift.go by protocols/thrift/idl.
//
//	go run ./tools/gen-rpc protocols/rpc/services/*.rpc protocols/thrift/services/*.thrift protocols/thrift/idl/stub/stubtest/*.thrift
package main
