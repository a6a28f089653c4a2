package rpc

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strconv"

	"grapevine/protocols/field"
	"grapevine/protocols/http2"
)

// DissectStream names every byte of what one side has said over a transport,
// from the first on: of a connection, or of one datagram. It takes any bytes;
// what it ends in the middle of becomes a last field that says so.
func DissectStream(kind Kind, said []byte) []field.Field {
	switch kind {
	case OverStream:
		return dissectFramed(said)
	case OverHTTP1:
		return dissectHTTP1(said)
	case OverHTTP2:
		return dissectHTTP2(said)
	}
	if len(said) == 0 {
		return nil
	}
	return []field.Field{Dissect(said)}
}

func dissectFramed(said []byte) (out []field.Field) {
	for at := 0; at < len(said); {
		rest := said[at:]
		if len(rest) < lengthBytes {
			return append(out, field.Field{Name: "length", Value: "half of it", Offset: at, Length: len(rest)})
		}
		n := uint64(binary.BigEndian.Uint32(rest))
		f := field.Field{Name: "framed", Offset: at, Children: []field.Field{{Name: "length", Value: strconv.FormatUint(n, 10), Offset: at, Length: lengthBytes}}}
		body := rest[lengthBytes:]
		if uint64(len(body)) > n {
			body = body[:n]
		}
		switch {
		case uint64(len(body)) < n && len(body) > 0:
			f.Children = append(f.Children, field.Field{Name: "frame", Value: fmt.Sprintf("%d bytes of %d", len(body), n), Offset: at + lengthBytes, Length: len(body)})
		case len(body) > 0:
			f.Children = append(f.Children, shifted(Dissect(body), at+lengthBytes))
		}
		f.Length = lengthBytes + len(body)
		out = append(out, f)
		at += f.Length
	}
	return out
}

func dissectHTTP1(said []byte) (out []field.Field) {
	for at := 0; at < len(said); {
		rest := said[at:]
		size := bytes.Index(rest, emptyLine) + len(emptyLine)
		if size < len(emptyLine) {
			return append(out, field.Field{Name: "head", Value: "a part of it", Offset: at, Length: len(rest)})
		}
		f := field.Field{Name: "request", Offset: at}
		if bytes.HasPrefix(rest, []byte("HTTP/")) {
			f.Name = "response"
		}
		length := 0
		for i, begin := 0, 0; begin < size; i++ {
			line, _, _ := bytes.Cut(rest[begin:size], crlf)
			name, value, found := bytes.Cut(line, []byte(":"))
			part := field.Field{Name: string(name), Value: string(bytes.Trim(value, " \t")), Offset: at + begin, Length: len(line) + len(crlf)}
			switch {
			case len(line) == 0:
				part.Name = "empty line"
			case i == 0 || !found:
				part.Name, part.Value = "line", string(line)
			case is(name, "content-length"):
				length = max(readLength([]byte(part.Value)), 0)
			}
			f.Children = append(f.Children, part)
			begin += part.Length
		}
		body := rest[size:min(size+length, len(rest))]
		switch {
		case len(body) < length && len(body) > 0:
			f.Children = append(f.Children, field.Field{Name: "body", Value: fmt.Sprintf("%d bytes of %d", len(body), length), Offset: at + size, Length: len(body)})
		case len(body) > 0:
			f.Children = append(f.Children, shifted(Dissect(body), at+size))
		}
		f.Length = size + len(body)
		out = append(out, f)
		at += f.Length
	}
	return out
}

// dissectHTTP2 shows our frames inside HTTP/2's DATA frames. One that is cut
// over several of them stays bytes.
func dissectHTTP2(said []byte) []field.Field {
	out := http2.Dissect(said)
	for i := range out {
		for j, part := range out[i].Children {
			if part.Name != "data" {
				continue
			}
			body := said[part.Offset : part.Offset+part.Length]
			if _, err := ReadFrame(body); err == nil {
				out[i].Children[j] = shifted(Dissect(body), part.Offset)
			}
		}
	}
	return out
}

// shifted moves a field to a place further back.
func shifted(f field.Field, by int) field.Field {
	f.Offset += by
	children := make([]field.Field, 0, len(f.Children))
	for _, c := range f.Children {
		children = append(children, shifted(c, by))
	}
	if f.Children = children; len(children) == 0 {
		f.Children = nil
	}
	return f
}
