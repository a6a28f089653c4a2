// Package session is the engine behind one page: it takes Commands, plays one
// run, and answers with Frames. It knows no platform: whoever owns the thread
// hands it commands, calls Slice again and again, and delivers the messages it sends.
//
// # One message's journey
//
// The page asks for Play. Command notes the real time and the virtual time as
// they belong together. Each Slice works out how far the virtual clock should
// be by now, advances the play for at most a few milliseconds, and then sends
// a Picture when one is due. If the machine is too slow for the speed asked
// for, the clock simply falls behind: no event is skipped to keep up.
//
// Real time decides only how far a slice goes, never what happens in it.
//
// # Where things are
//
//	session.go     the clock: slices, and which frames are due
//	haste.go       hurries through the long stretches of long presets
//	commands.go    the table of Commands, and what the simple ones do
//	files.go       the files that a visitor brings or saves
//	open.go        opens a run; run.go writes it back as an api.Run
//	notices.go     what a visitor is told when something cannot be done
//	memory.go      pauses a run, or ends a search, that needs too much memory
//	garbage.go     says when garbage is collected
//	scene.go       each frame is made in a file of its name: this one, picture.go, status.go,
//	               series.go, cards.go with board.go, inspect.go, sequence.go, moments.go, catalogue.go
//	history.go     the journal as the sequence view needs it, lineage.go what led to an event,
//	               lanes.go which nodes of many it shows
//	refill.go      fills the journal after a jump
//	story.go       what became of one message
//	why.go         the answer to "why?"
//	scout.go       plays the run ahead, for its end and its moments
//	search.go      plays other runs like it, to answer a visitor's question: when a check was bound
//	               to fail (odds.go), or how it could fail (hunt.go, and finding.go for what it finds).
//	               A trial (trial.go) is one such run; other engines of the page, the helpers
//	               (helpers.go), play trials too, as their errands (errands.go)
//	comparison.go  how another run differs
//	record.go      the first seconds of a run, for the site
package session
