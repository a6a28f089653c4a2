package thrift

import (
	"testing"

	"grapevine/protocols/machine"
)

func TestTheLongestTimeoutDoesNotOverflow(t *testing.T) {
	c := NewClient(Config{})
	if _, err := c.Call(1000, "ping", &ApplicationError{}, Options{TimeoutMicros: machine.Never}); err != nil {
		t.Fatal(err)
	}
	if at := c.Deadline(); at != machine.Never {
		t.Errorf("the call is given up at %d", at)
	}
}
