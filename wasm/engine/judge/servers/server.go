package servers

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"grapevine/protocols/field"
)

// server is the one that is judged.
type server struct {
	system, address string
	dials           []string // where it may listen
	wait            time.Duration
	method          string // gRPC's
	talks           []*talk
	names           int
}

// fresh makes a name that the server has not heard before, however often it is judged, also by several at once.
func (s *server) fresh() string {
	s.names++
	return fmt.Sprintf("judge-%s-%d", strings.ToLower(rand.Text()[:10]), s.names)
}

// listens is every system's first stage.
func (s *server) listens() error {
	_, err := s.dial(nil, nil)
	return err
}

func (s *server) dial(dissect, meant func([]byte) []field.Field) (*talk, error) {
	var why error
	for _, at := range s.dials {
		conn, err := net.DialTimeout("tcp", at, s.wait)
		if err == nil {
			t := &talk{conn: conn, wait: s.wait, dissect: dissect, meant: meant}
			s.talks = append(s.talks, t)
			return t, nil
		}
		why = errors.Join(why, err)
	}
	return nil, &fault{text: fmt.Sprintf("nothing takes a connection at %s: %v. Start your server, and have it listen there", s.address, why)}
}

// hangUp ends what connections a stage has left open.
func (s *server) hangUp() {
	for _, t := range s.talks {
		t.conn.Close()
	}
	s.talks = nil
}
