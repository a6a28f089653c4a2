package http2

import "slices"

// memory remembers the last stream numbers of a kind, so that frames which
// come late for a stream can be told from frames that should never come.
// Memory is bounded; what it has forgotten is treated as never known.
type memory struct {
	ids  []uint32
	next int
}

func (m *memory) add(id uint32, max int) {
	if len(m.ids) < max {
		m.ids = append(m.ids, id)
		return
	}
	m.ids[m.next] = id
	m.next = (m.next + 1) % max
}

func (m *memory) has(id uint32) bool { return slices.Contains(m.ids, id) }

const (
	// maxEndedRemembered streams that ended well, or that the peer reset.
	maxEndedRemembered = 128
	// maxResetRemembered streams that we reset: the peer did not know and may
	// go on sending for a while. Many, because taking one of them for a
	// fault would cost it the connection.
	maxResetRemembered = 1024
)
