package own

import (
	"slices"

	"grapevine/protocols/maelstrom"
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

// from is near if writer and reader asked the same node, and else far.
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

// nothingKept says how it shows that nothing that was written is ever read by another transaction; empty: it does not.
func (t *transactions) nothingKept() (said lab.Text) {
	if t.judge(); t.near.any || t.far.any {
		return said
	}
	if o := t.neverCommitted(); o != nil {
		return lab.Say("no transaction that writes is committed, so nothing is kept: #%d was told %s", "带写操作的事务一个也没有提交，所以什么也没保存下来：#%d 得到的是 %s", o.number, inWords(o.answer))
	}
	m := t.near.missed
	if m.reader == nil {
		return said
	}
	return lab.Say("no transaction has read what another wrote: #%d finds nothing under the key %d at n/%d, where #%d wrote it %v before",
		"没有一个事务读到过别的事务写的值：#%[1]d 在 n/%[3]d 的键 %[2]d 下什么也没读到，而 #%[4]d 早在 %[5]v 之前就在那里写过", m.reader.number, m.key, m.reader.node, m.writer.number, m.reader.began-m.writer.ended)
}

// neverCommitted is the first transaction that writes and got an error, if only those that
// write nothing have succeeded; else nil. Where none has succeeded, the check "served" tells.
func (t *transactions) neverCommitted() (first *op) {
	served := false
	for _, o := range t.past {
		writes := slices.ContainsFunc(o.asked.(txn).Txn, func(m micro) bool { return m.what == "w" })
		switch {
		case o.fate == answered && writes:
			return nil
		case o.fate == unknown && o.code == maelstrom.Timeout && t.w.disturbed(o.ended): // a fault may be why
		case o.fate == answered:
			served = true
		case writes && o.answer != nil && first == nil:
			first = o
		}
	}
	if !served {
		return nil
	}
	return first
}

// checkKept is the claim that nodes keep something. Programs outside are spared it.
func (t *transactions) checkKept() lab.Check {
	return lab.Check{Name: "kept", Kind: lab.Finally,
		Claim: lab.Text{En: "What is committed is kept: some later transaction reads it.", Zh: "提交的内容会保存下来：之后有事务读到它。"},
		Holds: func() bool { return t.nothingKept().En == "" }, Detail: t.nothingKept}
}

// letPass is what is wrong with a run although it is read committed for Maelstrom; empty: nothing.
func (t *transactions) letPass() lab.Text {
	what := t.nothingKept()
	switch {
	case what.En != "":
		if !t.loose {
			return lab.Text{} // the check "kept" says so
		}
	case t.own.count > 0:
		what = t.own.first
	case !t.far.any && t.far.missed.reader != nil:
		what = lab.Text{En: "no transaction has read what was written at another node", Zh: "没有一个事务读到过在别的节点上写的值"}
	default:
		return what
	}
	return lab.Say("the check holds, as with Maelstrom, but %s", "检验成立（Maelstrom 也会通过），但%s", what)
}
