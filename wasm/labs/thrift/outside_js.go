package thrift

import "grapevine/protocols/thrift/services"

// offered is the store alone: no program can call from outside of a browser's tab,
// and visitors need not download the cross test.
var offered = services.Shop

func (*serverNode) watchOutside(*thread)   {}
func (*serverNode) tellEnd(*thread, error) {}
