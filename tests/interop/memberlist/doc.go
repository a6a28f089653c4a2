// Package memberlist holds protocols/swim against the library whose messages it
// speaks, github.com/hashicorp/memberlist: stock nodes talk to each other in memory
// (transport.go), and join a lab's virtual network, directly (guest.go) or by the bridge.
package memberlist
