package bridge

import (
	"fmt"
	"io"
	"net"
	"sync"
	"syscall"
	"time"

	"grapevine/wasm/sim"
)

// Bounds of one connection, in bytes.
const (
	chunkBytes = 128 << 10 // that are read at once
	maxOut     = 256 << 10
)

// longestStall is how long the last bytes of a program that has gone wait for a broker that writes and does not read.
var longestStall = 5 * time.Second

// conn is a TCP connection from outside and the stream that it has become.
type conn struct {
	live   *live
	tcp    *net.TCPConn
	raw    syscall.RawConn // of tcp
	member int             // of the outside
	taken  chan struct{}   // the stream has taken what was read; closed at the end

	// Under live.mu.
	stream *sim.Stream
	chunk  []byte // was read and not yet taken by the stream
	opened bool   // the node has accepted the stream
	ended  bool   // nothing more will be read
	gone   bool   // the stream is over
	wasted int    // bytes that the program was no longer there for, since ended
	dirty  bool   // to be flushed

	given   int       // bytes that the stream has taken
	reached int       // of them, those that the node had at the latest write in vain
	stalled time.Time // of the first such write that found so many

	// Shared with the writer.
	mu     sync.Mutex
	wake   sync.Cond
	out    []byte // to be written
	idle   bool   // the writer waits
	hungry bool   // the stream has more than fitted into out
	finish finish // once out is written
	page   *page  // what tcp carries; nil: the stream itself
}

// finish is what the writer does in the end.
type finish uint8

const (
	goOn      finish = iota
	halfClose        // FIN: the node writes no more
	closeAll         // both sides have closed
	reset            // the connection is closed already, by RST
)

func newConn(l *live, tcp *net.TCPConn, member int) *conn {
	c := &conn{live: l, tcp: tcp, member: member, taken: make(chan struct{}, 1)}
	c.raw, _ = tcp.SyscallConn() // an error would be that there is no connection
	c.wake.L = &c.mu
	return c
}

// read brings what comes from the socket to the stream.
func (c *conn) read() {
	chunk := make([]byte, chunkBytes)
	n, err := c.tcp.Read(chunk)
	if c.live.targets[c.member].Web && isPage(chunk[:n]) {
		c.serve(chunk[:n])
		return
	}
	c.live.meet(c.member, chunk[:n])
	c.bring(c.tcp, chunk, n, err)
}

// bring gives the stream n bytes of chunk, then what else comes.
func (c *conn) bring(from io.Reader, chunk []byte, n int, err error) {
	for {
		if n > 0 || err != nil {
			c.live.act(c.member, func(*sim.Host) { c.take(chunk[:n], err) })
			if err != nil {
				return
			}
			if _, more := <-c.taken; !more {
				return
			}
		}
		n, err = from.Read(chunk)
	}
}

// write brings what the stream put into out to the socket.
func (c *conn) write() {
	defer c.live.alive.Add(-1)
	var batch []byte
	for {
		c.mu.Lock()
		for len(c.out) == 0 && !c.hungry && c.finish == goOn {
			c.idle = true
			c.wake.Wait()
		}
		c.idle = false
		batch, c.out = c.out, batch[:0]
		finish, hungry, page := c.finish, c.hungry, c.page
		c.hungry = false
		if finish == halfClose {
			c.finish = goOn
		}
		c.mu.Unlock()
		if hungry {
			c.live.act(c.member, func(*sim.Host) { c.drain() })
		}
		if len(batch) > 0 {
			to := io.Writer(c.tcp)
			if page != nil {
				to = page.out
			}
			if _, err := to.Write(batch); err != nil {
				if page != nil {
					c.refuse() // the reader tells of it
					return
				}
				c.live.act(c.member, func(*sim.Host) { c.waste(len(batch)) })
			}
		}
		if page != nil && (finish == halfClose || finish == closeAll) {
			page.Close() // says so before it closes
		}
		switch finish {
		case halfClose:
			c.tcp.CloseWrite()
		case closeAll, reset:
			c.tcp.Close()
			return
		}
	}
}

// refuse ends the connection by RST, whatever is being written or read.
func (c *conn) refuse() {
	c.tcp.SetLinger(0)
	c.tcp.Close()
}

// ---- under live.mu, while the outside's node acts ----

