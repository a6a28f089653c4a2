package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// buttons are what can be done to the nodes and links of any lab.
func buttons() (all []api.Button) {
	for _, kind := range sim.Actions {
		for _, b := range kind.Buttons {
			all = append(all, api.Button{On: b.On, Form: b.Form, Label: api.Text{En: b.En, Zh: b.Zh}})
		}
	}
	return all
}

// Titles is a short catalogue, with what the labs are called and claim: all that a page
// needs of them until somebody looks for one.
func Titles(labs []*lab.Lab) []byte {
	h := api.Hello{Frame: "hello"}
	for _, l := range labs {
		h.Labs = append(h.Labs, api.Lab{ID: l.ID, Version: l.Version, Title: text(l.Title), Claim: text(l.Claim)})
	}
	return api.MarshalFrame(h)
}

// Catalogue is the Hello frame that describes the labs, as a message. The site
// holds one of all labs, so that a page whose engine knows one family lists
// them all.
func Catalogue(labs []*lab.Lab) []byte {
	h := api.Hello{Frame: "hello"}
	for _, l := range labs {
		d := describe(l)
		for i := range d.Params {
			d.Labels = append(d.Labels, api.ParamLabel{Name: d.Params[i].Name, Label: d.Params[i].Label})
		}
		d.Params, d.Deeds = nil, nil
		h.Labs = append(h.Labs, d)
	}
	return api.MarshalFrame(h)
}

func text(t lab.Text) api.Text { return api.Text(t) }

func describe(l *lab.Lab) api.Lab {
	d := api.Lab{ID: l.ID, Version: l.Version, Title: text(l.Title), Claim: text(l.Claim), Deeds: buttons(), File: l.File}
	for _, o := range l.Orders {
		b := api.Button{On: "node", Form: o.Form, Role: o.Role, Label: text(o.Label)}
		for _, f := range o.Fields {
			b.Fields = append(b.Fields, api.Field{Name: f.Name, Label: text(f.Label), Example: f.Example})
		}
		d.Deeds = append(d.Deeds, b)
	}
	for i := range l.Params {
		p := &l.Params[i]
		a := api.Param{Name: p.Name, Kind: p.Kind.String(), Label: text(p.Label), Help: text(p.Help), Default: p.Format(p.Default)}
		if p.Kind != lab.Choice && p.Kind != lab.Bool {
			a.Min, a.Max = p.Format(p.Min), p.Format(p.Max)
		}
		for _, c := range p.Choices {
			a.Choices = append(a.Choices, api.Choice{Value: c.Value, Label: text(c.Label)})
		}
		d.Params = append(d.Params, a)
	}
	for _, p := range l.Presets {
		// As the engine will write the open run, so that the page knows it again.
		values := l.Defaults()
		for _, s := range p.Settings {
			if err := values.Set(s.Name, s.Value); err != nil {
				panic("session: " + l.ID + " does not take what its preset " + p.ID + " sets: " + err.Error())
			}
		}
		r := api.Run{Lab: l.ID, Version: l.Version, Params: settings(values.Settings(false)), Seed: max(p.Seed, 1),
			Script: actions(p.Script), Scripted: p.Script != nil}
		d.Presets = append(d.Presets, api.Preset{ID: p.ID, Label: text(p.Label), Run: r, Remedy: p.Remedy, About: p.About, Measures: p.Measures})
	}
	return d
}
