// Package serve has a protocol machine of ours answer on a port of 127.0.0.1, in
// real time, so that other people's clients can be tried on it. Start serves a machine of
// many connections, Talk a machine of one. Sockets play a script to a server, ours or the real one.
package serve
