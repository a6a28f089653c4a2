// Package machine is the contract of all protocol machines: bytes and time go
// in, bytes and events come out. A machine knows no network, no clock and no
// thread, so whoever keeps this contract can be played by wasm/driver, and its
// tests can hold it to prototest.Contract.
//
// A Conn is one end of one connection. A Process has many, as a broker does,
// and tells them apart by IDs of its own. Both have a method that is not in the
// interfaces, because its events differ:
//
//	Poll() (Event, bool) // the next event; false: there is none
//
// The rules:
//
//  1. Time is in microseconds and never goes back. Times and settings stay below a hundred
//     years, since machines add them unchecked: Never is no value for a setting.
//  2. After each call that changes a machine, its caller takes all events out
//     of Poll, and then passes Output on.
//  3. Receive takes any pieces of what the peer sent, in order. The bytes are
//     the caller's again afterwards.
//  4. Output stays the same until Sent says how much of it was taken, or the
//     machine is changed; then it begins with what was there.
//  5. Deadline is when Tick has something to do, and Never if it has not. After
//     that Tick, and after rule 2, it lies in the future.
//  6. A machine of which all was taken says nothing more by itself.
//  7. Closed says that the transport has ended: nothing comes any more, and
//     nothing arrives.
//
// A process that speaks by single messages embeds Letters for its Output.
// A machine with heartbeats can time them by a Pulse.
//
// The machines of http2, grpc, rpc and kafka have other methods, which adapters.go
// fits to this contract. Those of gossip do not keep it: one of them serves a million
// sites, by single messages.
package machine
