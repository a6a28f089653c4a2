// Package cluster is what a Dubbo consumer does before and after a call: which of
// a service's providers it goes to, and what happens when that fails.
//
// Three things decide, in this order:
//
//	rules      leave out providers that a method is not meant for (Rule)
//	balance    chooses one of those that are left (Balance, by protocols/rpc/balance)
//	strategy   says what a failure means (Strategy): ask another, give up, ask again later
//
// A failure is what keeps an answer from coming: a timeout, a lost connection, a
// provider that refuses. What the called function throws is an answer. After a
// timeout the provider may well have done what it was asked for, and Failover,
// Dubbo's default, asks the next one to do it again.
//
// The Cluster sends nothing. Its caller:
//
//	c.Invoke(now, id, "place", customer)
//	for e, ok := c.Poll(); ok; e, ok = c.Poll() {
//		switch e.Kind {
//		case cluster.Try:  // call e.Provider, and tell Outcome how it went
//		case cluster.Done: // the call is over for the program that made it
//		}
//	}
//	wake(c.Deadline())
//
// Defaults, and which failures are tried again, are those of Dubbo 3
// (org.apache.dubbo.rpc.cluster.support).
//
// Left out: the warm-up, by which a provider that has just started gets fewer calls. And a call
// for which no provider is known fails like any other, so Failsafe and Failback pass over it;
// Dubbo throws "No provider available" before a strategy has its say (DynamicDirectory.doList).
// Failback avoids all providers that a call has asked; Dubbo avoids only the last.
package cluster
