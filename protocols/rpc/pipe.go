package rpc

// pipe holds bytes until they are taken, from either side.
type pipe struct {
	bytes []byte
	from  int
}

func (p *pipe) rest() []byte { return p.bytes[p.from:] }

func (p *pipe) len() int { return len(p.bytes) - p.from }

// add puts bytes behind the others.
func (p *pipe) add(b ...byte) {
	if p.from > 0 && len(p.bytes)+len(b) > cap(p.bytes) {
		p.bytes, p.from = p.bytes[:copy(p.bytes, p.rest())], 0
	}
	p.bytes = append(p.bytes, b...)
}

// drop says that the first n bytes are done with.
func (p *pipe) drop(n int) {
	p.from += max(min(n, p.len()), 0)
	if p.from == len(p.bytes) {
		p.bytes, p.from = p.bytes[:0], 0
		if cap(p.bytes) > maxIdleBytes {
			p.bytes = nil
		}
	}
}

// maxIdleBytes is how large an empty buffer may be and be kept.
const maxIdleBytes = 1 << 17
