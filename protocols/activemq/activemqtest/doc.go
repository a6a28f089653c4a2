// Package activemqtest plays scripts of STOMP frames to a broker and writes
// down what it answers, so that the same script can be held against ours and
// against the real ActiveMQ. A script is a text file, with the answers in it:
//
//	# The second consumer stands idle.
//	a> CONNECT accept-version:1.2
//	a< CONNECTED heart-beat:0,0 server:* session:* version:1.2
//	a> SEND destination:/queue/q receipt:1 | hello
//	a< RECEIPT receipt-id:1
//	a! close
//
// The letters name connections; a new one opens one. What differs from run to
// run is named by its turn: M1 is the first message-id that was seen, A1 the
// first ack header, and the script may say them back. Headers are sorted, and
// an ERROR's body, the broker's stack trace, is left out. A body x*50 is 50 times
// the letter. Of the answers to one line RECEIPTs come first, and then messages
// by their subscription and their queue: the real broker has no order among these,
// as each queue has a thread of its own. One queue's messages stay as they came.
package activemqtest
