package thrift

import "strings"

// Join returns the name of a method at a server that has several services behind
// one address: "Service:method". Without a service it is the method's own.
func Join(service, method string) string {
	if service == "" {
		return method
	}
	return service + ":" + method
}

// Split takes a name apart again. The service is "" if it names none.
func Split(name string) (service, method string) {
	if service, method, ok := strings.Cut(name, ":"); ok {
		return service, method
	}
	return "", name
}
