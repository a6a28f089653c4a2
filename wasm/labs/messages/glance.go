package messages

import "grapevine/wasm/sim"

// Glance is a broker's disk for somebody who only looks: reading takes no time, and what
// is written is not. A broker made of it shows what a dead one is going to find.
type Glance struct{ *sim.Disk }

// ReadAt reads from an offset on.
func (g Glance) ReadAt(_ int64, file string, b []byte, offset int64) (n int, at int64, err error) {
	n, err = g.Peek(file, b, offset)
	return n, 0, err
}

// Append does nothing.
func (Glance) Append(int64, string, []byte) (at int64, err error) { return 0, nil }

// Sync does nothing.
func (Glance) Sync(int64, string) (at int64, err error) { return 0, nil }

// Delete does nothing.
func (Glance) Delete(int64, string) error { return nil }
