package stomp

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/prototest"
)

// readAll is what a Reader makes of pieces.
func readAll(r Reader) func(pieces ...[]byte) string {
	return func(pieces ...[]byte) string {
		r, text := r, ""
		for _, piece := range pieces {
			r.Receive(piece)
			for {
				f, ok, err := r.Next()
				if err != nil {
					return text + err.Error()
				}
				if !ok {
					break
				}
				text += fmt.Sprintf("%s %q %q\n", f.Command, f.Headers, f.Body)
			}
		}
		return text
	}
}

func TestRead(t *testing.T) {
	for _, c := range []struct{ name, in, version, want string }{
		{"a frame", "SEND\na:b\n\nhello\x00", "1.0", `SEND [{"a" "b"}] "hello"`},
		{"lines between frames", "\n\r\nSEND\n\n\x00\n\n\nACK\n\n\x00", "1.0", "SEND [] \"\"\nACK [] \"\""},
		{"the first of a repeated header counts", "SEND\na:1\na:2\n\n\x00", "1.2", `SEND [{"a" "1"} {"a" "2"}] ""`},
		{"a NUL in a body with its length", "SEND\ncontent-length:3\n\na\x00b\x00", "1.1", `SEND [{"content-length" "3"}] "a\x00b"`},
		{"an ACK with the length of its MESSAGE", "ACK\ncontent-length:3\n\n\x00", "1.0", `ACK [{"content-length" "3"}] ""`},
		{"colons in a value", "SEND\na:b:c\n\n\x00", "1.0", `SEND [{"a" "b:c"}] ""`},
		{"spaces count", "SEND\na: b \n\n\x00", "1.1", `SEND [{"a" " b "}] ""`},
		{"no escapes in 1.0", "SEND\na:\\n\n\n\x00", "1.0", `SEND [{"a" "\\n"}] ""`},
		{"escapes of 1.1", "SEND\na\\c:\\n\\\\\n\n\x00", "1.1", `SEND [{"a:" "\n\\"}] ""`},
		{"escapes of 1.2", "SEND\na:\\r\n\n\x00", "1.2", `SEND [{"a" "\r"}] ""`},
		{"1.1 has no \\r", "SEND\na:\\r\n\n\x00", "1.1", `stomp: the header "\\r" holds an escape that STOMP 1.1 does not know; it has "\\nc"`},
		{"a lonely backslash", "SEND\na:\\\n\n\x00", "1.2", `stomp: the header "\\" holds an escape that STOMP 1.2 does not know; it has "\\ncr"`},
		{"CONNECTED has none", "CONNECTED\na:\\t\n\n\x00", "1.2", `CONNECTED [{"a" "\\t"}] ""`},
		{"CR LF in 1.2", "SEND\r\na:b\r\n\r\n\x00", "1.2", `SEND [{"a" "b"}] ""`},
		{"a CR belongs to the value in 1.1", "SEND\na:b\r\n\n\x00", "1.1", `SEND [{"a" "b\r"}] ""`},
		{"no colon", "SEND\nab\n\n\x00", "1.2", `stomp: the header "ab" has no colon`},
		{"a length that is none", "SEND\ncontent-length:-1\n\n\x00", "1.2", `stomp: the content-length "-1" is no number of bytes`},
		{"a wrong length", "SEND\ncontent-length:1\n\nab\x00", "1.2", `stomp: no NUL behind the 1 bytes that content-length told of`},
		{"a long line", "SEND\n" + strings.Repeat("a", 50) + ":\n\n\x00", "1.2", `stomp: a line of the frame's head is longer than 40 bytes`},
		{"many headers", "SEND\na:\nb:\nc:\nd:\n\n\x00", "1.2", `stomp: a frame with more than 3 headers`},
		{"a long body", "SEND\n\n123456789\x00", "1.2", `stomp: a frame's body is longer than 8 bytes`},
		{"a long length", "SEND\ncontent-length:9\n\n", "1.2", `stomp: a frame's body is longer than 8 bytes`},
	} {
		t.Run(c.name, func(t *testing.T) {
			v, _ := ParseVersion(c.version)
			read := readAll(Reader{Version: v, Limits: Limits{MaxLineBytes: 40, MaxHeaders: 3, MaxBodyBytes: 8}})
			if got := strings.TrimSpace(prototest.Split(t, []byte(c.in), read)); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
			if !strings.HasPrefix(c.want, "stomp:") {
				prototest.Trailing(t, []byte(c.in), []byte("\n\nNEXT\n\n\x00"), read)
			}
		})
	}
}

func TestLenient(t *testing.T) {
	read := readAll(Reader{Version: V12, Lenient: true})
	const want = `SEND [{"a" "\\t\\"} {"b" ""}] ""` + "\nACK [] \"\"\n"
	if got := prototest.Split(t, []byte("SEND\na:\\t\\\nb\n\n\x00\x00\nACK\n\n\x00"), read); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// What is written is read again, where the version can say it; where it cannot,
// no value makes a header of its own.
func TestWrite(t *testing.T) {
	f := Frame{Command: "SEND", Headers: []Header{{"a:\\", "1\n2:3\\\r"}}, Body: []byte("x\x00y")}
	for v, want := range []string{
		`SEND [{"a\\c\\" "1 2:3\\"} {"content-length" "3"}] "x\x00y"`,
		`SEND [{"a:\\" "1\n2:3\\\r"} {"content-length" "3"}] "x\x00y"`,
		`SEND [{"a:\\" "1\n2:3\\\r"} {"content-length" "3"}] "x\x00y"`,
	} {
		got := readAll(Reader{Version: Version(v)})(Append(nil, Version(v), &f))
		if strings.TrimSpace(got) != want {
			t.Errorf("%v: got  %s\nwant %s", Version(v), got, want)
		}
	}
}

func TestNegotiate(t *testing.T) {
	for accept, want := range map[string]string{"": "1.0", "1.0": "1.0", "1.0,1.1": "1.1", "1.2,1.0,2.0": "1.2", "1.1, 1.2": "1.1", "3": "none", ",": "none"} {
		got := "none"
		if v, ok := Negotiate(accept); ok {
			got = v.String()
		}
		if got != want {
			t.Errorf("accept-version %q: got %s, want %s", accept, got, want)
		}
	}
}

func FuzzReader(f *testing.F) {
	for v := range byte(3) {
		f.Add(v, []byte("SEND\na:\\c\r\ncontent-length:2\n\na\x00\x00\r\n\nACK\n\nbody\x00"))
		f.Add(v|4, []byte("CONNECT\r\na\r\n\r\n\x00\x00\n"))
	}
	f.Fuzz(func(t *testing.T, how byte, in []byte) {
		r := Reader{Version: Version(how % 3), Lenient: how&4 != 0, Limits: Limits{MaxLineBytes: 20, MaxHeaders: 4, MaxBodyBytes: 30}}
		read := readAll(r)
		in = in[:min(len(in), 300)]
		prototest.Split(t, in, read)
		r.Receive(in)
		for {
			frame, ok, err := r.Next()
			if err != nil || !ok {
				break
			}
			if strings.ContainsAny(frame.Command, "\r\x00") {
				continue // no command has these, and no broker knows one that has
			}
			// Written and read again it is the same, but for a line's end that
			// the version cannot write.
			back := Reader{Version: r.Version, Lenient: true}
			back.Receive(Append(nil, r.Version, &frame))
			again, ok, err := back.Next()
			if err != nil || !ok || again.Command != frame.Command || !bytes.Equal(again.Body, frame.Body) {
				t.Fatalf("%q became %q, %v", frame, again, err)
			}
		}
	})
}
