package rabbitmq

// A page has no guests, and is spared the code of disbanded.go.

func (*Broker) compareSoon(int64, *queue)          {}
func (*Broker) compareApart(int64)                 {}
func (*Broker) hearList(int64, *link, *quorumList) {}
func (*Broker) lacksNothing(int64, int)            {}
func (*Broker) refuseDisbanded(*queue, *command)   {}
func (*queue) isDisbanded() bool                   { return false }

// Only disbanded.go uses these fields, so a linter of this build would call them unused.
func _(l *link, q *queue) { _, _, _ = l.listed, l.has, q.lacking }
