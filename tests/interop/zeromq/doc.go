// Package zeromq holds our ZeroMQ sockets against libzmq, by Debian's python3-zmq.
// The scripts of protocols/zeromq/testdata are played to libzmq alone, and with our
// sockets in each of the roles; streams, large messages, heartbeats and a broken line
// come on top. All on 127.0.0.1. Where libzmq is missing, the tests are skipped.
package zeromq
