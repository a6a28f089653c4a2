package registry

// requests numbers the questions of one machine and remembers when each of the
// last ones was asked: an answer tells what was true then, not when it came.
type requests struct {
	last uint64
	at   []int64 // the oldest first
	room int64   // how many are remembered; an answer to an older one counts for nothing
}

// rememberedRequests is the least room for the questions about one service.
const rememberedRequests = 16

func (r *requests) next(now int64) uint64 {
	r.last++
	if r.at = append(r.at, now); int64(len(r.at)) > r.room {
		r.at = r.at[1:]
	}
	return r.last
}

// asked says when a question was asked, if it is one of the last.
func (r *requests) asked(request uint64) (int64, bool) {
	if request > r.last || r.last-request >= uint64(len(r.at)) {
		return 0, false
	}
	return r.at[len(r.at)-1-int(r.last-request)], true
}
