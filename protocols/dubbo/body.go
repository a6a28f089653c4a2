package dubbo

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/dubbo/hessian"
)

// protocolVersion is what every release of Dubbo since 2.6.3 sends.
const protocolVersion = "2.0.2"

// noVersion is how a service without a version says so.
const noVersion = "0.0.0"

// own says whether an Invocation has a field for this attachment.
func own(key string) bool {
	return key == "path" || key == "interface" || key == "version" || key == "group"
}

// appendInvocation writes a request's body.
func appendInvocation(b []byte, i *Invocation, timeoutMicros int64) []byte {
	e := hessian.NewEncoder(b)
	version := cmp.Or(i.Version, noVersion)
	for _, text := range [...]string{protocolVersion, i.Service, version, i.Method, i.Types} {
		e.Text(text)
	}
	for k := range i.Arguments {
		e.Write(i.Arguments[k])
	}
	var room [32]string
	all := append(room[:0], "path", i.Service, "interface", i.Service, "version", version)
	if i.Group != "" {
		all = append(all, "group", i.Group)
	}
	if timeoutMicros > 0 {
		all = append(all, "timeout", strconv.FormatInt((timeoutMicros-1)/1000+1, 10))
	}
	for _, a := range i.Attachments {
		if !own(a.Key) && a.Key != "timeout" { // a timeout here is that of an earlier call, whose attachments were passed on
			all = append(all, a.Key, a.Value)
		}
	}
	e.Pairs(all...)
	return e.Bytes()
}

// readInvocation reads a request's body. version is the consumer's.
func readInvocation(d *hessian.Decoder) (i Invocation, version string, err error) {
	version = d.Named("Dubbo's version").Text
	i.Service = d.Named("path").Text
	if i.Version = d.Named("version").Text; i.Version == noVersion {
		i.Version = ""
	}
	i.Method = d.Named("method").Text
	types := d.Named("parameter types")
	if types.Kind == hessian.IntKind && types.Number() == -1 { // dubbox says so that they follow
		types = d.Named("parameter types")
	}
	if types.Kind == hessian.IntKind {
		return i, version, errors.New("a number stands in place of the parameter types, as dubbox writes it for Kryo and FST; expected Hessian 2")
	}
	i.Types = types.Text
	for rest := i.Types; rest != "" && d.Err() == nil; {
		n := typeBytes(rest)
		if n == 0 {
			return i, version, fmt.Errorf("%q is no list of parameter types", i.Types)
		}
		rest = rest[n:]
		i.Arguments = append(i.Arguments, d.Named("argument"))
	}
	d.Pairs("attachments", func(key, value string) {
		switch {
		case key == "group":
			i.Group = value
		case !own(key):
			i.Attachments = append(i.Attachments, Attachment{key, value})
		}
	})
	return i, version, d.Err()
}

// What a response's body begins with. With attachments it is 3 more.
const (
	threw = iota
	gave
	gaveNull
	withAttachments
)

// appendResult writes a response's body.
func appendResult(b []byte, r *Result, attach bool) []byte {
	e := hessian.NewEncoder(b)
	kind := int32(gave)
	switch {
	case r.Threw:
		kind = threw
	case r.Value.IsNull():
		kind = gaveNull
	}
	if attach {
		kind += withAttachments
	}
	if e.Write(hessian.Int(kind)); kind%withAttachments != gaveNull {
		e.Write(r.Value)
	}
	if attach {
		var room [32]string
		all := append(room[:0], "dubbo", protocolVersion)
		for _, a := range r.Attachments {
			all = append(all, a.Key, a.Value)
		}
		e.Pairs(all...)
	}
	return e.Bytes()
}

var resultKinds = [...]string{"an exception", "a value", "null", "an exception, and attachments", "a value, and attachments", "null, and attachments"}

// readResult reads a response's body.
func readResult(d *hessian.Decoder) (r Result, err error) {
	kind := d.Named("kind of result")
	if d.Err() == nil && (kind.Kind != hessian.IntKind || kind.Number() < 0 || kind.Number() >= int64(len(resultKinds))) {
		return r, fmt.Errorf("a response begins with %v %d, expected an int from 0 to 5", kind.Kind, kind.Number())
	}
	d.Explain("(" + resultKinds[kind.Number()] + ")")
	if r.Threw = kind.Number()%withAttachments == threw; kind.Number()%withAttachments != gaveNull {
		r.Value = d.Named("value")
	}
	if kind.Number() >= withAttachments {
		d.Pairs("attachments", func(key, value string) {
			if key != "dubbo" {
				r.Attachments = append(r.Attachments, Attachment{key, value})
			}
		})
	}
	return r, d.Err()
}

// takesAttachments says whether a consumer of that version is sent a response's. As for
// Version.isSupportResponseAttachment in Java, that takes a version of the protocol, from 2.0.2
// on, and not a release's number such as 2.7.3. Java's range ends at 2.0.99; ours ends before
// 2.0.10, which was a release that reads none. A fourth number is a vendor's own.
func takesAttachments(version string) bool {
	parts := strings.SplitN(version, ".", 4)
	if len(parts) < 3 {
		return false
	}
	number := 0
	for _, part := range parts[:3] {
		part, _, _ = strings.Cut(part, "-") // 2.0.2-SNAPSHOT
		n, err := strconv.Atoi(part)
		if err != nil || n < 0 || n > 99 {
			return false
		}
		number = number*100 + n
	}
	return number >= 2_00_02 && number < 2_00_10
}
