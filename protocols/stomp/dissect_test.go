package stomp

import (
	"strings"
	"testing"

	"grapevine/protocols/field"
)

func flat(top []field.Field) string {
	var b strings.Builder
	for _, f := range top {
		b.WriteString("[" + f.Name + " " + f.Value + "]")
		f.Leaves(func(l field.Field) { b.WriteString(" " + l.Name + "=" + l.Value) })
		b.WriteString("\n")
	}
	return b.String()
}

func TestDissect(t *testing.T) {
	const stream = "\nSEND\ndestination:/queue/a\ncontent-length:2\n\na\x00\x00\n\nACK\r\nid:1\r\n\r\n\x00MESS"
	const want = `[heart-beat ] heart-beat=
[SEND /queue/a] command=SEND destination=/queue/a content-length=2 end of headers= body=a` + "\x00" + ` NUL=end of frame end of line=
[heart-beat ] heart-beat=
[ACK ] command=ACK id=1 end of headers= NUL=end of frame
[MESS (cut off) ] command=MESS (cut off)
`
	if got := flat(Dissect([]byte(stream))); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// Some clients acknowledge with all the headers of the MESSAGE.
func TestDissectLengthWithoutBody(t *testing.T) {
	const want = "[ACK ] command=ACK content-length=3 end of headers= NUL=end of frame\n[BEGIN ] command=BEGIN end of headers= NUL=end of frame\n"
	if got := flat(Dissect([]byte("ACK\ncontent-length:3\n\n\x00BEGIN\n\n\x00"))); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func FuzzDissect(f *testing.F) {
	f.Add([]byte("\nSEND\ndestination:/queue/a\ncontent-length:2\n\na\x00\x00\n\nACK\r\nid:1\r\n\r\n\x00MESS"))
	f.Add([]byte("SEND\ncontent-length:1\n\nabc\x00"))
	f.Add([]byte("SEND\n\nabc"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if gap := field.Gaps(field.Field{Children: Dissect(b)}, len(b)); gap != "" && len(b) > 0 {
			t.Error(gap)
		}
	})
}
