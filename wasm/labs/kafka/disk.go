package kafka

import (
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// disk is a broker's, at which others may look.
type disk struct {
	driver.Disk
	owner *brokerNode
	// looking: a card or a check asks, who are not part of the run. What they
	// read costs nothing, and nothing else may happen.
	looking bool
}

// Append writes behind a file's end.
func (d *disk) Append(now int64, file string, b []byte) (int64, error) {
	if d.owner.refusesWrite(file, len(b)) {
		return 0, sim.ErrDiskFull
	}
	return d.Disk.Append(now, file, b)
}

// ReadAt reads from an offset on.
func (d *disk) ReadAt(now int64, file string, b []byte, offset int64) (int, int64, error) {
	if d.looking {
		n, err := d.Disk.Peek(file, b, offset)
		return n, now, err
	}
	return d.Disk.ReadAt(now, file, b, offset)
}
