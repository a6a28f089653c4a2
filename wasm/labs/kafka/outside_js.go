package kafka

// Pages have no programs outside.

func (*cluster) bridged([]string) {}

func (*brokerNode) allowHalfClose() {}

func (*brokerNode) advise(error) {}

func (*brokerNode) tellNotCreated(string, error) {}

func (*brokerNode) refusesWrite(string, int) bool { return false }
