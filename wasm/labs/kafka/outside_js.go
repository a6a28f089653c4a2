package kafka

// Pages have no programs outside.

func (*brokerNode) advise(error) {}

func (*brokerNode) tellNotCreated(string, error) {}

func (*brokerNode) refusesWrite(string, int) bool { return false }
