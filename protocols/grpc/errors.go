package grpc

import (
	"errors"
	"fmt"
)

// What a caller that keeps the rules must reckon with. Nothing was sent.
var (
	// ErrOver: the call is over; its event tells why, or will.
	ErrOver = errors.New("grpc: the call is over")
	// ErrFull: so much waits in the call's queue that the message was not
	// taken; Writable will come.
	ErrFull = errors.New("grpc: the call's queue is full")
	// ErrTooLong: the message is longer than MaxSendBytes.
	ErrTooLong = errors.New("grpc: the message is longer than may be sent")
)

// Misuse is the caller's fault: what the protocol does not have. Nothing was sent.
type Misuse struct{ Text string }

func (e *Misuse) Error() string { return "grpc: " + e.Text }

func misuse(format string, args ...any) error { return &Misuse{fmt.Sprintf(format, args...)} }
