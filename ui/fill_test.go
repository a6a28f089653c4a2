package ui

import (
	"slices"
	"testing"

	"grapevine/wasm/api"
)

// bindable is the lab with a button that has fields, and with a file.
func bindable(b *browser) {
	lab := fakeLab
	lab.File = "definitions.json"
	lab.Deeds = append(slices.Clone(lab.Deeds), api.Button{On: "node", Form: "send {a} bind {queue} {key}", Label: api.Text{En: "Bind", Zh: "绑定"},
		Fields: []api.Field{{Name: "queue", Label: api.Text{En: "Queue", Zh: "队列"}, Example: "bar"}, {Name: "key", Label: api.Text{En: "Key", Zh: "键"}, Example: "tea"}}})
	b.m.describe(&lab)
	b.send(Picked{"node", 3})
}

func TestFieldsOfAButton(t *testing.T) {
	b := newBrowser(t)
	bindable(b)
	for _, s := range []struct {
		queue, key, want string
	}{
		{"my 5% bar", "", "send gossiper/3 bind my%205%25%20bar"},
		{" ", "tea", ""},
		{"茶\u3000水", "a;b", "send gossiper/3 bind 茶%E3%80%80水 a%3Bb"},
		{"kitchen", "#", "send gossiper/3 bind kitchen #"},
	} {
		sent := len(b.sent)
		if b.m.Filling == "" {
			b.press("click", Event{}, byText("Bind …"))
		}
		b.press("input", Event{Value: s.queue}, byID("fill-0"))
		b.press("input", Event{Value: s.key}, byID("fill-1"))
		b.press("keydown", Event{Key: "Enter"}, byID("fill-1"))
		got := ""
		if len(b.sent) > sent {
			got = b.last().Do
		}
		if got != s.want {
			t.Errorf("queue %q and key %q sent %q, expected %q", s.queue, s.key, got, s.want)
		}
	}
}

func TestFilesComeAndGo(t *testing.T) {
	b := newBrowser(t)
	bindable(b)
	b.press("click", Event{}, byText("Import definitions.json …"))
	if b.other[len(b.other)-1] != (ChooseFile{}) {
		t.Fatalf("the effects are %v, expected a file to be chosen", b.other)
	}
	b.send(FileRead{[]byte("{}")})
	if c := b.last(); c.Verb != api.Import || string(c.File.Bytes) != "{}" {
		t.Errorf("sent %+v, expected the file", c)
	}
	b.press("click", Event{}, byText("Export definitions.json"))
	if c := b.last(); c.Verb != api.Export {
		t.Errorf("sent %+v, expected to be asked for the file", c)
	}
	b.send(api.File{Frame: "file", Name: "definitions.json", Bytes: []byte("{}")})
	if save, ok := b.other[len(b.other)-1].(SaveFile); !ok || save.File.Name != "definitions.json" {
		t.Errorf("the effects are %v, expected the file to be saved", b.other)
	}
}

func TestTheNextFileClearsARefusal(t *testing.T) {
	b := newBrowser(t)
	b.m.notify(api.Text{En: "Nothing was imported."})
	b.send(FileRead{[]byte("{}")})
	if len(b.m.Notices) > 0 {
		t.Errorf("the page still says %v", b.m.Notices)
	}
}

func TestThePageSaysWhatAFileLacks(t *testing.T) {
	b := newBrowser(t)
	file := api.File{Frame: "file", Name: "journal.shiviz.txt", Lacks: []api.Text{{En: "The file is full."}}}
	b.send(file, file)
	if _, saved := b.other[len(b.other)-1].(SaveFile); !saved || len(b.m.Notices) != 1 || b.m.Notices[0] != file.Lacks[0] {
		t.Errorf("the effects are %v and the notices %v, expected the file and one notice", b.other, b.m.Notices)
	}
}

// Who does something to a run that has ended sees what comes of it; a run that was
// paused stays so.
func TestAnEndedRunGoesOn(t *testing.T) {
	for _, finished := range []bool{true, false} {
		b := newBrowser(t)
		b.send(Picked{"node", 3})
		b.status(api.Status{Now: 9_000_000, Finished: finished})
		b.send(Act{"crash {a}"})
		b.status(api.Status{Now: 9_000_000, End: 12_000_000})
		if went := b.last().Verb == api.Play; went != finished {
			t.Errorf("with the run ended: %v, it plays on: %v", finished, went)
		}
	}
}

// A node that has crashed or is paused hears no order, then or later.
func TestOrdersNeedARunningNode(t *testing.T) {
	for health, want := range map[string]int{"up": 2, "crashed": 0, "paused": 0} {
		b := newBrowser(t)
		bindable(b)
		b.press("click", Event{}, byText("Bind …"))
		b.m.NodeView = &api.NodeReport{Health: health}
		sent := len(b.sent)
		b.send(ActFilled{}, Act{"send {a} leave"})
		if got := len(b.sent) - sent; got != want {
			t.Errorf("a node that is %s was given %d orders, expected %d", health, got, want)
		}
		b.send(Act{"send gossiper/0 purge"})
		if b.last().Do != "send gossiper/0 purge" {
			t.Errorf("while the picked node is %s, another one is given no order", health)
		}
	}
}

func TestOnlyTheNoticeOfMemoryReplacesOneWithOtherNumbers(t *testing.T) {
	for _, c := range []struct {
		first, second string
		shown         int
	}{
		{"This run has grown to 900 MB.", "This run has grown to 1350 MB.", 1},
		{"There is no node/1.", "This run has grown to 900 MB.", 2},
		{"This run has grown to 900 MB.", "There is no node/1.", 2},
		{"There is no node/1.", "There is no node/2.", 2},
		{"There is no node/1.", "There is no node/1.", 1},
	} {
		m, _ := updateFrame(Model{}, api.Problem{Text: api.Text{En: c.first}})
		m, _ = updateFrame(m, api.Problem{Text: api.Text{En: c.second}})
		if len(m.Notices) != c.shown || m.Notices[c.shown-1].En != c.second {
			t.Errorf("after %q and %q the notices are %v", c.first, c.second, m.Notices)
		}
	}
}
