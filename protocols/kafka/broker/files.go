package broker

// The broker's small files beside its logs: checkpoints, epochs, topic ids.

// readFile reads a small file, "" when there is none.
func (b *Broker) readFile(now int64, file string) (string, error) {
	size, ok := b.disk.Size(file)
	if !ok {
		return "", nil
	}
	bytes := make([]byte, min(size, maxFileBytes))
	n, _, err := b.disk.ReadAt(now, file, bytes, 0)
	return string(bytes[:n]), err
}

const maxFileBytes = 4 << 20

// replaceFile writes a small file anew, so that after a crash it is the old
// one, the new one, or one that was cut: readers take what they can read. It
// returns when the disk is done.
func (b *Broker) replaceFile(now int64, file string, bytes []byte) (at int64) {
	next := file + ".next"
	err := b.disk.Delete(now, next)
	if err == nil {
		_, err = b.disk.Append(now, next, bytes)
	}
	if err == nil {
		at, err = b.disk.Sync(now, next)
	}
	if err == nil {
		err = b.disk.Rename(now, next, file)
	}
	if err != nil {
		b.tell(Event{Kind: Failed, Err: err})
	}
	return at
}

// deleteDir deletes what is in a directory.
func (b *Broker) deleteDir(now int64, dir string) {
	for _, file := range b.disk.List(dir + "/") {
		if err := b.disk.Delete(now, file); err != nil {
			b.tell(Event{Kind: Failed, Err: err})
		}
	}
}
