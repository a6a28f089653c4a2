package zmtp

import (
	"bytes"
	"errors"
	"fmt"
)

// A greeting's parts, and how many bytes they take together with what is before.
const (
	signatureBytes = 10
	majorBytes     = 11
	oldBytes       = 12 // all that a peer of 2.0 says
	mechanismBytes = 32 // the minor version before it
	greetingBytes  = 64
)

var signature = []byte{0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f}

func (c *Config) mechanism() string {
	if c.Server || c.Username != "" {
		return "PLAIN"
	}
	return "NULL"
}

// errNoZMTP is what somebody else's protocol looks like.
var errNoZMTP = errors.New("zmtp: the peer does not greet as ZMTP does; it speaks another protocol")

// Unwelcome says why a peer may end the connection now, if it was sent our mechanism and
// has not told its own: libzmq breaks off there when the two differ. The bytes are the
// same when its socket is closed just then.
func (c *Conn) Unwelcome() error {
	if c.state != Greeting || c.greeted < greetingBytes || len(c.in) != majorBytes {
		return nil
	}
	return fmt.Errorf("zmtp: the peer has closed its socket that early, or has another mechanism (its own must be %q)", c.config.mechanism())
}

// greet says its next part when the peer's greeting allows it; false: more of that
// is to come.
func (c *Conn) greet() (done bool, err error) {
	b := c.in
	if len(b) > 0 && b[0] != signature[0] || len(b) >= signatureBytes && b[signatureBytes-1]&1 == 0 {
		return c.greetOldest(b)
	}
	if len(b) >= signatureBytes && c.greeted == signatureBytes {
		c.out = append(c.out, 3)
		c.greeted = majorBytes
	}
	if len(b) < majorBytes {
		return false, nil
	}
	switch major := b[majorBytes-1]; major {
	case 0:
		return false, errNoZMTP
	case 1: // 2.0 says so
		return c.greetOld(b)
	}
	if c.greeted == majorBytes {
		rest := make([]byte, greetingBytes-majorBytes)
		rest[0] = 1
		copy(rest[1:], c.config.mechanism())
		if c.config.Server {
			rest[mechanismBytes-majorBytes] = 1
		}
		c.out = append(c.out, rest...)
		c.greeted = greetingBytes
	}
	if len(b) < greetingBytes {
		return false, nil
	}
	mechanism := string(bytes.TrimRight(b[oldBytes:mechanismBytes], "\x00"))
	if mechanism != c.config.mechanism() {
		return false, fmt.Errorf("zmtp: the peer's mechanism is %q, and ours %q; give both ends the same", mechanism, c.config.mechanism())
	}
	c.peer.Major, c.peer.Minor = 3, min(b[majorBytes], 1)
	c.in = b[greetingBytes:]
	switch {
	case c.config.Server:
		c.state = Server
	case c.config.Username != "":
		c.state = Client
		c.out = appendCommand(c.out, "HELLO", appendShort(appendShort(nil, c.config.Username), c.config.Password))
	default:
		c.state = Null
		c.introduce("READY")
	}
	return true, nil
}

func appendShort(b []byte, text string) []byte {
	text = text[:min(len(text), 255)]
	return append(append(b, byte(len(text))), text...)
}

// greetOld goes on as 2.0 does: a type, then the identity as a frame.
func (c *Conn) greetOld(b []byte) (done bool, err error) {
	if c.config.mechanism() != "NULL" {
		return false, errors.New("zmtp: the peer speaks 2.0, which knows no passwords")
	}
	if c.greeted == majorBytes {
		c.out = append(c.out, byte(number(c.config.SocketType)))
		c.out = appendFrame(c.out, 0, c.config.Identity)
		c.greeted = greetingBytes
	}
	if len(b) < oldBytes {
		return false, nil
	}
	if i := int(b[oldBytes-1]); i < len(SocketTypes) {
		c.peer.SocketType = SocketTypes[i].Name
	}
	c.peer.Major, c.peer.Minor = 2, 0
	c.in, c.state = b[oldBytes:], Identity
	return true, nil
}
