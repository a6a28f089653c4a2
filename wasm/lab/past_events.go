package lab

import (
	"grapevine/wasm/sim"
)

// What the journal itself knows of causes: each event leads back to the packet that
// arrived or the timer that ran out, and those to who sent or set them.

// Event is an event in words, with its causes; nil for none.
func (p *Past) Event(e *sim.Event) Causes {
	if e == nil {
		return nil
	}
	return p.Told(e).Because(p.WhyEvent(e))
}

// Told is an event in words, without its causes; nil for none.
func (p *Past) Told(e *sim.Event) Causes {
	if e == nil {
		return nil
	}
	w := p.play.World
	node, peer := w.Net.Name(e.Node), w.Net.Name(e.Peer)
	kind := p.play.Lab.KindName(uint8(e.Code))
	switch e.Kind {
	case sim.KindNote:
		if w.Say != nil {
			return At(e.At, "%s %s", "%s %s", node, w.Say(e))
		}
	case sim.KindSend:
		return At(e.At, "%s sends “%s” to %s", "%[1]s 向 %[3]s 发出“%[2]s”", node, kind, peer)
	case sim.KindCopy:
		return At(e.At, "the network makes two of “%s” from %s to %s", "网络把 %[2]s 发给 %[3]s 的“%[1]s”复制了一份", kind, node, peer)
	case sim.KindDeliver:
		return At(e.At, "%s gets “%s” from %s", "%[1]s 收到 %[3]s 发来的“%[2]s”", node, kind, peer)
	case sim.KindDrop:
		return At(e.At, "“%s” from %s does not reach %s", "%[2]s 发出的“%[1]s”没有到达 %[3]s", kind, peer, node)
	case sim.KindWake:
		if set := p.Find(e.Cause); set != nil && set.At < e.At {
			return At(e.At, "a timer runs out that %s set %v before", "%s 在 %v 之前设的定时器到时", node, e.At-set.At)
		}
		return At(e.At, "a timer of %s runs out", "%s 的定时器到时", node)
	case sim.KindStale:
		return At(e.At, "a timer of %s comes to nothing", "%s 的定时器作废", node)
	case sim.KindStart:
		if e.Value > 0 {
			return doneTo("restart", node, e.At)
		}
		return At(e.At, "%s starts", "%s 启动", node)
	case sim.KindCrash, sim.KindPause, sim.KindResume:
		return doneTo(e.Kind.String(), node, e.At)
	case sim.KindRule, sim.KindOrder:
		if a := p.Action(e); a != nil {
			return p.done(a, "")
		}
	case sim.KindLost:
		return At(e.At, "%s loses %d bytes that were not safe on its disk yet", "%s 丢掉了 %d 字节还没落盘的数据", node, e.Size)
	case sim.KindRead, sim.KindWrite, sim.KindSync, sim.KindDevice:
		return At(e.At, "%s uses its disk", "%s 读写磁盘", node)
	}
	return nil
}

// KindName is what a kind of packets is called.
func (l *Lab) KindName(kind uint8) Text {
	if int(kind) < len(l.Kinds) {
		return l.Kinds[kind].Name
	}
	return Say("kind %d", "第 %d 类", kind)
}

// WhyEvent is why an event happened: as the lab knows, or else by the journal.
func (p *Past) WhyEvent(e *sim.Event) Causes {
	return p.deeper(func() Causes {
		if why := p.play.World.Why.Event; why != nil {
			if causes := why(p, e); causes != nil {
				return causes
			}
		}
		return p.Journalled(e)
	})
}

// Journalled is why an event happened by the journal alone: for a lab that only adds to it.
func (p *Past) Journalled(e *sim.Event) Causes {
	if e.Cause == 0 {
		return nil
	}
	cause := p.Find(e.Cause)
	if cause == nil {
		return forgotten
	}
	switch e.Kind {
	case sim.KindCopy:
		return p.chance("duplicate", e.Node, e.Peer, e.At, e.At)
	case sim.KindDeliver:
		if cause.Kind == sim.KindCopy {
			return p.Event(cause)
		}
		return All(p.WhyEvent(cause), p.Rules(e.Peer, e.Node, cause.At, cause.At, "slow"), p.Stopped(e.Node, sim.Time(cause.Value), e.At-1))
	case sim.KindDrop:
		return p.death(e, cause)
	case sim.KindStale:
		return p.Stopped(e.Node, cause.At, e.At)
	case sim.KindSend:
		if first := p.sentBefore(e); first != nil {
			return At(e.At, "%s sends again what was not acknowledged", "%s 重传没有得到确认的数据", p.play.World.Net.Name(e.Node)).Because(p.Between(e.Node, e.Peer, first.At, e.At))
		}
		if note := p.noteOf(cause, e.ID); note != nil {
			return p.Event(note)
		}
	case sim.KindWake:
		// Machines set their timers anew at every turn: the last time tells nothing, unless
		// the node said something then. What it says round after round is told once.
		note := p.noteOf(cause, e.ID)
		if again := p.noteOf(e, sim.EventID(p.play.World.Net.Journal.Total()+1)); note != nil && again != nil && again.Code == note.Code {
			return nil
		}
		return p.Event(note)
	}
	return p.Event(cause)
}

// forgotten stands for a cause that the journal has lost.
var forgotten = Causes{{Text: Text{En: "of something that lies further back than the journal reaches", Zh: "更早的事，事件记录里已经查不到了"}}}

// noteOf is the last that a node said on account of an event, before another one.
func (p *Past) noteOf(step *sim.Event, before sim.EventID) (note *sim.Event) {
	for id := step.ID + 1; id < before; id++ {
		e := p.Find(id)
		if e == nil || e.At != step.At || e.Cause < step.ID {
			break
		}
		if e.Kind == sim.KindNote && e.Cause == step.ID {
			note = e
		}
	}
	return note
}

// sentBefore is the first sending of a segment that a stream sends once more, nil for any
// other packet.
func (p *Past) sentBefore(e *sim.Event) (first *sim.Event) {
	segment := func(e *sim.Event) (sim.Segment, bool) {
		g, ok := p.Segment(e)
		return g, ok && (len(g.Data) > 0 || g.Flags.Has(sim.SYN))
	}
	g, ok := segment(e)
	if !ok || p.play.World.Talk == nil {
		return nil
	}
	return p.First(nil, func(other *sim.Event) bool {
		if other.Kind != sim.KindSend || other.ID >= e.ID || other.Node != e.Node || other.Peer != e.Peer {
			return false
		}
		h, ok := segment(other)
		return ok && h.SourcePort == g.SourcePort && h.DestinationPort == g.DestinationPort && h.SequenceNumber == g.SequenceNumber
	})
}

// death is why a packet did not arrive.
func (p *Past) death(drop, sent *sim.Event) Causes {
	switch drop.Why {
	case sim.WhyDown:
		return p.Stopped(drop.Node, drop.At, drop.At)
	case sim.WhyCut:
		return p.Rules(sent.Node, sent.Peer, sent.At, sent.At, "cut", "cut udp")
	case sim.WhyFull:
		return At(sent.At, "%s sends more than its link carries, and its buffer is full", "%s 发得比链路能传的多，缓冲区满了", p.play.World.Net.Name(sent.Node))
	case sim.WhyAbsent:
		return At(0, "there is no such node", "没有这个节点")
	}
	return At(drop.At, "the network loses it, by chance", "网络碰巧把它丢了").Because(p.chance("lose", sent.Node, sent.Peer, sent.At, sent.At))
}
