package maelstrom

import "encoding/json"

// Code is the code of an error.
type Code int

// The codes.
const (
	Timeout      Code = 0
	NodeNotFound Code = 1
	NotSupported Code = 10
	Unavailable  Code = 11
	Malformed    Code = 12
	Crash        Code = 13
	Abort        Code = 14
	NoSuchKey    Code = 20
	KeyExists    Code = 21
	Precondition Code = 22
	TxnConflict  Code = 30
)

// Definite reports whether what was asked for has surely not been done, and will not be.
// Codes from 1000 on are a program's own, and promise nothing.
func (c Code) Definite() bool { return c != Timeout && c != Crash && c < 1000 }

// Error is the body of an error.
type Error struct {
	Type string `json:"type"`
	Code Code   `json:"code"`
	Text string `json:"text,omitempty"`
}

// Fail returns an Error as JSON.
func Fail(code Code, text string) []byte {
	b, _ := json.Marshal(Error{"error", code, text}) // it cannot fail
	return b
}
