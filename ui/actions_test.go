package ui

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

func TestActionsInChinese(t *testing.T) {
	b := newBrowser(t)
	b.m.Lang = Chinese
	b.m.lab().Deeds = []api.Button{
		{On: "node", Form: "send {a} leave", Role: "server", Label: api.Text{Zh: "注销"}},
		{On: "node", Form: "send {a} leave", Role: "shop", Label: api.Text{Zh: "关门"}},
		{On: "node", Form: "send {a} declare-queue {queue}", Fields: []api.Field{{Name: "queue"}}, Label: api.Text{Zh: "声明队列…"}},
		{On: "node", Form: "send p/0 purge", Role: "broker", Label: api.Text{Zh: "清空队列"}},
	}
	for do, want := range map[string]string{
		"crash node/36-39":             "node/36-39 崩溃",
		"cut member/3":                 "切断 member/3 与其他节点之间的链路",
		"cut udp member/3 member/4":    "切断 member/3 与 member/4 之间的 UDP",
		"heal broker/0 to producer":    "修复 broker/0 到 producer 方向的链路",
		"heal":                         "修复所有链路",
		"slow a/0 to a/1 500ms":        "a/0 到 a/1 方向的延迟增加 500ms",
		"slow disk broker/1 50x":       "broker/1 的磁盘耗时变为 50 倍",
		"lose a/0 a/1 10%":             "a/0 与 a/1 之间的包丢失 10%",
		"send shop/1 leave":            "shop/1：关门",
		"send p/0 declare-queue a%20b": "p/0：声明队列 a b",
		"send p/0 purge":               "p/0：清空队列",
		"send shop/1 leave later":      "shop/1：收到命令“leave later”",
		"send n program AAAA":          "n：换用新代码",
	} {
		b.status(api.Status{Now: 2_000_000, Script: []api.Action{{At: 1_000_000, Do: do}}})
		if !strings.Contains(b.html(), "<span>"+want+"</span>") {
			t.Errorf("%q is listed as %q, expected %q", do, b.m.doing(api.Action{Do: do}), want)
		}
	}
}

// TestEveryVerbHasChinese reads them from the table that is made of sim.Actions.
func TestEveryVerbHasChinese(t *testing.T) {
	doc, err := os.ReadFile("../docs/scripts.md")
	if err != nil {
		t.Fatal(err)
	}
	forms := regexp.MustCompile("(?m)^\\| `(([a-z ]+) [A-Z][^`]*)` \\|").FindAllStringSubmatch(string(doc), -1)
	if len(forms) <= len(chineseActions) {
		t.Fatalf("docs/scripts.md lists %d actions, expected more than %d", len(forms), len(chineseActions))
	}
	m := New(Chinese, Auto)
	for _, form := range forms {
		if said := m.doing(api.Action{Do: form[1]}); regexp.MustCompile("[a-z]{3}").MatchString(said) {
			t.Errorf("%q reads %q in Chinese: give it a row in chineseActions", form[1], said)
		}
	}
}

func TestActionsAreReadOutInThePagesLanguage(t *testing.T) {
	b := newBrowser(t)
	b.send(SetLang{Chinese}, Picked{"node", 3}, Act{"crash {a}"})
	if want := "gossiper/3 崩溃，时间 1.500 s。"; b.m.Narration != want {
		t.Errorf("a screen reader says %q, expected %q", b.m.Narration, want)
	}
}
