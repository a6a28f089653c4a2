package servers

import (
	"bytes"
	"errors"
	"fmt"
	"math/big"
	"net"
	"os"
	"strings"
	"time"

	"grapevine/protocols/field"
)

// talk is one connection to the server, with all that was said on it.
type talk struct {
	conn  net.Conn
	wait  time.Duration
	sent  []byte // since the last answer
	came  []byte // all of it
	begin int    // where in came the answer begins that is looked at
	end   int    // where it ends; not above begin: it is still to come
	blank string // bytes that mean nothing before an answer
	// dissect names the bytes that came; meant names those that were sent.
	dissect, meant func([]byte) []field.Field
	closed         error
	until          time.Time // when the answer that is looked at has to be whole

	answered bool // since the last time that something was said
}

// Limits for a server that writes in an endless loop.
const (
	mostKept  = 32 << 20 // bytes of one connection
	mostNamed = 1 << 20  // the fields of more take gigabytes
)

var errFlood = errors.New("too many bytes")

// say sends bytes. That the server has hung up shows when its answer is waited for,
// which may have come before.
func (t *talk) say(b []byte) error {
	if t.answered {
		t.sent, t.answered = nil, false
	}
	t.sent = append(t.sent, b...)
	t.conn.SetWriteDeadline(time.Now().Add(t.wait))
	n, err := t.conn.Write(b)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return t.fault("the server reads no more: within %v it took %d of %d bytes. Read what comes, while you answer, too", t.wait, n, len(b))
	}
	return nil
}

// dribble sends bytes one by one.
func (t *talk) dribble(b []byte) error {
	for i := range b {
		if err := t.say(b[i : i+1]); err != nil {
			return err
		}
		time.Sleep(time.Millisecond) // else the system puts them together again
	}
	return nil
}

// more waits for further bytes of an answer. Who sends some now and then, such as
// heart-beats, does not get more time by it. what is expected stands in the fault.
func (t *talk) more(what string) error {
	got, err := t.listen(max(time.Until(t.until), time.Millisecond))
	t.skip()
	switch {
	case got && time.Now().Before(t.until):
		return nil
	case err == errFlood:
		return &fault{text: fmt.Sprintf("the server writes without end, more than %d MiB so far, expected %s", mostKept>>20, what), sent: t.sent, came: t.came[len(t.came)-shownBytes:]}
	case err != nil:
		return t.fault("the server ended the connection, expected %s", what)
	case len(t.came) > t.begin:
		return t.fault("after %v only a part has come, expected %s", t.wait, what)
	}
	return t.fault("nothing came within %v, expected %s", t.wait, what)
}

// listen waits for bytes for so long; an error says that there will be none.
func (t *talk) listen(wait time.Duration) (got bool, err error) {
	if t.closed != nil {
		return false, t.closed
	}
	if len(t.came) > mostKept {
		return false, errFlood
	}
	b := make([]byte, 64<<10)
	t.conn.SetReadDeadline(time.Now().Add(wait))
	n, err := t.conn.Read(b)
	t.came = append(t.came, b[:n]...)
	if n > 0 || errors.Is(err, os.ErrDeadlineExceeded) {
		return n > 0, nil
	}
	t.closed = err
	return false, err
}

// moment is how long to listen for what must not come. It grows with a -wait above the default,
// and shrinks only with a very short one.
func (t *talk) moment(usual time.Duration) time.Duration {
	return max(time.Duration(float64(usual)*float64(t.wait)/float64(usualWait)), min(usual, t.wait/4))
}

// soon listens for a moment, and says whether something has come by then. It is for what must
// not come: a server that is slower than that is not blamed.
func (t *talk) soon(came func() bool) bool {
	for until := time.Now().Add(t.moment(200 * time.Millisecond)); !came(); {
		if got, _ := t.listen(time.Until(until)); !got {
			return false
		}
	}
	return true
}

// pause gives the server a moment for what has no answer.
func (t *talk) pause() { time.Sleep(t.moment(200 * time.Millisecond)) }

// next begins to look at the answer that follows.
func (t *talk) next() {
	t.begin = max(t.begin, t.end)
	t.until = time.Now().Add(t.wait)
	t.skip()
}

func (t *talk) skip() {
	for t.begin < len(t.came) && strings.IndexByte(t.blank, t.came[t.begin]) >= 0 {
		t.begin++
	}
}

// whole says that the answer that is looked at ends there.
func (t *talk) whole(end int) { t.end, t.answered = end, true }

// answer is what came of the one that is looked at.
func (t *talk) answer() []byte {
	if t.end > t.begin {
		return t.came[t.begin:t.end]
	}
	return t.came[t.begin:]
}

// fault tells of the answer that is looked at, without anything beside it.
func (t *talk) fault(format string, args ...any) error {
	return t.beside(nil, format, args...)
}

// beside tells of the answer that is looked at, beside the bytes that were expected in
// its place.
func (t *talk) beside(want []byte, format string, args ...any) error {
	f := &fault{text: fmt.Sprintf(format, args...), sent: t.sent, came: t.answer()}
	switch {
	case t.dissect == nil || len(t.came) > mostNamed:
		return f
	case len(f.came) == 0:
		f.rows = compare(leaves(t.meant(f.sent), f.sent, 0), nil)
		return f
	}
	named := func(b []byte) []leaf {
		all := append(t.came[:t.begin:t.begin], b...)
		return leaves(t.dissect(all), all, t.begin)
	}
	if want == nil {
		f.rows = compare(named(f.came), nil)
	} else {
		f.rows = compare(named(f.came), named(want))
	}
	return f
}

// misread is beside for an answer with a fault that keeps it from being read, such as a
// wrong size: what came bears the names of the bytes that were expected in its places.
func (t *talk) misread(want []byte, format string, args ...any) error {
	f := &fault{text: fmt.Sprintf(format, args...), sent: t.sent, came: t.answer()}
	all := append(t.came[:t.begin:t.begin], want...)
	for _, l := range leaves(t.dissect(all), all, t.begin) {
		r, came := l.row(), f.came[l.offset:l.offset+len(l.bytes)]
		if r.Expected = l.value; !bytes.Equal(came, l.bytes) {
			r.Hex, r.Came, r.Differs = short(came), number(came), true
		}
		f.rows = append(f.rows, r)
	}
	return f
}

// number reads an octet as one, and more of them as one number.
func number(b []byte) string {
	if len(b) == 1 {
		return fmt.Sprintf("%02X", b[0])
	}
	return new(big.Int).SetBytes(b).String()
}