// open dials the node that the connection is to, unless there are too many, or
// nobody is there to take it: a program that is refused turns to another node
// at once.
func (c *conn) open(h *sim.Host) {
	c.live.makeRoom(c.member)
	full := c.live.alive.Load() == maxConnections
	if full {
		c.live.advise(fmt.Sprintf("programs have %d connections open, the most that the bridge takes: further ones are reset until some are closed", maxConnections))
	}
	if full || !c.live.reaches(c.member) {
		c.refuse()
		return
	}
	to := c.live.targets[c.member]
	c.stream = h.Dial(to.Node, to.Port)
	c.stream.User = c
	c.stream.For, _, _ = net.SplitHostPort(c.tcp.RemoteAddr().String())
	c.live.alive.Add(1)
	c.live.total++
	c.live.conns[c.member][c] = true
	go c.read()
	go c.write()
}

// makeRoom resets the connections that a member's node has not accepted within the labs' usual time,
// once the bridge is half full. Programs that keep reconnecting to a paused node would else shut out those of all others.
func (l *live) makeRoom(member int) {
	if l.alive.Load() < maxConnections/2 {
		return
	}
	for c := range l.conns[member] {
		if !c.opened && c.stream.Repeats() > sim.DefaultLimits().SynTries {
			c.stream.Abort()
			c.end(reset)
		}
	}
}

// take takes in what was read, and how reading has ended.
func (c *conn) take(chunk []byte, err error) {
	if c.gone {
		return
	}
	c.live.received += int64(len(chunk))
	if err != nil && err != io.EOF {
		c.stream.Abort()
		c.end(reset)
		return
	}
	c.chunk, c.ended = chunk, err == io.EOF
	c.fill()
}

// waste throws away n bytes for a program that has gone. Its socket stays open, as
// that may still hold what the program wrote last. When all of this is read, a node
// that goes on writing is reset. So is a full broker, which does not read: it would never find the end.
func (c *conn) waste(n int) {
	if c.gone {
		return
	}
	if c.ended {
		c.wasted += n
	}
	if left := c.stream.Unacknowledged(); left == 0 || c.given-left != c.reached || c.stalled.IsZero() {
		c.reached, c.stalled = c.given-left, time.Now()
	}
	if c.wasted > maxOut || c.mayBlock() && time.Since(c.stalled) > longestStall {
		c.stream.Abort()
		c.end(reset)
	}
}

// mayBlock says that the node is a broker that stops reading for as long as it is full. Other nodes
// read on once they have worked off what they have, however long that takes.
func (c *conn) mayBlock() bool {
	speaks := c.live.targets[c.member].Name
	return speaks == "STOMP" || speaks == "AMQP"
}

// fill gives the stream what was read, as far as it takes it.
func (c *conn) fill() {
	if c.gone { // its stream outlives it if the outside was paused then
		return
	}
	if len(c.chunk) > 0 {
		n := c.stream.Write(0, c.chunk)
		c.chunk, c.given = c.chunk[n:], c.given+n
		if len(c.chunk) > 0 {
			return
		}
		if !c.ended {
			c.taken <- struct{}{}
		}
	}
	if c.ended {
		c.stream.CloseWrite()
	}
}

// drain takes what came on the stream, as far as there is room for it.
func (c *conn) drain() {
	if !c.gone {
		c.draw(maxOut)
	}
}

// draw lets out grow to most bytes.
func (c *conn) draw(most int) {
	c.mu.Lock()
	for len(c.out) < most {
		b := c.stream.Read(most - len(c.out))
		if b == nil {
			break
		}
		c.out = append(c.out, b...)
		c.live.sent += int64(len(b))
	}
	c.hungry = c.stream.Unread() > 0
	if c.stream.EOF() {
		c.finish = max(c.finish, halfClose)
	}
	c.mu.Unlock()
	c.live.touch(c)
}

// over ends the connection as its stream has ended.
func (c *conn) over(err error) {
	if err != nil {
		c.end(reset)
		return
	}
	c.draw(maxOut + streamBytes) // all that is left: the stream is not read again
	c.end(closeAll)
}

// end gives up the connection, and has its reader and its writer return.
func (c *conn) end(how finish) {
	if c.gone {
		return
	}
	c.gone = true
	close(c.taken)
	if how == reset {
		c.refuse()
	}
	c.mu.Lock()
	c.finish = how
	c.mu.Unlock()
	c.live.touch(c)
	delete(c.live.conns[c.member], c)
}

// flush writes what the socket takes without waiting, unless the writer is at
// it, and leaves it the rest.
func (c *conn) flush() {
	c.mu.Lock()
	if c.idle && c.finish == goOn && c.page == nil {
		c.out = c.out[:copy(c.out, c.out[writeNow(c.raw, c.out):])]
	}
	left := len(c.out) > 0 || c.hungry || c.finish != goOn
	c.mu.Unlock()
	if left {
		c.wake.Signal()
	}
}
