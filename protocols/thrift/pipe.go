package thrift

// pipe is bytes that wait, in a buffer that is used again.
type pipe struct {
	bytes []byte
	from  int
}

// keepBytes is the largest buffer that an idle connection keeps.
const keepBytes = 64 << 10

func (p *pipe) rest() []byte { return p.bytes[p.from:] }

func (p *pipe) drop(n int) { p.from += n }

// settle makes room, which moves the bytes.
func (p *pipe) settle() {
	switch {
	case p.from < len(p.bytes) && p.from < cap(p.bytes)/2: // moving costs no more than what was taken
	case p.from == len(p.bytes) && cap(p.bytes) > keepBytes:
		*p = pipe{}
	default:
		p.bytes, p.from = p.bytes[:copy(p.bytes, p.bytes[p.from:])], 0
	}
}
