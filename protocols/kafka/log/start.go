package log

import (
	"encoding/binary"
	"slices"
)

// startFile holds the log start offset, if it is not that of a segment. Its last whole entry counts.
func (l *Log) startFile() string { return l.dir + "/log-start-offset" }

// startEntryBytes is the size of an entry: a checksum and an offset.
const startEntryBytes = 4 + 8

// KeepStarts makes DeleteBefore leave the former start on the disk. Without it, a crash
// just after one deletion also undoes the earlier ones in that segment. Call it right after Open.
func (l *Log) KeepStarts() { l.keepsStarts = true }

func (l *Log) startEntry() []byte {
	return withChecksum(binary.BigEndian.AppendUint64(make([]byte, 4), uint64(l.start)))
}

func (l *Log) writeStart(now int64) { l.overwrite(now, l.startFile(), l.startEntry()) }

// appendStart adds an entry, in place of one that a crash has torn.
func (l *Log) appendStart(now int64) {
	file := l.startFile()
	size, _ := l.disk.Size(file)
	if torn := size % startEntryBytes; torn > 0 && l.disk.Truncate(now, file, size-torn) != nil {
		return
	}
	if _, err := l.disk.Append(now, file, l.startEntry()); err == nil {
		_, _ = l.disk.Sync(now, file)
	}
}

func (l *Log) readStart(now int64) (start int64, known bool) {
	for entry := range slices.Chunk(l.readSmall(now, l.startFile()), startEntryBytes) {
		r := checkedReader(entry)
		if offset := r.i64(); !r.bad && offset >= 0 && offset <= maxOffset {
			start, known = offset, true
		}
	}
	return start, known
}
