package servers

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"grapevine/protocols/stomp"
)

func stompStages(at *server) []stage {
	s := &stompServer{at}
	return []stage{
		{"listen", "It takes a connection.", s.listens},
		{"connect", "It answers CONNECT by CONNECTED, with a version that the client offers.", s.greets},
		{"receipt", "It answers a SEND that asks for a receipt by RECEIPT.", s.receipt},
		{"pieces", "It puts a frame together that comes byte by byte.", s.pieces},
		{"pipeline", "It takes three frames that come at once, in their order.", s.pipeline},
		{"two-clients", "It serves a client while another one is in the midst of a frame.", s.twoClients},
		{"subscribe", "A subscriber gets the messages that wait in the queue, in their order, and those that come later. Each goes to only one subscriber.", s.subscribe},
		{"length", "A body with content-length may hold any bytes: NULs, empty lines, UTF-8.", s.length},
		{"ack", "A message that was acknowledged does not come again.", s.ack},
		{"lost", "One that was not comes again when its client's connection has broken, also to a subscriber that waits.", s.lost},
		{"heart-beat", "It lets the client hear of it as often as was agreed.", s.heartBeat},
		{"error", "It ends the connection of a client whose command is none, best after an ERROR that says so. Before version 1.2 the ERROR will do.", s.nonsense},
		{"disconnect", "It answers a DISCONNECT that asks for a receipt, and serves the next client.", s.disconnect},
	}
}

type stompServer struct{ *server }

const offeredVersions = "1.0,1.1,1.2"

// connect logs in.
func (s *stompServer) connect(heartBeat string) (*stompLine, stomp.Frame, error) {
	l := &stompLine{}
	var err error
	if l.talk, err = s.dial(stomp.Dissect, stomp.Dissect); err != nil {
		return nil, stomp.Frame{}, err
	}
	l.blank = "\r\n" // heart-beats, and the ends of the lines that frames end with
	if err := l.send(frame("CONNECT", "", "accept-version", offeredVersions, "host", "/", "heart-beat", heartBeat)); err != nil {
		return nil, stomp.Frame{}, err
	}
	f, err := l.expect(frame("CONNECTED", ""))
	if err != nil {
		return nil, f, err
	}
	version, ok := stomp.ParseVersion(f.Get("version"))
	if !ok {
		came := f.Get("version")
		for i := range f.Headers {
			if f.Headers[i].Name == "version" {
				f.Headers[i].Value = stomp.V12.String()
			}
		}
		return nil, f, l.wrong(&f, "CONNECTED has version:%s, expected one that the client offers: %s", came, offeredVersions)
	}
	l.reader.Version = version
	return l, f, nil
}

func (s *stompServer) greets() error {
	_, _, err := s.connect("0,0")
	return err
}

// sendAndAwait sends a frame and waits for its receipt.
func (l *stompLine) sendAndAwait(f *stomp.Frame) error {
	if err := l.send(l.withReceipt(f)); err != nil {
		return err
	}
	return l.awaitReceipt(l.receipts)
}

func (l *stompLine) withReceipt(f *stomp.Frame) *stomp.Frame {
	l.receipts++
	f.Add("receipt", fmt.Sprint("judge-", l.receipts))
	return f
}

func (l *stompLine) awaitReceipt(n int) error {
	_, err := l.expect(frame("RECEIPT", "", "receipt-id", fmt.Sprint("judge-", n)))
	return err
}

// put puts messages into a queue.
func (s *stompServer) put(queue string, bodies ...string) error {
	l, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	for _, body := range bodies {
		if err := l.sendAndAwait(frame("SEND", body, "destination", queue)); err != nil {
			return err
		}
	}
	l.conn.Close()
	return nil
}

func (s *stompServer) queue() string { return "/queue/" + s.fresh() }

func (s *stompServer) receipt() error { return s.put(s.queue(), "two teas") }

