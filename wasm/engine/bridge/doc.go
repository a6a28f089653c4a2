// Package bridge plays a lab in real time with its server nodes listening on
// TCP, and some on UDP too: `./build.sh bridge`. Any program that speaks the
// protocol can talk to the virtual cluster.
// The command is in main.go, and the Bridge, which labtest uses too, in bridge.go.
// listen.go opens its ports, and advertise.go chooses the address that programs are told.
//
// # One connection's life
//
// The lab's World names ports of its nodes (World.Listeners). For each the
// bridge listens on an address of the machine, and adds a node to the network,
// outside/0, outside/1, ...: whoever connects to the first address is a stream
// from outside/0 to the first node and port. It is a stream like any other:
// segments, windows, the journal. The link between the two has no delay and
// loses nothing: to the lab the outside is next door.
//
// # Who does what
//
// Each connection has two goroutines, one that reads the socket and one that
// writes to it (conn.go). Whoever has read something takes the lock of the
// network, gives it to the stream, and lets the network run until nothing is
// due any more (live.go): what comes of it is ready before the lock is free
// again, and no goroutine had to be woken for it. So does the alarm, when the
// next virtual event is due. An idle bridge sleeps until then, or until a byte
// comes. The answer is written at once as far as the socket takes it; the
// writer has the rest.
//
// Everything that waits is bounded. A slow program leaves its bytes in
// conn.out, the stream is no longer read, its window closes, and the node
// waits. A slow node leaves them in the stream and in the reader's chunk, and
// the program's socket fills.
//
// A page in a browser has such a stream too, by WebSocket (web.go; web_stomp.go and
// web_thrift.go give it those protocols' messages one by one). A program that
// speaks TLS, or a protocol that no node knows, has none, and is told of (foreign.go).
//
// # Datagrams
//
// The members of gossip/membership take datagrams, too, and send them by themselves
// (datagrams.go). outside/0 then stands for all programs as they are seen from the
// first node: each is a port there, the one that it has on the machine.
//
// # Faults
//
// The script acts on a bridged run as on any other. A crash of the node, or a
// cut of the way to it, ends the connections there at once (by RST), and new
// ones are refused (doors.go); in a cut the node learns of it as it would in
// life, by waiting in vain. What else befalls a stream ends the connection in
// the same way: FIN as FIN, all else as RST.
//
// # Dates
//
// Programs outside write today's date into what they send. So the lab is told
// when the run began by the machine's clock (lab.Began), where others begin on
// a date of the lab's own: a broker's retention takes effect on their records.
//
// What comes from outside is in no script: a bridged run cannot be repeated.
package bridge
