package own

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Read committed says what a transaction must not see, and not what it has to: a node that keeps
// nothing breaks none of its rules, and passes with Maelstrom.

// longAfter is how old a write has to be for a read to count as having missed it.
const longAfter = 500 * sim.Millisecond

// sight is what transactions have seen of earlier ones, at their own node or at others.
type sight struct {
	any    bool // some read has got such a value
	missed miss // the first read that could have
}

// miss is a read of a key, long after it was written.
type miss struct {
	reader, writer *op
	key            int
}

// from is the sight to which it belongs that one reads what the other wrote.
func (t *transactions) from(writer, reader *op) *sight {
	if writer.node == reader.node {
		return &t.near
	}
	return &t.far
}

// notice takes in that a transaction has read a key. At the writer's own node that is a miss only
// if it has found nothing, and the node has not crashed since.
func (t *transactions) notice(reader *op, key int, found bool) {
	writes := func(m micro) bool { return m.what == "w" && m.key == key }
	for _, o := range t.past {
		s := t.from(o, reader)
		if s.any || s.missed.reader != nil || o.node == reader.node && (found || o.life != reader.life) {
			continue
		}
		if o.fate == answered && o.ended+longAfter <= reader.began && slices.ContainsFunc(o.asked.(txn).Txn, writes) {
			s.missed = miss{reader, o, key}
		}
	}
}

// forgets reports whether nothing that was written is ever read by another transaction.
func (t *transactions) forgets() bool {
	t.judge()
	return !t.near.any && !t.far.any && t.near.missed.reader != nil
}

func (t *transactions) nothingKept() lab.Text {
	m := t.near.missed
	return lab.Say("no transaction has read what another wrote: #%d finds nothing under the key %d at n/%d, where #%d wrote it %v before",
		"没有一个事务读到过别的事务写的值：#%[1]d 在 n/%[3]d 的键 %[2]d 下什么也没读到，而 #%[4]d 早在 %[5]v 之前就在那里写过", m.reader.number, m.key, m.reader.node, m.writer.number, m.reader.began-m.writer.ended)
}

// checkKept is the claim that nodes keep something. Programs outside are spared it.
func (t *transactions) checkKept() lab.Check {
	return lab.Check{Name: "kept", Kind: lab.Finally,
		Claim: lab.Text{En: "What is committed is kept: some later transaction reads it.", Zh: "提交的内容会保存下来：之后有事务读到它。"},
		Holds: func() bool { return !t.forgets() },
		Detail: func() lab.Text {
			if t.forgets() {
				return t.nothingKept()
			}
			return lab.Text{}
		}}
}

// letPass is what is wrong with a run although it is read committed for Maelstrom; empty: nothing.
func (t *transactions) letPass() lab.Text {
	var what lab.Text
	switch {
	case t.forgets():
		if !t.loose {
			return what // the check "kept" says so
		}
		what = t.nothingKept()
	case t.own.count > 0:
		what = t.own.first
	case !t.far.any && t.far.missed.reader != nil:
		what = lab.Text{En: "no transaction has read what was written at another node", Zh: "没有一个事务读到过在别的节点上写的值"}
	default:
		return what
	}
	return lab.Text{En: "the check holds, as with Maelstrom, but " + what.En, Zh: "检验成立（Maelstrom 也会通过），但" + what.Zh}
}
