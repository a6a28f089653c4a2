package lab

import "grapevine/wasm/sim"

// Trace is what a lab knows of one message, beside the notes that name it by its
// number: "#12".
type Trace struct {
	// Fate is where the message is, or how it ended: one of a few.
	Fate Text
	// Place is where the nodes keep it, "" while nobody knows. When it changes, the
	// story is gathered anew: Has may then answer differently.
	Place string
	// Has reports whether an event is about the message too that does not name it. It is
	// asked of all notes, crashes and starts in their order; nil: none are.
	Has func(e *sim.Event) bool
	// Words, if set, puts an event of the story into words about this message, where those
	// of its note could be misread; an empty text leaves them. Then Has is asked of the
	// script's rules, too.
	Words func(e *sim.Event) Text
	// Tell puts an event of any kind into words, as this message sees it: the packet that
	// carries it leaves, a timer ends its work. It is asked of all events in their order;
	// an empty text leaves one out. Where it is set, it alone makes the story.
	Tell func(e *sim.Event) Text
	// Way, if set, is by whom the message came to the node of World.TraceTo, the sender
	// first, as far as Tell has seen it. The stage shows it.
	Way func() []sim.NodeID
}

// Beside are the traces of what has the same number in several systems, each named.
func Beside(names []string, traces []Trace) (all Trace) {
	for i, t := range traces {
		if t.Fate.En == "" {
			continue
		}
		if all.Fate.En != "" {
			all.Fate.En, all.Fate.Zh = all.Fate.En+"; ", all.Fate.Zh+"；"
		}
		all.Fate.En += names[i] + ": " + t.Fate.En
		all.Fate.Zh += names[i] + "：" + t.Fate.Zh
	}
	return all
}
