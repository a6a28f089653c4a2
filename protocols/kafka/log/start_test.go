package log

import (
	"testing"

	"grapevine/protocols/kafka/batch"
)

// neverSynced is a disk whose crash comes before any Sync is done.
type neverSynced struct{ *Memory }

func (neverSynced) Sync(now int64, _ string) (int64, error) { return now + 1, nil }

func TestCrashDuringDeletionKeepsEarlierOnes(t *testing.T) {
	deleteBefore := func(d Disk, offset int64) {
		l := open(t, d, Config{})
		l.KeepStarts()
		if err := l.DeleteBefore(0, offset); err != nil {
			t.Fatal(err)
		}
	}
	for written := range int64(startEntryBytes) {
		d := NewMemory()
		l := open(t, d, Config{Flush: FlushEach})
		for range 5 {
			l.mustAppend(t, 0, one(1, batch.NoProducer))
		}
		deleteBefore(d, 2)
		deleteBefore(neverSynced{d}, 3)
		d.Crash(func(_ string, synced, _ int64) int64 { return synced + written })
		if start := open(t, d, Config{}).Start(); start != 2 {
			t.Fatalf("with %d bytes written it starts at %d, expected 2", written, start)
		}
		deleteBefore(d, 4)
		if start := open(t, d, Config{}).Start(); start != 4 {
			t.Fatalf("after %d torn bytes it starts at %d, expected 4", written, start)
		}
	}
}
