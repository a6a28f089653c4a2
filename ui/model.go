package ui

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// Model is all that the page shows. Views are functions of it; Update alone
// makes a new one. Maps and slices in it are replaced, never written to.
type Model struct {
	Lang    Lang
	Theme   Theme
	Base    string // the page's address without query and fragment
	Still   bool   // the visitor asked for less motion: nothing plays by itself
	Present bool   // presentation mode: the stage and the transport bar, large
	Legend  bool   // the legend is unfolded
	Help    bool   // the list of shortcuts is open
	Welcome bool   // somebody is here for the first time, and has not chosen or changed a run yet

	Narrow     bool  // the window has room for a panel, or for labs and parameters, not for both
	LeftFolded bool  // on a desktop: labs and parameters are folded away
	Panel      Panel // what the right side, or the sheet on a phone, shows

	Interrupted bool  // a presentation waits while a panel shows an answer
	PanelBefore Panel // the Panel that it had: with Measures it shows the curves

	Catalogue bool   // the list of all labs is open
	Find      string // the word looked for in it
	AllParams bool   // not only the main parameters are shown
	Named     string // the parameter to which the lesson has led: it is shown, too

	Labs    []api.Lab
	Opened  api.Opened // Opened.Lab is "" until a run is there
	Status  api.Status
	Moments []api.Moment // worth seeing, in order
	Notices []api.Text

	// Address is the link in the address bar, Opening says that Open was sent
	// and not yet answered, Push that the answer belongs into the history.
	Address string
	Opening bool
	Push    bool

	OpensLate bool     // while Opening: it has lasted long enough to be told
	Asked     *api.Run // the run asked for last; nil once it is open or refused

	// Drafts are fields as typed, which stand in the place of the run's values.
	// Edits counts changes, so that only the last one of a burst opens a run.
	// Taken is their count when the fields last opened one.
	Drafts       map[string]string
	Edits, Taken int
	// Changed are the parameters set by hand since the address brought a run:
	// their fields stay where they are, also at the default value.
	Changed map[string]string

	// Scrub is the instant that the visitor drags the timeline to.
	Scrub     int64
	Scrubbing bool  // the thumb follows Scrub, not Status.Now
	Sought    int64 // the instant last asked for
	Waiting   bool  // an instant was asked for a moment ago: the next waits

	// SpeedKept is the speed the visitor chose for this lab; SpeedChosen says
	// that there is one.
	SpeedKept   float64
	SpeedChosen bool

	// What is picked, and what the engine reports of it.
	Node       int    // -1 for none
	Second     int    // the node at the other end of a link, -1 for none
	Pairing    bool   // the next node picked becomes Second
	Reselect   bool   // the stage has a new scene coming and must be told what is picked
	Packet     uint64 // the followed packet, 0 for none
	Message    int    // the message whose story is told, -1 for none
	NodeView   *api.NodeReport
	PacketView *api.PacketReport
	Story      *api.MessageReport
	Mark       span   // the bytes under the pointer, lit beside their field
	NodeText   string // the node's name as being typed
	NodeLost   bool   // no node has the name that was typed

	// Promised is the check that this run was opened to keep, "" if no remedy has led to it.
	// Promising is the same of the run that opens next.
	Promised, Promising string

	// Latest is the link of the run that was shown last before this one, "" if that was
	// of another lab. Before is the run to compare with: the same, except that one which
	// stands beside this one stays Before. The scripts are what was done in them.
	Latest, Before             string
	LatestScript, BeforeScript []api.Action
	Compared                   *api.Compared // with Before; nil: nobody has asked
	Both                       bool          // Before stands beside this run
	Beside                     ShowBoth      // what JavaScript was told last

	// What the visitor has asked of the run.
	Question    api.Question // About is "" while nobody asks why
	Answer      *api.Answer  // nil until it has come
	Hunt        api.Hunt     // for a run in which a check fails; Hunt.Check is "" while nobody asks
	Odds        *api.Odds    // from when on a check was bound to fail; nil: nobody has asked
	OddsStopped bool         // they stay as far as they have come

	// The sequence view.
	Span    int64  // its stretch of time, in microseconds; 0: as the speed has it
	Until   int64  // the instant at which it ends, 0 for the present
	Hidden  uint64 // the kinds of packets that it leaves out, as bits
	Watched window // what the engine was last asked to report

	// GoesOn: something was done to a run that had ended, which plays on if there is
	// more of it now.
	GoesOn bool
	// Filling is the Form of the button whose fields are open, "" for none; Filled is
	// what was typed into them, by their names, and stays for the next button.
	Filling string
	Filled  map[string]string

	Lesson    string // the text, "" while loading or when there is none
	LessonFor string // lang/lab that Lesson belongs to or is being fetched for
	LessonBad bool   // fetching failed: offline, or not written yet
	Given     bool   // the page's address names a lesson, which takes the place of the labs' own
	Marks     Marks
	Answers   Answers // to the open lab's lesson

	Saving   string   // the picture that is being made
	NotSaved api.Text // why the last one could not be
	Copied   Share    // what was just copied, for a word of confirmation
	// Narration is read out by screen readers; Narrated is the virtual time
	// it last spoke of.
	Narration string
	Narrated  int64
}

