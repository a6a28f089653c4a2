package headless

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
)

// known is what a file has of a sweep.
type known struct {
	runs   uint64
	failed *played // the first of them in which a check failed; nil for none
}

// goOn opens the file of -out and takes in what an earlier sweep has left
// there: first moves behind it. A file that is of another sweep stays as it is.
func (s *sweep) goOn() (*os.File, known, error) {
	file, err := os.OpenFile(s.out, os.O_RDWR|os.O_CREATE, 0o666)
	if err != nil {
		return nil, known{}, errors.Unwrap(err)
	}
	k, whole, err := s.take(file)
	if err == nil {
		err = file.Truncate(whole)
	}
	if err == nil {
		_, err = file.Seek(whole, io.SeekStart)
	}
	if err != nil {
		file.Close()
		return nil, k, err
	}
	s.first += k.runs
	return file, k, nil
}

// take reads the runs in a file, and says how many bytes of it are whole lines.
func (s *sweep) take(file *os.File) (k known, whole int64, err error) {
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return k, 0, errors.Join(err, errors.New("expected the name of a file; without -out the lines go to standard output"))
	}
	var longest, last *played
	lines := scanLines(file)
	for number := 1; lines.Scan(); number++ {
		wrong := func(what any) error {
			return fmt.Errorf("line %d is not of this sweep: %v; it stays as it is, name another file", number, what)
		}
		line, seed := lines.Bytes(), s.first+k.runs
		if k.runs > s.last-s.first {
			return k, 0, wrong(fmt.Sprintf("seed %d was to be the last", s.last))
		}
		if !bytes.HasSuffix(line, []byte("\n")) {
			if !s.head.begins(line, seed) && (last == nil || !last.begins(line, seed)) { // an older program's head may be shorter
				return k, 0, wrong(fmt.Sprintf("expected seed %d", seed))
			}
			break // it was cut off, and is written anew
		}
		p, err := s.read(line, seed)
		if err != nil {
			return k, 0, wrong(err)
		}
		if longest == nil || p.TimeUS > longest.TimeUS {
			longest = p
		}
		if k.failed == nil && !p.held() {
			k.failed = p
		}
		last = p
		k.runs++
		whole += int64(len(line))
	}
	if err := lines.Err(); err != nil || longest == nil {
		return k, whole, err
	}
	// What a line does not say (-until, the program's version) shows when its
	// run is played again. If another -until changes any run, it changes the longest.
	again, err := s.play(longest.Seed)
	if err == nil && !again.confirms(longest) {
		err = fmt.Errorf("seed %d goes otherwise now: with another -until or -script, or another version of Grapevine; the file stays as it is, name another", longest.Seed)
	}
	return k, whole, err
}

// begins reports whether a line that was cut off can have been this seed's.
func (h head) begins(line []byte, seed uint64) bool {
	h.Seed = seed
	want := append(bytes.TrimSuffix(mustJSON(h), []byte("}")), ',')
	n := min(len(want), len(line))
	return bytes.Equal(want[:n], line[:n])
}
