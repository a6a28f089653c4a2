package ui

import (
	"slices"

	"grapevine/wasm/api"
)

// "Why?" is asked of one thing at a time, and answered for the instant at which it was
// asked: the answer stays while its clauses lead back and forth in time.

// updateWhy asks a question; the one that is open, it closes.
func updateWhy(m Model, q api.Question) (Model, []Effect) {
	if m.asks(q) && q.About != api.AboutCheck { // a check's answer is not beside its button
		return closeWhy(m)
	}
	m.Question, m.Answer = q, nil
	m.Status.Playing = false
	m.interrupt()
	if m.Panel != Measures { // Measures has the checks, and shows their answers itself
		m.Panel = Inspect
	}
	return m, []Effect{command(api.Command{Verb: api.Pause}), command(api.Command{Verb: api.Why, Question: &q}), Focus{"why"}}
}

func closeWhy(m Model) (Model, []Effect) {
	asker := whyID(m.Question)
	m.forgetWhy()
	return resume(m, []Effect{command(api.Command{Verb: api.Why}), Focus{"play"}, Focus{asker}}) // the verdict's button may be gone
}

// forgetWhy is for when the run is another, or something else is looked at.
func (m *Model) forgetWhy() { m.Question, m.Answer = api.Question{}, nil }

// asks reports whether a question is open as it would be asked now.
func (m *Model) asks(q api.Question) bool {
	current := m.Answer == nil || m.Answer.At == m.Status.Now || q.About == api.AboutEvent
	return m.Question == q && current
}

// cause is the clause of a check's answer at whose instant the run is paused; nil if there is none.
func (m *Model) cause() *api.Clause {
	a := m.Answer
	if a == nil || a.Question.About != api.AboutCheck || m.Status.Playing || m.now() == 0 || m.now() >= a.At {
		return nil
	}
	if i := slices.IndexFunc(a.Clauses, func(c api.Clause) bool { return c.At == m.now() }); i >= 0 {
		return &a.Clauses[i]
	}
	return nil
}
