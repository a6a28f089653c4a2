//go:build !linux

package bridge

// reserve does nothing: elsewhere a socket that is bound and does not listen may leave
// connections unanswered, where they are to be refused.
func reserve(string) (release func()) { return func() {} }
