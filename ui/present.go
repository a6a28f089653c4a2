package ui

// A presentation has no panels. A question whose answer stands in one interrupts it, and
// it goes on when that panel, or the answer to "Why?", is closed. Choosing another tab or
// lab ends it.

// interrupt is called before a question opens its panel.
func (m *Model) interrupt() {
	if m.Present {
		m.Present, m.Interrupted, m.PanelBefore = false, true, m.Panel
	}
}

// resume goes back to an interrupted presentation, if there is one.
func resume(m Model, effects []Effect) (Model, []Effect) {
	if !m.Interrupted {
		return m, effects
	}
	m.Present, m.Interrupted, m.Panel = true, false, m.PanelBefore
	m, fetch := fetchLesson(m) // the language may have changed meanwhile
	return m, append(append(effects, fetch...), Focus{"play"})
}
