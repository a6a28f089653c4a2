package api

import (
	"fmt"

	"grapevine/wasm/api/smallcbor"
)

// MarshalCommand writes a command as the message that carries it.
func MarshalCommand(c Command) []byte { return smallcbor.Append(nil, c) }

// UnmarshalCommand reads what MarshalCommand wrote.
func UnmarshalCommand(message []byte) (Command, error) {
	var c Command
	if err := smallcbor.Unmarshal(message, &c); err != nil {
		return Command{}, fmt.Errorf("a message of %d bytes is not a command: %w", len(message), err)
	}
	return c, nil
}

// MarshalFrame writes one of the frames that have no columns.
func MarshalFrame(frame any) []byte { return smallcbor.Append(nil, frame) }

// frameHead is what all frames have.
type frameHead struct {
	Frame string `cbor:"frame"`
}

// UnmarshalFrame reads one of the small frames and returns it: a Hello, Opened,
// Status, Moments, Inspection, Answer, Odds, Hunt, Compared, File or Problem. A bulk frame is
// an error: those are for the renderer alone.
func UnmarshalFrame(message []byte) (any, error) {
	var head frameHead
	if err := smallcbor.Unmarshal(message, &head); err != nil {
		return nil, fmt.Errorf("api: a message of %d bytes is not a frame: %w", len(message), err)
	}
	switch head.Frame {
	case "hello":
		return unmarshalAs[Hello](message)
	case "opened":
		return unmarshalAs[Opened](message)
	case "status":
		return unmarshalAs[Status](message)
	case "moments":
		return unmarshalAs[Moments](message)
	case "inspection":
		return unmarshalAs[Inspection](message)
	case "answer":
		return unmarshalAs[Answer](message)
	case "odds":
		return unmarshalAs[Odds](message)
	case "hunt":
		return unmarshalAs[Hunt](message)
	case "compared":
		return unmarshalAs[Compared](message)
	case "file":
		return unmarshalAs[File](message)
	case "problem":
		return unmarshalAs[Problem](message)
	}
	return nil, fmt.Errorf("api: got the frame %q, expected hello, opened, status, moments, inspection, answer, odds, hunt, compared, file or problem", head.Frame)
}

// FrameName is what kind of frame a message is, "" if it is none.
func FrameName(message []byte) string {
	var head frameHead
	_ = smallcbor.Unmarshal(message, &head) // what was read until an error is there
	return head.Frame
}

func unmarshalAs[F any](message []byte) (any, error) {
	var f F
	if err := smallcbor.Unmarshal(message, &f); err != nil {
		return nil, fmt.Errorf("api: %T: %w", f, err)
	}
	return f, nil
}
