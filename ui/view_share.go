package ui

import "grapevine/wasm/api"

// shares are what the panel gives, in its order.
var shares = []struct {
	what           Share
	name, is, more api.Text
}{
	{ShareLink, wShareLink, wShareLinkIs, api.Text{}},
	{ShareFrame, wShareFrame, wShareFrameIs, wShareMore},
	{ShareEmbed, wShareEmbed, wShareEmbedIs, api.Text{}},
	{ShareMarks, wShareMarks, wShareMarksIs, api.Text{}},
	{ShareCommand, wShareCmd, wShareCmdIs, api.Text{}},
}

func viewShare(m *Model) []*Node {
	if m.Opened.Lab == "" {
		return []*Node{el("p.quiet", m.say(wLoading))}
	}
	var nodes []*Node
	if isLocal(m.Base) {
		nodes = append(nodes, el("p", Attr{"key", "local"}, m.say(wShareLocal)))
	}
	for _, s := range shares {
		label := wCopy
		if m.Copied == s.what {
			label = wCopied
		}
		nodes = append(nodes, el("section.share", attr("key", string(s.what)),
			el("h3", m.say(s.name)), el("p.quiet", m.say(s.is)), el("pre", attr("id", "share-"+string(s.what)), Attr{"tabindex", "0"}, el("code", m.shareText(s.what))),
			button("", Copy{s.what}, m.say(label)),
			optional("p.quiet", m.say(s.more))))
	}
	return append(nodes, viewFiles(m), viewDigest(m))
}

func viewFiles(m *Model) *Node {
	buttons := el("div.actions")
	for _, s := range saves {
		buttons.add(button("", SaveAs{s.what}, attr("key", s.what), when(m.Saving == s.what, Attr{"aria-disabled", "true"}), m.say(s.name)))
	}
	said := m.say(m.NotSaved)
	if m.Saving == "webm" {
		said = m.say(wFilming)
	}
	return el("section.share", Attr{"key", "files"}, el("h3", m.say(wFiles)), el("p.quiet", m.say(wFilesIs)), buttons, el("p", Attr{"role", "status"}, said))
}
