package dubbo

import (
	"strconv"

	"grapevine/protocols/dubbo/hessian"
)

// Invocation is a call of a method of a service.
type Invocation struct {
	Service, Version, Group, Method string
	Types                           string // of the parameters, as Java writes a signature: "Lgrapevine/Order;I"
	Arguments                       []hessian.Value
	Attachments                     []Attachment
}

// Attachment is a key and a value that travel with a call or a result.
// At a provider, "timeout" is how many
// milliseconds the consumer waits.
type Attachment struct{ Key, Value string }

// Attachment returns the first value of a key, "" if there is none.
func (i *Invocation) Attachment(key string) string { return find(i.Attachments, key) }

// Attachment returns the first value of a key, "" if there is none.
func (r *Result) Attachment(key string) string { return find(r.Attachments, key) }

func find(all []Attachment, key string) string {
	for _, a := range all {
		if a.Key == key {
			return a.Value
		}
	}
	return ""
}

// Result is what a method gave back.
type Result struct {
	Value       hessian.Value
	Threw       bool // Value is an exception
	Attachments []Attachment
}

// Exception is a Java exception with a message and without a stack.
func Exception(class, message string) hessian.Value {
	return hessian.Object(class, []string{"detailMessage", "cause", "stackTrace", "suppressedExceptions"},
		hessian.Text(message), hessian.Value{}, hessian.ListOf("[java.lang.StackTraceElement"), hessian.ListOf(""))
}

// Message is what an exception says.
func Message(exception hessian.Value) string { return exception.Get("detailMessage").Text }

// Options are what a call may have beside its invocation.
type Options struct {
	// TimeoutMicros is how long to wait for an answer. 0 stands for a second, as in
	// Dubbo; less: for ever.
	TimeoutMicros int64
	Oneway        bool // no answer is wanted, and none is told
}

const defaultTimeoutMicros = 1_000_000

// Timeout is how long the call waits; 0: for ever.
func (o Options) Timeout() int64 {
	if o.TimeoutMicros == 0 {
		return defaultTimeoutMicros
	}
	return max(o.TimeoutMicros, 0)
}

// Kind says what an Event tells.
type Kind uint8

const (
	_         Kind = iota
	Called         // ID, Invocation, Oneway: Reply or Refuse it, but for a oneway one
	Returned       // ID, Status, and Result or Text: what became of a call; it comes once for each
	Late           // the same, for a call that was given up before: nobody waits for it
	Heartbeat      // the peer's came, and was answered
	ReadOnly       // the peer is about to stop: call others
	Writable       // it is not, after all
	Ended          // the connection is of no use any more. Err says why; nil: nobody waited
)

var kindNames = [...]string{"", "called", "returned", "late", "heartbeat", "read-only", "writable", "ended"}

func (k Kind) String() string {
	if int(k) < len(kindNames) {
		return kindNames[k]
	}
	return "kind " + strconv.Itoa(int(k))
}

// Event is what Poll gives. Fields that a kind does not name are zero.
type Event struct {
	Kind       Kind
	ID         uint64
	Invocation Invocation
	Oneway     bool
	Status     Status
	Result     Result
	Text       string // of a Status that is not OK
	Err        error
	Bytes      int // of the message
}
