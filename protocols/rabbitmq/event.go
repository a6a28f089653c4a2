package rabbitmq

// Kind says what an Event tells.
type Kind uint8

// The first four kinds and Restart ask the caller to do something; the others tell what
// happened to a message or a node, for checks, counters and the stage.
const (
	_      Kind = iota
	Dial        // open Conn to Node
	Send        // Conn has Output
	Hangup      // close Conn when its Output is sent
	Room        // Conn, which was full, may be read from again: see Window

	Published    // it came to Exchange with Key
	Routed       // it goes from Exchange along Via; told with Config.Trace
	Unroutable   // no queue got it; Again: its publisher is told by basic.return
	Enqueued     // it is in Queue; Again: it was there before and was put back
	Refused      // Queue is full and does not take it
	Delivered    // from Queue to a consumer, or to one who asked; Again: not for the first time
	Acknowledged // Queue has forgotten it
	DeadLettered // it leaves Queue for Exchange; Reason says why
	Dropped      // it leaves Queue for nowhere; Reason says why
	Blocked      // Conn is not read from, as messages take up too much memory
	Unblocked

	Running      // Node, this one, serves clients from now on
	Stopped      // the Shutdown of Node, this one, is over
	Paused       // Node, this one, reaches no majority, and has left its clients
	Restart      // Node, this one, is to be ended and begun anew on the same disk
	NodeUp       // Node belongs to the cluster
	NodeDown     // Node cannot be reached
	Partitioned  // Node has gone on without this one
	Promoted     // Node has the master of Queue now; Again: it lacks messages
	Synchronised // the mirror of Queue at Node has all that the master has
	Emptied      // the mirror of Queue at Node, this one, has thrown Count messages away
)

// Event is what Poll gives. Fields that a Kind does not name are zero.
type Event struct {
	Kind                 Kind
	Again                bool
	Conn                 Conn
	Node, Count          int
	Exchange, Key, Queue string
	VirtualHost          string // of Exchange and Queue, where a message is told of
	Reason               Reason
	Body                 []byte // of the message; not to be changed
	Via                  []Step
}

// Step is a binding that a message went along; of the default exchange, which has
// none, the queue it led to.
type Step struct {
	From, To   string
	Key        string // of the binding
	ToExchange bool
}

// Reason is why a message left a queue that nobody took it from.
type Reason string

// The reasons, as they stand in x-death.
const (
	Rejected      Reason = "rejected"       // by a consumer
	Expired       Reason = "expired"        // its time was over
	TooMany       Reason = "maxlen"         // the queue is limited
	DeliveryLimit Reason = "delivery_limit" // a quorum queue has delivered it too often
	Purged        Reason = "purged"         // and so it goes to no dead letter exchange
	Deleted       Reason = "deleted"        // with its queue
)
