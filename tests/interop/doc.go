// Package interop holds no code. The packages below it test our protocols against other
// people's clients, servers and test suites:
//
//	activemq, rabbitmq, zeromq    scripts played to ours and to the real one; stock clients
//	kafkaclient, kafkastock       our client with a stock broker; stock clients with our brokers
//	h2spec, grpcgo                HTTP/2 and gRPC
//	thrift, dubbo, memberlist     those libraries as our peers
//	tshark                        Wireshark reads what we send
//	bridge, labtest               stock programs with the virtual servers of a lab
//	judge, maelstrom              servers and programs judged as students' are
//
// They share serve (a machine of ours on a socket), ports (free ones) and external
// (finding and running other people's programs).
package interop
