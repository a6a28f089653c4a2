// Package dubbo lets dubbo-go, Apache's Dubbo for Go, talk to our machines:
// as consumer and as provider, over dubbo:// and over Triple, and its Hessian 2
// with ours. It needs no registry, and everything is on 127.0.0.1.
//
// It has a module of its own: dubbo-go has many dependencies, at old versions.
package dubbo
