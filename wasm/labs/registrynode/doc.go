// Package registrynode is a node that runs the server of protocols/rpc/registry over datagrams.
//
// A lab's own node embeds a Node, and calls Serve when it starts. The lab decides
// how long leases last, and what the journal says of changes and packets.
package registrynode