func (s *stompServer) pieces() error {
	l, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	f := l.withReceipt(frame("SEND", "two teas", "destination", s.queue()))
	if err := l.dribble(stomp.Append(nil, l.reader.Version, f)); err != nil {
		return err
	}
	return l.awaitReceipt(l.receipts)
}

func (s *stompServer) pipeline() error {
	l, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	const frames = 3
	queue := s.queue()
	var b []byte
	for i := range frames {
		b = stomp.Append(b, l.reader.Version, l.withReceipt(frame("SEND", fmt.Sprint("tea ", i), "destination", queue)))
	}
	if err := l.say(b); err != nil {
		return err
	}
	for i := range frames {
		if err := l.awaitReceipt(i + 1); err != nil {
			return err
		}
	}
	return nil
}

func (s *stompServer) twoClients() error {
	slow, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	b := stomp.Append(nil, slow.reader.Version, slow.withReceipt(frame("SEND", "two teas", "destination", s.queue())))
	if err := slow.say(b[:len(b)/2]); err != nil {
		return err
	}
	if err := s.put(s.queue(), "a quick tea"); err != nil {
		return err
	}
	if err := slow.say(b[len(b)/2:]); err != nil {
		return err
	}
	return slow.awaitReceipt(slow.receipts)
}

// from subscribes to a queue.
func (s *stompServer) from(queue, mode string) (*stompLine, error) {
	l, _, err := s.connect("0,0")
	if err != nil {
		return nil, err
	}
	l.mode = mode
	return l, l.send(frame("SUBSCRIBE", "", "id", "mine", "destination", queue, "ack", mode))
}

// message waits for one of a queue.
func (l *stompLine) message(queue, body string) (stomp.Frame, error) {
	f, err := l.hear("MESSAGE with destination:" + queue)
	if err != nil {
		return f, err
	}
	return f, l.isMessage(f, queue, body)
}

// isMessage checks the frame that came last.
func (l *stompLine) isMessage(f stomp.Frame, queue, body string) error {
	want := frame("MESSAGE", body, "destination", queue)
	if l.reader.Version > stomp.V10 {
		want.Add("subscription", "mine")
	}
	if _, err := l.match(f, want, "MESSAGE with destination:"+queue); err != nil {
		return err
	}
	id := f.Get("message-id")
	switch {
	case id == "":
		f.Add("message-id", "1")
		return l.wrong(&f, "MESSAGE lacks the header message-id, by which clients tell messages apart")
	case slices.Contains(l.ids, id):
		return l.fault("MESSAGE has the message-id %s of an earlier one, expected one of its own: clients tell messages apart by it", id)
	case l.mode == "client" && l.reader.Version >= stomp.V12 && f.Get("ack") == "":
		f.Add("ack", "1")
		return l.wrong(&f, "MESSAGE lacks the header ack, by which a client of version 1.2 acknowledges it")
	}
	l.ids = append(l.ids, id)
	return nil
}

func (l *stompLine) gets() bool { return l.sees("MESSAGE") }

func (l *stompLine) takes(queue, body string) error {
	_, err := l.message(queue, body)
	return err
}

func (s *stompServer) subscribe() error {
	queue, bodies := s.queue(), []string{"one tea", "two teas", "three teas"}
	if err := s.put(queue, bodies...); err != nil {
		return err
	}
	l, err := s.from(queue, "auto")
	if err != nil {
		return err
	}
	for _, body := range bodies {
		if err := l.takes(queue, body); err != nil {
			return err
		}
	}
	if err := s.put(queue, "a late tea"); err != nil {
		return err
	}
	if err := l.takes(queue, "a late tea"); err != nil {
		return when("a message was sent while a client was subscribed", err)
	}
	other, err := s.from(queue, "auto")
	if err != nil {
		return err
	}
	other.pause() // for the server to take SUBSCRIBE, before the message comes
	if err := s.put(queue, forOne); err != nil {
		return err
	}
	return s.onlyOneGets(queue, l, other)
}