// Lang is a language of the page.
type Lang string

// The languages. Their names are the values of the html element's lang.
const (
	English Lang = "en"
	Chinese Lang = "zh"
)

// Theme is how bright the page is; auto follows the system.
type Theme string

// The themes.
const (
	Auto  Theme = "auto"
	Light Theme = "light"
	Dark  Theme = "dark"
)

// Panel is what the right side shows, a sheet on a phone.
type Panel string

// The panels. Labs is one on a phone only: a desktop has it on the left.
const (
	Folded   Panel = ""
	Labs     Panel = "labs"
	Inspect  Panel = "inspect"
	Sequence Panel = "sequence"
	Measures Panel = "measures"
	Lesson   Panel = "lesson"
	Code     Panel = "code" // of labs whose nodes the visitor writes: public/editor.js fills it
	Sharing  Panel = "share"
)

// Share is something to copy.
type Share string

// What can be copied.
const (
	ShareLink    Share = "link"
	ShareFrame   Share = "frame"
	ShareEmbed   Share = "embed"
	ShareMarks   Share = "marks"
	ShareCommand Share = "command"
)

// span is a range of a packet's bytes; empty when length is 0.
type span struct{ offset, length int }

// New returns the page as it is before the engine has said anything. The
// static index.html shows just this.
func New(lang Lang, theme Theme) Model {
	return Model{Lang: lang, Theme: theme, Node: -1, Second: -1, Message: -1}
}

// lab returns the open lab's description, or nil while there is none.
func (m *Model) lab() *api.Lab {
	for i := range m.Labs {
		if m.Labs[i].ID == m.Opened.Lab {
			return &m.Labs[i]
		}
	}
	return nil
}

// describe takes in what the engine says of the open lab: the catalogue says less.
func (m *Model) describe(about *api.Lab) {
	if about == nil {
		return
	}
	m.Labs = slices.Clone(m.Labs)
	if i := slices.IndexFunc(m.Labs, func(l api.Lab) bool { return l.ID == about.ID }); i >= 0 {
		m.Labs[i] = *about
	}
}

func (m *Model) say(t api.Text, args ...any) string { return say(m.Lang, t, args...) }

// value is a parameter's value in the open run.
func (m *Model) value(name string) string {
	for _, s := range m.Opened.Values {
		if s.Name == name {
			return s.Value
		}
	}
	return ""
}

// nodeName is what a node is called: "gossiper/3".
func (m *Model) nodeName(node int) string {
	if r := m.roleOf(node); r.Count > 0 {
		return r.Name + "/" + strconv.Itoa(node-r.First)
	}
	return strconv.Itoa(node)
}

// roleOf is the role that a node belongs to; one without nodes if there is none.
func (m *Model) roleOf(node int) api.Role {
	for _, r := range m.Opened.Roles {
		if node >= r.First && node < r.First+r.Count {
			return r
		}
	}
	return api.Role{}
}

// nodeByName finds a node by its name or its number alone, -1 if there is none.
func (m *Model) nodeByName(text string) int {
	text = strings.TrimSpace(text)
	if n, err := strconv.Atoi(text); err == nil && n >= 0 && n < m.Opened.Nodes {
		return n
	}
	role, member, _ := strings.Cut(text, "/")
	i, err := strconv.Atoi(member)
	for _, r := range m.Opened.Roles {
		if err == nil && r.Name == role && i >= 0 && i < r.Count {
			return r.First + i
		}
	}
	return -1
}

// now is the instant that the clock and the timeline show.
func (m *Model) now() int64 {
	if m.Scrubbing {
		return m.Scrub
	}
	return m.Status.Now
}

// end is the timeline's length, never 0.
func (m *Model) end() int64 {
	if m.Status.End > 0 || m.Status.Finished {
		return max(m.Status.End, 1)
	}
	return max(m.Opened.EndMicros, 1)
}
