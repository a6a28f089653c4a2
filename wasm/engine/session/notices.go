package session

import (
	"errors"
	"fmt"
	"strings"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What a visitor is told when something was not understood or cannot be done,
// always in both languages and always with what was done instead.

// explain puts an error into a clause. Those that a visitor can bring about
// have words in both languages; of the others the Chinese quotes the English.
func explain(err error) api.Text {
	var t api.Text
	if errors.As(err, &t) {
		return t
	}
	return text(lab.Explain(err))
}

func (s *Session) problem(err error) {
	s.send(api.Problem{Frame: "problem", Text: explain(err).Sentence()})
}

// warnOf tells what a visitor has to know of an action that was just carried out.
func (s *Session) warnOf(do string) {
	warn := func(t api.Text) {
		s.report() // first: the page takes a Problem before the Status for a refusal
		s.send(api.Problem{Frame: "problem", Text: t})
	}
	var doubt lab.Text
	if a, err := s.play.World.Net.ParseAction(s.play.Now(), do); err == nil && errors.As(a.Doubt(), &doubt) {
		warn(text(doubt))
	}
	if !fitsLink(s.play) {
		warn(longLink)
	}
}

var longLink = api.Text{
	En: "The script no longer fits into a link. The address keeps the last run that did: remove some actions before you reload or share this page.",
	Zh: "链接已放不下这个脚本，地址栏保留的是最后一次放得下的运行：刷新或分享本页之前，请先去掉一些操作。",
}

// fitsLink reports whether a run's link can be opened, also with an instant behind it.
func fitsLink(p *lab.Play) bool {
	_, err := api.ParseLink(api.Link{Run: Run(p), At: int64(p.End() - 1), Wait: true}.String())
	return err == nil
}

// within is a sentence with a clause in it.
func within(en, zh string, clause api.Text) api.Text {
	return api.Text{En: fmt.Sprintf(en, clause.En), Zh: fmt.Sprintf(zh, clause.Zh)}
}

func unreadable(err error) api.Text {
	return within("This link could not be read in full: %s The nearest lab was opened.", "这个链接没有完全读懂，已打开最接近的实验：%s", explain(err).Sentence())
}

func unbuildable(err error) api.Text {
	return within("This run cannot be built (%s). This is the lab with its own values.", "无法按这些参数运行（%s），已改用实验的默认值。", explain(err))
}

// leftOut says which part of a run was ignored, and why.
func leftOut(f lab.Fault) api.Text {
	if strings.Contains(f.Part, " send n program ") { // a student's code follows, packed: nobody can read that
		return api.Text{En: "The program was left out: " + f.Why.En + ".", Zh: "这段程序已忽略：" + f.Why.Zh + "。"}
	}
	part := api.Shorten(f.Part)
	return api.Text{
		En: fmt.Sprintf("“%s” was left out: %s.", part, f.Why.En),
		Zh: fmt.Sprintf("“%s”已忽略：%s。", part, f.Why.Zh),
	}
}

// maxLeftOut is how many parts of a run are named that were left out: a link can
// have a thousand.
const maxLeftOut = 5

func leftOutOf(faults []lab.Fault) []api.Text {
	var notices []api.Text
	for i, f := range faults {
		if more := len(faults) - i; i == maxLeftOut {
			return append(notices, text(lab.Say("%d more were left out.", "另外还有 %d 处已忽略。", more)))
		}
		notices = append(notices, leftOut(f))
	}
	return notices
}

// tooLate says what of a run lies behind its end: actions, and the instant to
// wait at.
func tooLate(p *lab.Play, at sim.Time) []api.Text {
	var notices []api.Text
	end := p.End()
	if late := p.ScriptAfter(end); len(late) > 0 {
		first := api.Shorten(fmt.Sprintf("%v %s", late[0].At, late[0].Do))
		notices = append(notices, text(lab.Say("The run ends at %v at the latest. What comes after that does not happen: %d in the script, the first is “%s”.",
			"运行最迟在 %v 结束，之后的操作不会发生：脚本里有 %d 个，第一个是“%s”。", end, len(late), first)))
	}
	if at > end {
		notices = append(notices, text(lab.Say("The link leads to %v, and the run ends at %v at the latest: this is its end.",
			"链接指向 %v，但运行最迟在 %v 结束，现在显示的是结尾。", at, end)))
	}
	return notices
}

func olderVersion(l *lab.Lab, r api.Run) []api.Text {
	if runs.Of(l, r).Repeats() {
		return nil
	}
	return []api.Text{{
		En: fmt.Sprintf("This link was made with version %d of the lab; this is version %d, so the run may differ.", r.Version, l.Version),
		Zh: fmt.Sprintf("这个链接由实验的第 %d 版生成，现在是第 %d 版，运行结果可能不同。", r.Version, l.Version),
	}}
}
