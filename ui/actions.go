package ui

import (
	"net/url"
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// Scripts are written in English words. Here is how their actions read on the page.

// chineseActions say the verbs of sim.Actions: {a} is the first place, {link} the way
// between the places, {n} the amount at the end. A verb that begins with another one
// stands before it.
var chineseActions = []struct{ verb, says string }{
	{"crash", "{a} 崩溃"},
	{"restart", "{a} 重启"},
	{"pause", "{a} 暂停"},
	{"resume", "{a} 继续运行"},
	{"cut udp", "切断 {link}的 UDP"},
	{"cut", "切断 {link}的链路"},
	{"slow disk", "{a} 的磁盘耗时变为 {n} 倍"},
	{"slow", "{link}的延迟增加 {n}"},
	{"lose", "{link}的包丢失 {n}"},
	{"duplicate", "{link}的包重复 {n}"},
	{"reorder", "{link}的包乱序 {n}"},
	{"heal", "修复 {link}的链路"},
	{"set", "把 {a} 设为 {n}"},
}

// doing is an action as people read it.
func (m *Model) doing(a api.Action) string {
	do := a.Do
	if before, _, _ := strings.Cut(do, givesCode); a.IsCode() { // code is long
		if m.Lang == Chinese {
			return strings.TrimPrefix(before, "send ") + "：换用新代码"
		}
		return before + givesCode + "…"
	}
	if m.Lang != Chinese {
		return do
	}
	if do == "heal" {
		return "修复所有链路"
	}
	if rest, ok := strings.CutPrefix(do, "send "); ok {
		place, order, _ := strings.Cut(rest, " ")
		return place + "：" + m.order(place, strings.Fields(order))
	}
	for _, kind := range chineseActions {
		rest, ok := strings.CutPrefix(do, kind.verb+" ")
		if !ok {
			continue
		}
		places, amount := strings.Fields(rest), ""
		if last := len(places) - 1; last > 0 && strings.Contains(kind.says, "{n}") {
			places, amount = places[:last], places[last]
		}
		if kind.verb == "slow disk" {
			amount = strings.TrimSuffix(amount, "x")
		}
		if len(places) > 0 {
			return strings.NewReplacer("{a}", places[0], "{link}", chineseLink(places), "{n}", amount).Replace(kind.says)
		}
	}
	return do
}

// chineseLink is "A", "A B" or "A to B".
func chineseLink(places []string) string {
	switch len(places) {
	case 1:
		return places[0] + " 与其他节点之间"
	case 2:
		return places[0] + " 与 " + places[1] + " 之间"
	}
	return places[0] + " 到 " + places[2] + " 方向"
}

// order is what a node is told, by the name of the button that tells it so, with the
// values that were given; its own words if the lab has no such button. "Why?" says it alike
// (orderInChinese in wasm/lab/past_faults.go).
func (m *Model) order(place string, words []string) string {
	role, _, _ := strings.Cut(place, "/")
	if lab := m.lab(); lab != nil {
		for _, b := range lab.Deeds {
			form := strings.Fields(b.Form)
			given := len(form) - len(b.Fields) - 2 // words after "send {a}" that nobody fills in
			if given < 1 || form[0] != "send" || b.Role != "" && b.Role != role && form[1] != place ||
				len(words) < given || len(words) > len(form)-2 || !slices.Equal(form[2:2+given], words[:given]) {
				continue
			}
			values := strings.Join(words[given:], " ")
			if plain, err := url.PathUnescape(values); err == nil {
				values = plain
			}
			return strings.TrimSpace(strings.TrimSuffix(m.say(b.Label), "…") + " " + values)
		}
	}
	return "收到命令“" + strings.Join(words, " ") + "”"
}
