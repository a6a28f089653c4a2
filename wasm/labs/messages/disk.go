package messages

import "grapevine/wasm/sim"

// Glance is a read-only view of a broker's disk: reads take no time, and writes are dropped.
// A broker opened on it shows what a crashed one is going to find.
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

// BrokerDisk is what a broker writes its journal to. It has room for the most that programs outside
// may put into the broker's memory, and for a new journal beside the old one.
func BrokerDisk() sim.DiskPhysics {
	p := sim.SolidState()
	p.CapacityBytes = 2 << 30
	return p
}
