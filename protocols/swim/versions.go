package swim

// A member says which versions it speaks: three numbers for memberlist's own
// messages, and three for what a program puts on top (its "delegate"), each the
// least, the most and the present one. memberlist takes nobody in if one number does
// not suit all. Serf and Consul have a delegate, and refuse members without one.
//
// We have none, so any version of it suits us: once a program has come, our members
// say the one that the last to come has.

const (
	// versions are those that we speak among ourselves; 4 is the newest in which
	// packets need no checksum.
	versions Bytes = "\x01\x04\x02\x00\x00\x00"
	// toPrograms begins what we say to programs. We can read the checksums of 5, the
	// newest there is; the 6, which no memberlist says, marks a member as ours.
	toPrograms Bytes = "\x01\x06\x02"
)

// hearVersions notes a program's delegate, and returns what to keep of a member's
// versions: one of ours stays what it is, whatever it is told to say.
func (m *Member) hearVersions(v Bytes) Bytes {
	if len(v) != len(versions) || v == versions {
		return v
	}
	m.delegate = v[len(toPrograms):]
	if v[:len(toPrograms)] == toPrograms {
		return versions
	}
	return v
}

// sayVersions is what we tell others of a member's versions. memberlist also looks at
// those who are gone: a program that crashed must not keep others out.
func (m *Member) sayVersions(e *Entry) Bytes {
	if m.delegate != "" && (e.Versions == versions || !e.State.Here()) {
		return toPrograms + m.delegate
	}
	return e.Versions
}
