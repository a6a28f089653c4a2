package zmtp

import (
	"fmt"
	"strings"
)

// State is where a connection is.
type State uint8

const (
	Greeting  State = iota // the peer's greeting is not all there
	Identity               // a peer of 2.0 or 1.0 says its identity
	Null                   // READY is said: the peer's comes
	Client                 // HELLO is said: WELCOME comes, or ERROR
	Initiated              // INITIATE is said: READY comes
	Server                 // HELLO comes
	Welcomed               // WELCOME is said: INITIATE comes
	Open                   // messages go
	Over
	states
)

// step is the one command that may come in a state of the handshake, what is done
// with it, and the state that follows. What is done may end the connection.
type step struct {
	command string
	do      func(c *Conn, body []byte) error
	next    State
}

var steps = [states]step{
	Null:      {"READY", (*Conn).meet, Open},
	Client:    {"WELCOME", (*Conn).initiate, Initiated},
	Initiated: {"READY", (*Conn).meet, Open},
	Server:    {"HELLO", (*Conn).judge, Welcomed},
	Welcomed:  {"INITIATE", (*Conn).welcome, Open},
}

// shake takes a frame of the handshake.
func (c *Conn) shake(f frame) error {
	s := steps[c.state]
	name, body, ok := command(f.body)
	switch {
	case f.flags&flagCommand == 0 || !ok:
		return fmt.Errorf("zmtp: the peer sent %.20q where the command %s was to come", f.body, s.command)
	case name == "ERROR":
		reason, _, _ := short(body)
		return fmt.Errorf("zmtp: the peer refused the connection: %q", reason)
	case name != s.command:
		return fmt.Errorf("zmtp: the peer sent the command %q, expected %s", name, s.command)
	}
	if err := s.do(c, body); err != nil {
		return err
	}
	c.state = s.next
	return nil
}

// meet reads who the peer is. The case of names does not matter, and one who does not
// tell its type is taken, as by libzmq.
func (c *Conn) meet(properties []byte) error {
	for len(properties) > 0 {
		name, value, rest, ok := property(properties)
		if !ok {
			return fmt.Errorf("zmtp: the peer's properties end in the middle of one")
		}
		switch {
		case strings.EqualFold(name, "Socket-Type"):
			c.peer.SocketType = string(value)
		case strings.EqualFold(name, "Identity"):
			c.peer.Identity = value
		}
		properties = rest
	}
	if c.peer.SocketType != "" && !fits(c.config.SocketType, c.peer.SocketType) {
		return fmt.Errorf("zmtp: the peer is a %s socket, which cannot talk to a %s", c.peer.SocketType, c.config.SocketType)
	}
	return nil
}

func (c *Conn) introduce(name string) {
	b := appendProperty(nil, "Socket-Type", []byte(c.config.SocketType))
	if hasIdentity(c.config.SocketType) {
		b = appendProperty(b, "Identity", c.config.Identity)
	}
	c.out = appendCommand(c.out, name, b)
}

func (c *Conn) initiate([]byte) error {
	c.introduce("INITIATE")
	return nil
}

func (c *Conn) welcome(properties []byte) error {
	err := c.meet(properties)
	if err == nil {
		c.introduce("READY")
	}
	return err
}

// judge lets a client in, or not.
func (c *Conn) judge(hello []byte) error {
	user, rest, ok := short(hello)
	password, rest, fine := short(rest)
	if !ok || !fine || len(rest) > 0 {
		return fmt.Errorf("zmtp: the peer's HELLO is not a name and a password")
	}
	if c.config.Check != nil && !c.config.Check(user, password) {
		c.out = appendCommand(c.out, "ERROR", []byte("\x03400"))
		return fmt.Errorf("zmtp: the user %q was refused", user)
	}
	c.out = appendCommand(c.out, "WELCOME")
	return nil
}
