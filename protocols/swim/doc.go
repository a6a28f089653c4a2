// Package swim tells the members of a group who is alive: SWIM (Das, Gupta and
// Motivala, 2002), in the messages of hashicorp/memberlist, so that nodes of
// that library can be members too. Lifeguard's additions (Dadgar, Phillips and
// Currey, 2018) are an option.
//
// Nobody watches everybody. Once a period a member probes one other:
//
//	a ── ping ──> b          no ack within the timeout:
//	a <── ack ─── b          a ── ping-req ──> c, d, e ── ping ──> b
//
// Each walks through its list in an order of its own, so that everybody's turn
// comes within two walks. Who stays silent until the period ends is suspected,
// and has some seconds to object; after that it counts as faulty. What members
// learn about one another travels inside the pings and acks that are sent anyway,
// and each piece of news only so often.
//
// States, and which news overrides which, are in states.go. A member's own word
// counts for more than others' by its incarnation number, which it alone raises.
//
//	member.go     the machine: its clock, its connections, leaving
//	exchange.go   joining, and other exchanges of whole lists
//	probe.go      pings and ping-reqs
//	learn.go      what news does to the list, suspicion, refutation
//	table.go      the list of members
//	rumours.go    what is to be passed on
//	timing.go     how long a suspicion lasts, how often news is repeated
//	message.go    the messages, in msgpack.go's form; packet.go what they are wrapped in
//	list.go       a whole list of members, on a stream
//	versions.go   which versions of the protocol members say they speak
//	dissect.go    the bytes by their names
//
// A Member is a machine.Process (see protocols/machine). Its Conns are streams,
// for the exchange of whole lists and for pings where datagrams do not get through,
// and, as Stream 0 of an address, the datagrams to it: there each Output is one.
//
//	m := swim.New(now, swim.DefaultConfig("node/1", addr))
//	m.Join(now, seed)
//	m.Receive(now, swim.Conn{Addr: from}, datagram)
//	for e, ok := m.Poll(); ok; e, ok = m.Poll() {
//		switch e.Kind {
//		case swim.Send:   // m.Output(e.Conn) has something
//		case swim.Dial:   // open a stream to e.Conn.Addr; it is called e.Conn
//		case swim.Hangup: // close it when all is sent
//		case swim.Abandon: // end it at once
//		}
//	}
//
// What a peer gets wrong in a datagram is dropped. On a stream it is told what was wrong.
//
// Left out: encryption, labels, what users' own messages say, and memberlist's rounds of gossip
// beside the probes. Nor is a faulty member ever forgotten: memberlist drops it after half a minute,
// which also frees its name.
package swim
