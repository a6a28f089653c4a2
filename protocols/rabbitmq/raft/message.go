package raft

// Message is what members say to one another.
type Message struct {
	Kind        MessageKind
	Term        uint64
	Index       uint64 // Append: of the entry before Entries. Vote: of the last one. Appended: of the last one that is on disk there
	EntryTerm   uint64 // of that entry
	Commit      uint64 // Append: up to there all is decided
	Entries     []Entry
	Snapshot    []byte // of Install
	OK          bool   // of Appended and Voted
	Preliminary bool   // of Vote and Voted: it binds nobody yet
}

// AwaitsDisk says whether the message counts on its sender's vote. It may leave only when the disk
// has what was to be stored before it: a member that forgot its vote in a crash could give another.
func (m *Message) AwaitsDisk() bool {
	return !m.Preliminary && (m.Kind == Vote || m.Kind == Voted && m.OK)
}

// MessageKind says what a Message is.
type MessageKind uint8

const (
	Append MessageKind = iota
	Appended
	Vote
	Voted
	Install // a snapshot, to a member that lacks what is in the log no more
)
