package plain

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"fmt"
	"io"
	"strings"

	"grapevine/protocols/http1"
)

// maxBodyBytes is the longest body of a request by HTTP/1.1, and of any once it is unpacked:
// Dubbo's default for all its messages.
const maxBodyBytes = 8 << 20

// unpack undoes the compression of a request's body, if it has one.
func unpack(m *http1.Message) *http1.Refused {
	var from io.Reader
	var err error
	coding := strings.ToLower(m.Get("content-encoding"))
	switch {
	case coding == "" || coding == "identity" || len(m.Body) == 0:
		return nil
	case coding == "gzip":
		from, err = gzip.NewReader(bytes.NewReader(m.Body))
	case coding == "deflate":
		from, err = zlib.NewReader(bytes.NewReader(m.Body))
	default:
		return &http1.Refused{Status: 415, Text: "the content-encoding is " + coding + ", expected gzip, deflate or none"}
	}
	if err == nil {
		m.Body, err = io.ReadAll(io.LimitReader(from, maxBodyBytes+1))
	}
	switch {
	case err != nil:
		return &http1.Refused{Status: 400, Text: "the body is no " + coding + ", as its content-encoding says: " + err.Error()}
	case len(m.Body) > maxBodyBytes:
		return &http1.Refused{Status: 413, Text: fmt.Sprintf("the body is too long when unpacked, expected at most %d bytes", maxBodyBytes)}
	}
	return nil
}
