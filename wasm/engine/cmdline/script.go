package cmdline

import (
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"grapevine/wasm/api"
)

// maxScriptBytes is the longest script that is read.
const maxScriptBytes = 4 << 20

// setScript takes the name of a file with actions, or the actions themselves. Text
// with a line's end in it is never taken for a name: the npm package relies on that.
func (r *Request) setScript(name string) error {
	r.emptyScript = ""
	if name == "" || strings.Contains(name, "\n") {
		if err := r.setActions(name); err != nil {
			return fmt.Errorf("-script: %w", err)
		}
		return nil
	}
	file, err := os.Open(name)
	if err != nil {
		switch wrong := r.setActions(name); {
		case wrong == nil:
			return nil
		case strings.Contains(name, " "):
			return fmt.Errorf("-script: %w; read as actions: %w", err, wrong)
		}
		return fmt.Errorf("-script: %w", err)
	}
	defer file.Close()
	b, err := io.ReadAll(io.LimitReader(file, maxScriptBytes+1))
	if err != nil {
		return fmt.Errorf("-script: %w", err)
	}
	if len(b) > maxScriptBytes {
		return fmt.Errorf("-script: %s is longer than %d MiB; is it a script, with one action a line?", name, maxScriptBytes>>20)
	}
	r.Run.Script, r.Run.Scripted, r.lines = nil, true, nil
	for i, line := range strings.Split(decode(b), "\n") {
		line = withoutComment(line)
		if api.Plain(strings.TrimSpace(line)) == "" {
			continue
		}
		actions, err := api.ParseActions(line)
		if err != nil && !utf8.ValidString(line) {
			err = fmt.Errorf("%q is not UTF-8: save the file with that encoding", api.Shorten(strings.TrimSpace(line)))
		}
		if err != nil {
			return fmt.Errorf("%s:%d: %w", name, i+1, err)
		}
		r.Run.Script = append(r.Run.Script, actions...)
		for range actions {
			r.lines = append(r.lines, fmt.Sprintf("%s:%d", name, i+1))
		}
	}
	if len(r.Run.Script) == 0 {
		r.emptyScript = name
	}
	return nil
}

// setActions takes a script that stands on the command line.
func (r *Request) setActions(text string) (err error) {
	r.Run.Script, r.Run.Scripted, r.lines = nil, true, nil
	text = strings.TrimSpace(commentLines.ReplaceAllString(strings.TrimPrefix(text, "\ufeff"), ""))
	if text == "" {
		r.emptyScript = "the script"
		return nil
	}
	r.Run.Script, err = api.ParseActions(text)
	for i, a := range r.Run.Script {
		// Only a '#' that stands alone: here an order's value may have one in it.
		if do := withoutComment(a.Do); strings.HasSuffix(do, " ") && strings.HasPrefix(a.Do[len(do):]+" ", "# ") {
			r.Run.Script[i].Do = strings.TrimSpace(do)
		}
	}
	return err
}

// commentLines come with a file's text, as in -script "$(cat FILE)". Any space or invisible sign may precede them.
var commentLines = regexp.MustCompile(`(?m)^[\s\p{Zs}\p{Cf}]*#.*`)

// withoutComment cuts a line off at the '#' that begins its comment.
func withoutComment(line string) string {
	for i, c := range line {
		if c == '#' && !isWildcard(line[:i], line[i+1:]) {
			return line[:i]
		}
	}
	return line
}

// isWildcard reports whether the '#' between two texts belongs to a binding's key, as in
// "send producer/0 bind orders terrace drink.#": it stands beside a dot there, or is the whole key.
func isWildcard(before, after string) bool {
	key := bindingKey.FindStringSubmatch(before)
	if key == nil {
		return false
	}
	return strings.HasSuffix(key[1], ".") || strings.HasPrefix(after, ".") || key[1] == "" && endOfAction.MatchString(after)
}

var (
	bindingKey  = regexp.MustCompile(`\bsend\s+\S+\s+(?:un)?bind(?:\s+[^\s;]+){2}\s+([^\s;]*)$`)
	endOfAction = regexp.MustCompile(`^\s*(;|$)|^\s+#`)
)

// lineEnds makes one kind of all: of Windows, of old Macs, and of text programs.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// colours are a terminal's, in what was copied out of one.
var colours = regexp.MustCompile("\x1b\\[[0-9;]*m")

// decode returns a file's text. Windows also writes UTF-16: then every other
// byte of what is plain is 0, with a byte-order mark before it or without.
func decode(b []byte) string {
	if len(b) >= 2 {
		order := binary.ByteOrder(nil)
		switch {
		case b[0] == 0xff && b[1] == 0xfe, b[0] != 0 && b[1] == 0:
			order = binary.LittleEndian
		case b[0] == 0xfe && b[1] == 0xff, b[0] == 0 && b[1] != 0:
			order = binary.BigEndian
		}
		if order != nil {
			units := make([]uint16, len(b)/2)
			for i := range units {
				units[i] = order.Uint16(b[2*i:])
			}
			b = []byte(string(utf16.Decode(units)))
		}
	}
	return colours.ReplaceAllString(lineEnds.Replace(string(b)), "")
}
