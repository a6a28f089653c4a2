package serve

import (
	"net"
	"time"

	"grapevine/protocols/machine"
)

// Talk carries bytes between a socket and a machine of one connection, until one of
// them is over. drain takes the machine's events, and says whether the machine is over.
// The error is that of a failed write.
func Talk(socket net.Conn, m machine.Conn, drain func(now int64) (over bool)) error {
	defer socket.Close()
	begun := time.Now()
	now := func() int64 { return time.Since(begun).Microseconds() + 1 }
	buffer := make([]byte, 64<<10)
	for over := false; ; {
		over = drain(now()) || over
		if b := m.Output(); len(b) > 0 {
			if _, err := socket.Write(b); err != nil {
				return err
			}
			m.Sent(len(b))
			continue // the machine may have waited for room in Output
		}
		if over {
			return nil
		}
		var deadline time.Time // none
		if at := m.Deadline(); at != machine.Never {
			deadline = begun.Add(time.Duration(at) * time.Microsecond)
		}
		socket.SetReadDeadline(deadline)
		n, err := socket.Read(buffer)
		late, _ := err.(net.Error)
		switch {
		case n > 0:
			m.Receive(now(), buffer[:n])
		case late != nil && late.Timeout():
			m.Tick(now())
		default:
			m.Closed(now())
		}
	}
}
