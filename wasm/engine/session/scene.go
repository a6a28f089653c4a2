package session

import (
	"cmp"
	"slices"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// maxEdges is how many edges a scene has at most.
const maxEdges = 20_000

func (s *Session) opened(notices []api.Text) api.Opened {
	run := Run(s.play)
	states, kinds := s.looks()
	about := describe(s.play.Lab)
	return api.Opened{
		Frame: "opened", Run: run, Link: run.Link(), Lab: run.Lab, About: &about, Values: settings(s.play.Values.Settings(true)),
		Notices: notices, Nodes: s.play.World.Net.Nodes(), Roles: s.roles(), States: states, Kinds: kinds, Signs: s.signs(),
		EndMicros: int64(s.play.End()), StartSpeed: float64(s.play.Lab.SpeedPermille) / 1000,
	}
}

func (s *Session) scene() *api.Scene {
	w := s.play.World
	sc := &api.Scene{Frame: "scene", Nodes: w.Net.Nodes(), Roles: s.roles(), Layout: cmp.Or(w.Layout, s.play.Lab.Layout), Signs: s.signs()}
	sc.States, sc.Kinds = s.looks()
	if w.Edges != nil {
		for _, e := range w.Edges() {
			if len(sc.EdgeFrom) == maxEdges {
				break
			}
			sc.EdgeFrom = append(sc.EdgeFrom, uint32(e[0]))
			sc.EdgeTo = append(sc.EdgeTo, uint32(e[1]))
		}
	}
	return sc
}

func (s *Session) roles() []api.Role {
	n := s.play.World.Net
	var out []api.Role
	for i := range n.Roles() {
		name, span := n.Role(sim.RoleID(i))
		out = append(out, api.Role{Name: name, First: int(span.First), Count: int(span.Count)})
	}
	return out
}

func (s *Session) looks() (states []api.State, kinds []api.Kind) {
	l, used := s.play.Lab, s.play.World.Kinds
	for _, st := range l.States {
		states = append(states, api.State{ID: st.ID, Label: text(st.Label), Shape: st.Shape, Color: colour(st.Color)})
	}
	for i, k := range l.Kinds {
		kinds = append(kinds, api.Kind{ID: k.ID, Label: text(k.Label), Mark: k.Mark, Color: colour(k.Color),
			Unused: used != nil && !slices.Contains(used, uint8(i))})
	}
	return states, kinds
}

var lookNames = [...]string{lab.Usual: "", lab.Lit: "lit", lab.Hatched: "hatched", lab.Crossed: "crossed", lab.Faded: "faded"}

func (s *Session) signs() (signs []api.Sign) {
	if s.play.World.EdgesNow != nil {
		words := &s.play.Lab.EdgeWords
		return []api.Sign{{Look: "strong", Label: text(words.Strong)}, {Look: "thin", Label: text(words.Thin)}}
	}
	if !s.hasCards() {
		return nil
	}
	for _, sign := range s.play.Lab.Signs {
		signs = append(signs, api.Sign{Mark: sign.Cell.Text.En, Color: colour(sign.Cell.Color), Look: lookNames[sign.Cell.Look], Label: text(sign.Label)})
	}
	return signs
}

// colour is a colour's name in the palette. Labs written against version 1.0 call colours by their use.
func colour(name string) string {
	switch name {
	case "idle":
		return lab.Grey
	case "active", "push":
		return lab.Orange
	case "done", "pull":
		return lab.Blue
	case "warn":
		return lab.Pink
	case "reply":
		return lab.Green
	case "data":
		return lab.Yellow
	}
	return name
}