func (s *stompServer) length() error {
	queue, body := s.queue(), "a\x00茶\n\nb\x00\x00\n"
	l, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	if err := l.sendAndAwait(frame("SEND", body, "destination", queue, "content-length", fmt.Sprint(len(body)))); err != nil {
		return err
	}
	if l, err = s.from(queue, "auto"); err != nil {
		return err
	}
	return l.takes(queue, body)
}

// acknowledge names a message as its version does.
func (l *stompLine) acknowledge(m *stomp.Frame) error {
	if l.reader.Version < stomp.V12 {
		return l.sendAndAwait(frame("ACK", "", "message-id", m.Get("message-id"), "subscription", "mine"))
	}
	return l.sendAndAwait(frame("ACK", "", "id", m.Get("ack")))
}

func (s *stompServer) ack() error {
	queue := s.queue()
	if err := s.put(queue, "the first tea"); err != nil {
		return err
	}
	l, err := s.from(queue, "client")
	if err != nil {
		return err
	}
	m, err := l.message(queue, "the first tea")
	if err != nil {
		return err
	}
	if err := l.acknowledge(&m); err != nil {
		return err
	}
	l.conn.Close()
	if err := s.put(queue, "the second tea"); err != nil {
		return err
	}
	if l, err = s.from(queue, "auto"); err != nil {
		return err
	}
	if err := l.takes(queue, "the second tea"); err != nil {
		return when("the first message was acknowledged, and its client is gone", err)
	}
	l.conn.Close()
	if l, err = s.from(queue, "auto"); err != nil {
		return err
	}
	if l.sees("the second tea") {
		return l.fault("a message that was sent to a subscriber with ack:auto came again when that one was gone, expected it to count as acknowledged")
	}
	return nil
}

func (s *stompServer) lost() error {
	queue := s.queue()
	if err := s.put(queue, "two teas"); err != nil {
		return err
	}
	l, err := s.from(queue, "client")
	if err != nil {
		return err
	}
	if err := l.takes(queue, "two teas"); err != nil {
		return err
	}
	l.conn.Close()
	if l, err = s.from(queue, "client"); err != nil {
		return err
	}
	if err := l.takes(queue, "two teas"); err != nil {
		return when("a client got a message, and its connection broke before it acknowledged it", err)
	}
	waiting, err := s.from(queue, "client")
	if err != nil {
		return err
	}
	if waiting.gets() {
		return waiting.fault(stillHeld)
	}
	l.conn.Close()
	if err := waiting.takes(queue, "two teas"); err != nil {
		return when(whileWaited, err)
	}
	if err := noMore(waiting); err != nil {
		return when(whileWaited, err)
	}
	return s.lostBehindAck()
}

// lostBehindAck expects the messages again that came after the one that was acknowledged, in any order.
func (s *stompServer) lostBehindAck() error {
	const first = "one tea"
	queue, rest := s.queue(), []string{"three teas", "four teas"}
	if err := s.put(queue, first, rest[0], rest[1]); err != nil {
		return err
	}
	l, err := s.from(queue, "client")
	if err != nil {
		return err
	}
	m, err := l.message(queue, first)
	if err != nil {
		return err
	}
	for _, body := range rest {
		if !l.gets() { // a server may wait for the ACK before it sends more
			return nil
		}
		if err := l.takes(queue, body); err != nil {
			return err
		}
	}
	if err := l.acknowledge(&m); err != nil {
		return err
	}
	l.conn.Close()
	if l, err = s.from(queue, "auto"); err != nil {
		return err
	}
	const situation = "a client got three messages, and acknowledged only the first before its connection broke"
	for len(rest) > 0 {
		expected := fmt.Sprintf("MESSAGE with the body %q", rest[0])
		f, err := l.hear(expected)
		if err != nil {
			return when(situation, err)
		}
		if string(f.Body) == first {
			return l.fault("the message that was acknowledged came again, expected only the two behind it")
		}
		i := slices.Index(rest, string(f.Body))
		if i < 0 {
			return when(situation, l.fault("%s with the body %s came, expected %s", f.Command, quoted(string(f.Body)), expected))
		}
		if err := l.isMessage(f, queue, rest[i]); err != nil {
			return when(situation, err)
		}
		rest = slices.Delete(rest, i, i+1)
	}
	return when(situation, noMore(l))
}

