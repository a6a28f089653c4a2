package dubbo

import (
	"cmp"
	"fmt"
)

// What Dubbo 3's providers say to calls that they refuse, for Refuse.

// PoolExhausted is the text of ThreadPoolExhausted: all threads are at work. tasks is
// how many calls the provider has taken, done how many of them are over.
func PoolExhausted(ip string, port, threads, tasks, done int) string {
	return fmt.Sprintf("Server side(%s,%d) thread pool is exhausted, detail msg:Thread pool is EXHAUSTED! Thread Name: DubboServerHandler-%[1]s:%[2]d, "+
		"Pool Size: %[3]d (active: %[3]d, core: %[3]d, max: %[3]d, largest: %[3]d), Task: %[4]d (completed: %[5]d), "+
		"Executor status:(isShutdown:false, isTerminated:false, isTerminating:false), in dubbo://%[1]s:%[2]d!", ip, port, threads, tasks, done)
}

// NotExported is for a service, or a version or group of it, that the provider does
// not have: it cannot even read the call, as it does not know the arguments' classes.
func NotExported(i Invocation) (Status, string) {
	version := cmp.Or(i.Version, noVersion)
	return BadRequest, fmt.Sprintf("Fail to decode request due to: java.io.IOException: Service %s with version %s not found, invocation rejected.", i.Service, version)
}

// NotInGroup is for a service that the provider has, but not in that group: it can read
// the call, and then finds nobody for it (DubboProtocol.getInvoker).
func NotInGroup(i Invocation) (Status, string) {
	return ServiceError, fmt.Sprintf("org.apache.dubbo.remoting.RemotingException: Not found exported service: %s/%s, may be version or group mismatch", i.Group, i.Service)
}
