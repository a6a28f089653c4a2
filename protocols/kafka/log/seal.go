package log

import "github.com/twmb/franz-go/pkg/kerr"

// Sealing. When the next segment begins, the active one is synced. Once that is done,
// settle has its indexes, its seal and the snapshot behind it written: so a seal never
// vouches for bytes that a crash could take. snapshot.go has the formats.

// roll ends the active segment and begins the next.
func (l *Log) roll(now int64) error {
	if err := l.retire(now, l.last()); err != nil {
		return err
	}
	s := l.newSegment(l.end)
	if _, err := l.disk.Append(now, s.file, nil); err != nil {
		return kerr.KafkaStorageError
	}
	l.segments = append(l.segments, s)
	return nil
}

// retire lets a segment wait for its bytes to be safe. What is known now is
// what is known behind it.
func (l *Log) retire(now int64, s *segment) error {
	if s.state == syncing {
		return nil // the new segment's file could not be made the last time
	}
	at, err := l.disk.Sync(now, s.file)
	if err != nil {
		return kerr.KafkaStorageError
	}
	s.state, s.syncedAt, s.after = syncing, at, l.snapshot()
	l.unsealed++
	return nil
}

// seal writes a segment's indexes, its seal and the snapshot behind it. Where
// the disk refuses, the next Open has to read the segment.
func (l *Log) seal(now int64, s *segment) {
	places, times := s.index.appendPlaces(nil), s.index.appendTimes(nil)
	l.overwrite(now, l.name(s.base, placesFile), places)
	l.overwrite(now, l.name(s.base, timesFile), times)
	l.overwrite(now, l.name(s.base, sealFile), l.appendSeal(nil, s, places, times))
	if s.after != nil {
		l.overwrite(now, l.name(s.next, snapshotFile), s.after)
	}
	s.state, s.after = sealed, nil
}

// overwrite makes a small file anew. It need not be safe: it is checked when
// it is read, and can be done without.
func (l *Log) overwrite(now int64, file string, b []byte) {
	if l.disk.Delete(now, file) != nil {
		return
	}
	if _, err := l.disk.Append(now, file, b); err == nil {
		_, _ = l.disk.Sync(now, file)
	}
}
