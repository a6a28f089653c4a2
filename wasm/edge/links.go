//go:build !js

package main

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"sync"
	"time"
)

// links are the short links in a file: one a line, the name and a space before it.
// Another server may append to it too, as while one takes over from the other.
type links struct {
	mutex  sync.Mutex
	file   *os.File
	size   int64 // of the whole lines that were read
	byName map[string]string
}

func openLinks(name string) (*links, error) {
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	l := &links{file: file, byName: map[string]string{}}
	if _, err := l.read(); err != nil {
		file.Close()
		return nil, err
	}
	return l, nil
}

// read takes in the lines that are new; torn: a part of one follows them.
func (l *links) read() (torn bool, err error) {
	content, err := io.ReadAll(io.NewSectionReader(l.file, l.size, math.MaxInt64-l.size))
	if err != nil {
		return false, err
	}
	whole := content[:bytes.LastIndexByte(content, '\n')+1]
	for line := range strings.Lines(string(whole)) {
		short, link, found := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		if !found {
			return false, fmt.Errorf("%s is no store of short links: it has the line %q", l.file.Name(), line)
		}
		l.byName[short] = link
	}
	l.size += int64(len(whole))
	return len(whole) < len(content), nil
}

func (l *links) Get(name string) (link string, err error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.byName[name] == "" {
		_, err = l.read()
	}
	return l.byName[name], err
}

func (l *links) Put(name, link string) error {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	torn, err := l.read()
	if torn { // another server may be writing it just now
		time.Sleep(50 * time.Millisecond)
		torn, err = l.read()
	}
	if torn { // the machine stopped in the middle of it, or the disk was full
		err = os.Truncate(l.file.Name(), l.size)
	}
	if err != nil {
		return err
	}
	if _, err := l.file.WriteString(name + " " + link + "\n"); err != nil {
		return err
	}
	return l.file.Sync()
}
