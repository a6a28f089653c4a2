// Package dubbo holds one end of a connection of dubbo://, Apache Dubbo's own
// protocol, as a machine: bytes and time go in, bytes and events come out.
//
// Each message is 16 bytes of header and a body in Hessian 2:
//
//	da bb | flags | status | id, 8 bytes | length, 4 bytes | body
//	        80 a request   40 an answer is wanted   20 an event   02 Hessian 2
//
//	request    "2.0.2", path, version, method, parameter types, each argument, attachments
//	response   what comes, the value or the exception, attachments
//	           with another status than OK: a text
//	event      null for a heartbeat, "R" for read-only
//
// Many calls wait at once on one connection, and are told apart by their IDs. Either
// end may call the other. Package triple has the same calls over HTTP/2.
//
// Duties of a Conn's caller are those of protocols/machine. The loop of a provider:
//
//	c.Receive(now, bytes)
//	for e, ok := c.Poll(); ok; e, ok = c.Poll() {
//		if e.Kind == dubbo.Called {
//			c.Reply(now, e.ID, dubbo.Result{Value: hessian.Text("tea")})
//		}
//	}
//	c.Sent(write(c.Output()))
//
// and of a consumer:
//
//	id, err := c.Call(now, dubbo.Invocation{Service: "shop.Tea", Method: "best"}, dubbo.Options{})
//	// Poll: Returned, with that ID
//
// A call that is given up after its timeout stays at work in the provider, whose
// answer comes as Late. Dubbo calls that SERVER_TIMEOUT if the request had left, and
// CLIENT_TIMEOUT if not; here it is ClientTimeout, and Text says which.
//
// Time counts from the first call or byte on. Heartbeats are sent after a minute in
// which either end was silent, and the connection ends when the peer was for three.
//
// Package hessian writes the bodies, package cluster chooses a provider for each call, and
// package plain takes calls from people with telnet or curl.
//
// Left out: other serializations, and arguments that are callbacks.
//
// # What is done with it
//
// How Dubbo's consumers and providers behave around this protocol, by its source:
//
//   - Failover tries three times: retries is 2. It repeats what failed on the way:
//     timeouts, lost connections and any status but OK. An exception of the method is
//     a result, and is not repeated (FailoverClusterInvoker). dubbo-go 3.3 does repeat
//     it (cluster/failover; tests/interop/dubbo shows it).
//   - The retries that a provider's configuration says have no effect since 2.7.9:
//     they are read before a provider is chosen (apache/dubbo issues 7942 and 10582).
//   - A provider has 200 threads and no queue (FixedThreadPool). The next call is
//     refused at once with ThreadPoolExhausted and "Server side(IP,PORT) thread pool
//     is exhausted, detail msg:..." (WrappedChannelHandler); failover tries another.
//   - An empty list from the registry, said by a URL empty://, closes all connections,
//     and calls fail with "No provider available". Only with enable-empty-protection,
//     which is off, the last list stays (RegistryDirectory, RegistryConstants).
//   - A provider that leaves the registry is called until the consumer is told; calls
//     that are under way may take 10 s more (DubboInvoker.destroy). One that crashed
//     leaves the registry when its session there ends, in about a minute (issue
//     10863). Before that, a lost connection or a ReadOnly makes consumers choose
//     another, if there is one (AbstractClusterInvoker.doSelect).
//   - Failback answers null at once and tries again after 5 s, three times; at most 100
//     calls wait for that (FailbackClusterInvoker).
//   - Forking asks two at once, and fails when both have (ForkingClusterInvoker).
//   - Broadcast asks all in turn, goes on after a failure, and throws the last one
//     (BroadcastClusterInvoker).
package dubbo
