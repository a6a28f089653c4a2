package session

import (
	"bytes"
	"slices"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
)

// Of a recording: 60 pictures a second, as a screen shows them. They repeat each
// other, so that all of them take a few kilobytes when compressed.
const (
	recordedEvery = 1_000_000 / 60 // microseconds of real time
	recordedTurns = 3 * 60
)

// onStage are the frames that the stage shows.
var onStage = []string{"scene", "cards", "picture"}

// Record plays the beginning of a lab's own run as the page's engine does. It
// returns the run's link, with the first version that has today's defaults, and the
// Recording as a message.
func Record(l *lab.Lab) (link string, recording []byte) {
	r := api.Recording{Every: recordedEvery}
	var sent [][]byte // in this turn
	clock := int64(0)
	s := New(Config{
		Labs:  []*lab.Lab{l},
		Clock: func() int64 { return clock },
		Send: func(message []byte) {
			if slices.Contains(onStage, api.FrameName(message)) {
				sent = append(sent, bytes.Clone(message))
			}
		},
	})
	s.OpenLink(l.ID)
	for len(r.Turns) < recordedTurns {
		s.Slice()
		if len(sent) == 0 {
			break // the run is over
		}
		r.Turns = append(r.Turns, sent)
		sent = nil
		s.Command(api.Command{Verb: api.Painted})
		clock += recordedEvery
	}
	run := Run(s.play)
	run.Version = 1
	for _, old := range l.Older {
		run.Version = max(run.Version, old.Version+1)
	}
	return run.Link(), api.MarshalFrame(r)
}
