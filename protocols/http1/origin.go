package http1

// Pages of any origin may call a server of ours (CORS), since no request has more rights
// than another. Browsers ask for leave by an OPTIONS request, and look for it again in
// each answer to a request that has an Origin.

// AnyOrigin is the header field of such an answer.
const AnyOrigin = "Access-Control-Allow-Origin: *\r\n"

// Preflight answers a request by OPTIONS.
func Preflight(m *Message) string {
	return "HTTP/1.1 204 No Content\r\n" + m.Closing() + AnyOrigin + "Access-Control-Allow-Methods: POST\r\nAccess-Control-Allow-Headers: " +
		m.Get("access-control-request-headers") + "\r\n\r\n"
}
