package plain

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"fmt"
	"io"
	"strings"
	"testing"

	"grapevine/protocols/dubbo/triple"
)

// What curl, Python's requests and Windows make of a call that was meant well.
func TestBodies(t *testing.T) {
	const greet, isJSON = "POST /a.DemoService/sayHello", "Content-Type: application/json\r\n"
	post := func(query, fields, body string) string {
		return fmt.Sprintf("%s%s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s", greet, query, fields, len(body), body)
	}
	coded := func(coding, body string) string {
		return post("", isJSON+"Content-Encoding: "+coding+"\r\n", body)
	}
	for _, c := range []struct{ sent, status, want string }{
		{coded("gzip", packed(gzip.NewWriter, `["a"]`)), "200", `"Hello a"`},
		{coded("Deflate", packed(zlib.NewWriter, `["a"]`)), "200", `"Hello a"`},
		{coded("identity", `["a"]`), "200", `"Hello a"`},
		{coded("br", `["a"]`), "415", "the content-encoding is br, expected gzip, deflate or none"},
		{coded("gzip", `["not packed"]`), "400", "the body is no gzip"},
		{coded("gzip", packed(gzip.NewWriter, `["a"]`)[:20]), "400", "the body is no gzip"},
		{coded("gzip", packed(gzip.NewWriter, strings.Repeat(" ", maxBodyBytes+1))), "413", "expected at most 8388608 bytes"},
		{post("", isJSON, "\ufeff[\"a\"]"), "200", `"Hello a"`},
		{post("", isJSON, "'[{id:7}]'"), "400", "What came: '[{id:7}]'"},
		{post("?x=%E6%9D%8E", isJSON, `["李"]`), "200", `"Hello 李"`},
		{post("", isJSON, "[\"\xc0\xee\"]"), "400", "not UTF-8"}, // GBK
		{post("", "Content-Type: application/x-www-form-urlencoded\r\n", "name=%C0%EE"), "400", "not UTF-8"},
		{post("?name=%C0%EE", "", ""), "400", "not UTF-8"},
		{greet + "?name=a HTTP/1.1\r\n\r\n", "200", `"Hello a"`},
		{post("?name=a", "", ""), "200", `"Hello a"`},
		{post("?name=a", isJSON, ""), "200", `"Hello a"`},
		{post("?name=100%+x", "", ""), "200", `"Hello 100% x"`},
		{"GET /org.apache.dubbo.sample.GreetService/sayHello?name=a HTTP/1.1\r\n\r\n", "200", `{"greeting":"Hello a"}`},
		{"GET /a.DemoService/sayBye HTTP/1.1\r\n\r\n", "404", "Method : sayBye not found of service:a.DemoService, which has: sayHello, hello"},
	} {
		got := talk(NewJSON(triple.NewServer(triple.Config{}), offer), []byte(c.sent))
		if !strings.HasPrefix(got, "HTTP/1.1 "+c.status) || !strings.Contains(got, c.want) {
			t.Errorf("%.150q: %q, expected %s with %s", c.sent, got, c.status, c.want)
		}
	}
}

func packed[W io.WriteCloser](packer func(io.Writer) W, text string) string {
	var b bytes.Buffer
	w := packer(&b)
	io.WriteString(w, text)
	w.Close()
	return b.String()
}
