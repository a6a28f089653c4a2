package http1

// Pages of other sites may call a server of ours, if they do what its programs do: no
// request has more rights than another. Browsers ask beforehand, by OPTIONS (CORS), and
// want to hear it again with each answer to a request that has an Origin.

// AnyOrigin is the header field of such an answer.
const AnyOrigin = "Access-Control-Allow-Origin: *\r\n"

// Preflight answers a request by OPTIONS.
func Preflight(m *Message) string {
	return "HTTP/1.1 204 No Content\r\n" + m.Closing() + AnyOrigin + "Access-Control-Allow-Methods: POST\r\nAccess-Control-Allow-Headers: " +
		m.Get("access-control-request-headers") + "\r\n\r\n"
}