func (s *stompServer) heartBeat() error {
	const every = 500
	l, f, err := s.connect(fmt.Sprint("0,", every))
	if err != nil {
		return err
	}
	own, err := stomp.ParseHeartBeat(f.Get("heart-beat"))
	if err != nil {
		return l.fault("CONNECTED has a header heart-beat that cannot be read: %s", plain(err))
	}
	if own.SendMillis == 0 {
		return lacking("CONNECTED has no heart-beat, or 0 as its first number: the server offers none")
	}
	agreed := time.Duration(max(own.SendMillis, every)) * time.Millisecond
	if need := 3 * agreed; need > s.wait {
		return lacking(fmt.Sprintf("the server offers a heart-beat every %v, and the judge waits for %v; -wait %v tries it", agreed, s.wait, need))
	}
	return l.beats(agreed)
}

// beats waits for two heart-beats that are at most twice the agreed time apart: clients allow
// that much. One such pair will do, since a busy machine can make any other late.
func (l *stompLine) beats(agreed time.Duration) error {
	l.next()
	var last time.Time // the first may be the end of CONNECTED's last line
	expected := fmt.Sprintf("a heart-beat, an empty line, every %v", agreed)
	for {
		before := len(l.came)
		if err := l.more(expected); err != nil {
			if last.IsZero() || l.closed != nil {
				return err
			}
			return l.fault("within %v no heart-beat followed another in time, expected %s", l.wait, expected)
		}
		if strings.Trim(string(l.came[before:]), "\r\n") != "" {
			return l.beside([]byte("\n"), "expected a heart-beat, an empty line, and something else came")
		}
		if !last.IsZero() && time.Since(last) <= 2*agreed {
			return nil
		}
		last = time.Now()
	}
}

func (s *stompServer) nonsense() error {
	l, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	if err := l.send(frame("BREW", "two teas")); err != nil {
		return err
	}
	if err := s.refuses(l); err != nil {
		return err
	}
	l.pause() // a server that dies ends the connection too, and may listen a little longer
	return when("a client sent the unknown command BREW, and the next one comes", s.greets())
}

// refuses expects the connection's end, or an ERROR, after which only version 1.2 makes the end
// a duty. The specification also lets a server pass the frame over, and go on.
func (s *stompServer) refuses(l *stompLine) error {
	f, err := l.hear("ERROR")
	if l.closed != nil {
		return nil
	}
	if err != nil {
		if l.sendAndAwait(frame("SEND", "two teas", "destination", s.queue())) == nil {
			return lacking("the server passes over a command that it does not know, as it may, and tells its client nothing")
		}
		return err
	}
	if f.Command != "ERROR" {
		return l.wrong(frame("ERROR", "", "message", "there is no command BREW"), "%s came, expected ERROR", f.Command)
	}
	if l.reader.Version < stomp.V12 {
		return nil
	}
	for until := time.Now().Add(s.wait); time.Now().Before(until); {
		if _, err := l.listen(time.Until(until)); err == errFlood {
			return l.fault("after ERROR the server writes without end, expected it to end the connection")
		} else if err != nil {
			return nil
		}
	}
	return l.fault("%v after ERROR the connection is still open, expected the server to end it", s.wait)
}

func (s *stompServer) disconnect() error {
	l, _, err := s.connect("0,0")
	if err != nil {
		return err
	}
	if err := l.sendAndAwait(frame("DISCONNECT", "")); err != nil {
		return err
	}
	l.conn.Close()
	return s.greets()
}
