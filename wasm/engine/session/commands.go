package session

import (
	"fmt"
	"math"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// verbs carries out each command. A command before the first Open, other
// than Open, does nothing.
var verbs = map[api.Verb]func(*Session, api.Command) error{
	api.Open:    (*Session).doOpen,
	api.Play:    (*Session).doPlay,
	api.Pause:   (*Session).doPause,
	api.Speed:   (*Session).doSpeed,
	api.Step:    (*Session).doStep,
	api.Seek:    (*Session).doSeek,
	api.Act:     (*Session).doAct,
	api.Import:  (*Session).doImport,
	api.Export:  (*Session).doExport,
	api.Save:    (*Session).doSave,
	api.Inspect: (*Session).doInspect,
	api.Follow:  (*Session).doFollow,
	api.Trace:   (*Session).doTrace,
	api.Why:     (*Session).doWhy,
	api.AskOdds: (*Session).doOdds,
	api.AskHunt: (*Session).doHunt,
	api.Compare: (*Session).doCompare,
	api.Try:     (*Session).doTry,
	api.Tried:   (*Session).doTried,
	api.Watch:   (*Session).doWatch,
	api.Painted: (*Session).doPainted,
}

// Message carries out a command as it came from the page. Call Slice soon after.
func (s *Session) Message(message []byte) {
	c, err := api.UnmarshalCommand(message)
	if err != nil {
		s.problem(err)
		return
	}
	s.Command(c)
}

// Command carries out a command. What cannot be done is answered with a
// Problem and changes nothing.
func (s *Session) Command(c api.Command) {
	do := verbs[c.Verb]
	if do == nil {
		s.problem(fmt.Errorf("there is no command %q", c.Verb))
		return
	}
	if s.play == nil && c.Verb != api.Open && c.Verb != api.Try {
		return
	}
	if err := do(s, c); err != nil {
		s.problem(err)
	}
	if c.Verb != api.Painted && c.Verb != api.Try && c.Verb != api.Tried { // the next slice has something new to show
		s.answer()
	}
}

// answer shows what a command did. A seek shows nothing until its first slice:
// it begins at some instant before its target, which nobody asked to see.
func (s *Session) answer() {
	if !s.seeking {
		s.report()
	}
}

func (s *Session) doPainted(api.Command) error {
	s.nextPicture = min(s.nextPicture, s.soonest)
	return nil
}

func (s *Session) doPlay(api.Command) error {
	if s.play.Finished() {
		// Playing on from the end means playing again.
		if err := s.seek(0); err != nil {
			return err
		}
	}
	s.playing, s.resumed = true, s.play.Now()
	s.rebase()
	s.touch()
	return nil
}

// doPause stops at the end of a microsecond, never in the middle of one: the
// time it shows then says where the run is, and a link can name it.
func (s *Session) doPause(api.Command) error {
	s.playing = false
	s.touch()
	if s.seeking || s.play.Finished() || s.advance(s.play.Now(), s.config.Clock()) != sim.Budget {
		return nil
	}
	return s.seek(s.play.Now())
}

func (s *Session) doSpeed(c api.Command) error {
	if math.IsNaN(c.Speed) || c.Speed < 0 || c.Speed > 1e6 {
		return fmt.Errorf("speed %v: expected 0 (as fast as it goes) to 1000000 virtual seconds a second", c.Speed)
	}
	s.speed, s.rate, s.paced = c.Speed, c.Speed, false
	s.rebase()
	s.touch()
	return nil
}

// doStep makes one event happen. After the end it begins the run again: if all delays
// are zero, no seek can stop between its events.
func (s *Session) doStep(api.Command) error {
	s.playing = false
	s.touch()
	if s.seeking {
		return nil
	}
	if s.play.Finished() {
		// A run that is over at 0 has to go back, too: so it seeks to before 0.
		if err := s.play.SeekFrom(min(0, s.play.Now()-1)); err != nil {
			return err
		}
	}
	s.play.Step()
	return nil
}

func (s *Session) doSeek(c api.Command) error {
	if c.Ahead && s.play.Now() >= sim.Time(c.At) {
		s.touch()
		return nil
	}
	return s.seek(sim.Time(c.At))
}

func (s *Session) seek(t sim.Time) error {
	s.target = min(max(t, 0), s.play.End())
	if err := s.play.SeekFrom(s.target); err != nil {
		return err
	}
	s.seeking = true
	s.showsWay = s.config.Clock() + wayMicros
	s.touch()
	return nil
}

func (s *Session) doAct(c api.Command) error {
	if s.seeking {
		return lab.Say("%q: wait until the run has arrived at %v", "%q：请等运行到达 %v 再操作", c.Do, s.target)
	}
	if err := s.play.Insert(c.Do); err != nil {
		return err
	}
	if !s.playing {
		// Show the action at once: it is the first thing of the next microsecond,
		// after what a visitor who steps has not seen yet of this one.
		for now := s.play.Now(); s.play.Now() == now && s.play.Step() == sim.Budget; {
		}
	}
	s.forgetFindings()
	if s.story != nil {
		s.story = tell(s.story.number)
	}
	s.preset = false
	s.scout.send(s)
	s.touch()
	s.warnOf(c.Do)
	return nil
}

// forgetFindings drops what was found out about the run, when it has become another.
func (s *Session) forgetFindings() {
	s.ended, s.sentSamples, s.sentMoments, s.dissected = 0, 0, -1, dissection{}
	s.odds, s.hunt, s.comparison, s.inquiry, s.history, s.lineage = nil, nil, nil, nil, nil, nil
	s.bytesInFlight = nil // the followed number may now be another packet's
}

func (s *Session) doInspect(c api.Command) error {
	if c.Node < -1 || c.Node >= s.play.World.Net.Nodes() {
		return lab.Say("node %d: this run has the nodes 0 to %d", "没有 %d 号节点：这次运行的节点是 0 到 %d 号", c.Node, s.play.World.Net.Nodes()-1)
	}
	s.node = c.Node
	s.keepJournal(s.play.World.Net)
	s.touch()
	return nil
}

func (s *Session) doFollow(c api.Command) error {
	s.packet = c.Packet
	s.bytesInFlight = nil
	s.touch()
	return nil
}

func (s *Session) doTrace(c api.Command) error {
	s.story = nil
	if c.Message >= 0 {
		s.story = tell(c.Message)
	}
	s.touch()
	return nil
}

func (s *Session) doWatch(c api.Command) error {
	if c.Span < 0 {
		return fmt.Errorf("span %d: expected microseconds, 0 for none", c.Span)
	}
	s.watch, s.until, s.hide = min(sim.Time(c.Span), s.play.End()), max(sim.Time(c.At), 0), c.Hide
	if s.watch == 0 {
		s.history, s.lineage = nil, nil
	}
	s.touch()
	return nil
}

func (s *Session) keepJournal(n *sim.Network) {
	switch {
	case n.Nodes() <= api.MaxFullJournal:
		n.Journal.Keep(sim.All)
	case s.node >= 0:
		n.Journal.Keep(sim.Follow, sim.NodeID(s.node))
	default:
		n.Journal.Keep(sim.Count)
	}
}
