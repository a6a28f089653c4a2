package plain

import "unicode/utf8"

// What telnet programs send beside text: keys, and the commands of RFC 854.
const (
	ctrlC     = 0x03
	ctrlD     = 0x04
	escape    = 0x1b
	rubout    = 0x7f
	endOfFile = 236
	suspend   = 237
	optionEnd = 240
	interrupt = 244
	option    = 250
	will      = 251 // and wont, do and dont behind it
	iac       = 255 // a command follows
)

// typed returns the first line of in as its writer sees it: without what was erased, arrows
// and telnet's commands. n is how much of in that was; 0: there must be more. errExit: a key
// such as Ctrl-C was pressed, after which a telnet program shows nothing until it is heard.
func typed(in []byte) (line []byte, n int, err error) {
	for i := 0; i < len(in); i++ {
		switch b := in[i]; {
		case b == '\n', b == 0 && i > 0 && in[i-1] == '\r':
			return line, i + 1, nil
		case b == ctrlC, b == ctrlD, b == iac && i+1 < len(in) && leaves(in[i+1]):
			return nil, len(in), errExit
		case b == '\b', b == rubout:
			_, size := utf8.DecodeLastRune(line)
			line = line[:len(line)-size]
		case b == iac:
			i = endOfCommand(in, i+1)
		case b == escape:
			i = endOfKey(in, i+1)
		case b >= ' ', b == '\t':
			line = append(line, b)
		}
	}
	return nil, 0, nil
}

func leaves(command byte) bool {
	return command == interrupt || command == suspend || command == endOfFile
}

// endOfCommand is where the command at i has its last byte, which may be yet to come.
func endOfCommand(in []byte, i int) int {
	switch {
	case i == len(in):
	case in[i] == option:
		for i < len(in) && (in[i-1] != iac || in[i] != optionEnd) {
			i++
		}
	case in[i] >= will && in[i] != iac:
		i++
	}
	return i
}

// endOfKey is the same for what a key sends behind its escape: [A, OB or [3~.
func endOfKey(in []byte, i int) int {
	if i == len(in) || in[i] != '[' && in[i] != 'O' {
		return i - 1 // the key Esc itself
	}
	for i++; i < len(in) && in[i] >= '0' && in[i] <= '?'; {
		i++
	}
	return i
}
