package rabbitmq

// A page has no guests, and is spared the code of disbanded.go.

func (*Broker) compareSoon(int64, *queue)          {}
func (*Broker) compareApart(int64)                 {}
func (*Broker) hearList(int64, *link, *quorumList) {}
func (*Broker) lacksNothing(int64, int)            {}
func (*Broker) refuseDisbanded(*queue, *command)   {}
func (*queue) isDisbanded() bool                   { return false }
