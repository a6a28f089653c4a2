package triple

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/grpc"
	"grapevine/protocols/machine"
)

// Header fields of Triple's own.
const (
	serviceVersion = "tri-service-version"
	serviceGroup   = "tri-service-group"
	exceptionCode  = "tri-exception-code"
	businessError  = "3" // any but 0 says that the result is an exception
)

// reserved are header fields that are no attachments: what the call says otherwise, what
// only the consumer means, and HTTP's own.
var reserved = []string{"interface", "path", "group", "version", "timeout", "retries", "async", "environment", "accept-encoding", "content-length"}

// metadata are attachments as header fields. A value that a field cannot hold goes
// as bytes, in a key that ends in -bin.
func metadata(m grpc.Metadata, all []dubbo.Attachment) grpc.Metadata {
	for _, a := range all {
		key := strings.ToLower(a.Key)
		if strings.IndexFunc(a.Value, func(r rune) bool { return r < ' ' || r > '~' }) >= 0 {
			key += "-bin"
		}
		if !isKey(key) || slices.Contains(reserved, key) || strings.HasPrefix(key, "tri-") || strings.HasPrefix(key, "grpc-") {
			continue
		}
		m = append(m, grpc.Pair{Key: key, Value: a.Value})
	}
	return m
}

// isKey says whether a text can be a field's name that gRPC does not use itself.
func isKey(key string) bool {
	bad := func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9') && !strings.ContainsRune("-_.", r)
	}
	return key != "" && key != "te" && key != "content-type" && key != "user-agent" && strings.IndexFunc(key, bad) < 0
}

func attachments(m grpc.Metadata) (all []dubbo.Attachment) {
	for _, p := range m {
		if slices.Contains(reserved, p.Key) || strings.HasPrefix(p.Key, "tri-") {
			continue
		}
		all = append(all, dubbo.Attachment{Key: strings.TrimSuffix(p.Key, "-bin"), Value: p.Value})
	}
	return all
}

// invocation is what a request's header fields say of a call.
func invocation(call *grpc.Call, now int64) dubbo.Invocation {
	service, method, _ := strings.Cut(strings.TrimPrefix(call.Method, "/"), "/")
	i := dubbo.Invocation{Service: service, Method: method, Version: call.Metadata.Get(serviceVersion), Group: call.Metadata.Get(serviceGroup),
		Attachments: attachments(call.Metadata)}
	if call.Deadline != machine.Never {
		i.Attachments = append(i.Attachments, dubbo.Attachment{Key: "timeout", Value: strconv.FormatInt((call.Deadline-now+999)/1000, 10)})
	}
	return i
}
