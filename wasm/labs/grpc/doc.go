// Package grpc holds the lab about gRPC: clients that call a shop's servers.
//
// lab.go has its parameters and presets, world.go the network and what is
// counted for both ends, client.go, task.go and server.go the nodes, conn.go
// what joins their connections to the network. view.go and say.go put into words
// what happens, card.go, inspect.go and metrics.go show it, why.go knows the causes.
package grpc
