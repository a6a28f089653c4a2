package zmtp

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"grapevine/protocols/field"
)

var rewrite = flag.Bool("rewrite", false, "write down what the dissector shows")

func show(out *strings.Builder, fields []field.Field, depth int) {
	for _, f := range fields {
		fmt.Fprintf(out, "%s%s: %s (%d, %d)\n", strings.Repeat("  ", depth), f.Name, f.Value, f.Offset, f.Length)
		show(out, f.Children, depth+1)
	}
}

// What libzmq and ours have said, with every byte named.
func TestDissect(t *testing.T) {
	check := func(user, _ string) bool { return user == "ann" }
	client, server := New(Config{SocketType: "REQ", Identity: []byte("me"), Username: "ann", Password: "secret"}), New(Config{SocketType: "REP", Server: true, Check: check})
	var out strings.Builder
	for _, b := range [][]byte{
		talk(),
		said(client, server, func() {}),
		[]byte("\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f\x01\x08\x00\x02me\x00\x01a"), // 2.0
		[]byte("\x04\x0a\x05ERROR\x03400\x04\x05\x04PONG\x04\x03\x07aa\x02\x00\x00"),
	} {
		fields := Dissector{}.Dissect(b)
		if gap := field.Gaps(field.Field{Children: fields}, len(b)); gap != "" {
			t.Error(gap)
		}
		show(&out, fields, 0)
		out.WriteByte('\n')
	}
	const file = "testdata/dissect.txt"
	want, _ := os.ReadFile(file)
	if *rewrite {
		if err := os.WriteFile(file, []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if out.String() != string(want) {
		t.Errorf("expected what %s says, got\n%s", file, out.String())
	}
}

func checkNames(t testing.TB, b []byte) {
	if gap := field.Gaps(field.Field{Children: Dissector{}.Dissect(b)}, len(b)); len(b) > 0 && gap != "" {
		t.Errorf("%q: %s", b, gap)
	}
}

// What is cut off anywhere, or changed, is still named.
func TestDissectAnything(t *testing.T) {
	b := talk()
	for i := range b {
		checkNames(t, b[:i])
		checkNames(t, b[i:])
		for _, other := range []byte{0, 1, 0xff, b[i] ^ 4} {
			was := b[i]
			b[i] = other
			checkNames(t, b)
			b[i] = was
		}
	}
}

func TestMark(t *testing.T) {
	var marks []string
	for b := talk(); len(b) > 0; {
		what, n := Mark(b)
		marks = append(marks, fmt.Sprint(what, " ", n))
		b = b[n:]
	}
	equal(t, strings.Join(marks, ", "), "greeting 64, READY 28, SUBSCRIBE 14, CANCEL 11,  3,  2,  309, PING 9,  4")
	for _, b := range []string{"", "\x00", "\x02\x00", "\x00\x05a"} {
		if _, n := Mark([]byte(b)); n != max(len(b), 1) {
			t.Errorf("%q has %d bytes", b, n)
		}
	}
}

func TestShortenedBytesSaySo(t *testing.T) {
	for size, shortened := range map[int]bool{32: false, 33: true, 64: true, 65: true} {
		if got := text(make([]byte, size)); strings.HasSuffix(got, fmt.Sprintf(" ... (%d bytes)", size)) != shortened {
			t.Errorf("%d bytes are shown as %q", size, got)
		}
	}
}
