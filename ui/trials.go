package ui

import "grapevine/wasm/api"

// updateTrials is Update for what the engine finds out by trials: odds and hunts.
func updateTrials(m Model, msg Msg) (Model, []Effect) {
	switch msg := msg.(type) {
	case AskOdds:
		m.interrupt()
		m.Panel, m.Odds, m.OddsStopped = Measures, &api.Odds{}, false
		ask := api.Command{Verb: api.AskOdds, Play: true}
		if i := m.failure(); i >= 0 {
			ask.Do = m.Status.Checks[i].Name
		}
		return m, []Effect{command(ask), Focus{"panel-title"}}
	case StopOdds:
		m.OddsStopped = true
		return m, []Effect{command(api.Command{Verb: api.AskOdds})}
	case AskHunt:
		m.Hunt = api.Hunt{Check: msg.Check}
		ask := command(api.Command{Verb: api.AskHunt, Do: msg.Check})
		if msg.Check == "" {
			return m, []Effect{ask}
		}
		m.Status.Playing = false // on two cores, a run that plays takes a third of the hunt's speed
		return m, []Effect{command(api.Command{Verb: api.Pause}), ask}
	}
	return m, nil
}
