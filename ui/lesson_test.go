package ui

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// What a lesson tells to do is a link that does it, in either language.
func TestLessonsAct(t *testing.T) {
	lab := &api.Lab{ID: "gossip/rumor", Version: 2,
		Params: []api.Param{{Name: "loss", Label: api.Text{En: "Loss", Zh: "丢包率"}}, {Name: "ask", Label: api.Text{En: "Asking", Zh: "人人都问"}}},
		Presets: []api.Preset{
			{Label: api.Text{En: "Loss of half, and more", Zh: "丢一半"}, Run: api.Run{Lab: "gossip/rumor", Seed: 3}},
			{Label: api.Text{En: "Everybody asks", Zh: "人人都问"}, Run: api.Run{Lab: "gossip/rumor", Version: 2, Seed: 1, Params: []api.Setting{{Name: "mode", Value: "pull"}}}},
		}}
	for _, c := range []struct {
		lang       Lang
		text, want string
	}{
		{English, "Choose **Everybody asks**.", `Choose <a class="try" href="#gossip/rumor?mode=pull&amp;seed=1&amp;v=2"><strong>Everybody asks</strong></a>.`},
		{Chinese, "选**人人都问**。", `选<a class="try" href="#gossip/rumor?mode=pull&amp;seed=1&amp;v=2"><strong>人人都问</strong></a>。`},
		{English, "**Loss** is a field.", `<button class="number" type="button"><strong>Loss</strong></button> is a field.`},
		{English, "**Ask** is none.", `<strong>Ask</strong> is none.`},
		{English, "- Set *k* to [5](?k=5&t=2s#measures)", `<li>Set <em>k</em> to <a class="try" href="#gossip/rumor?k=5&amp;seed=1&amp;v=2&amp;t=2s">5</a></li>`},
		{English, "[Play it](#queue/ptp?commit=before&do=5s+crash+consumer/0#measures)", `<a class="try" href="#queue/ptp?commit=before&amp;do=5s+crash+consumer/0">Play it</a>`},
		{English, "**[Play it](#queue/ptp)**", `<strong><a class="try" href="#queue/ptp">Play it</a></strong>`},
		{English, "**[Everybody](#queue/ptp) asks**", `<strong><a class="try" href="#queue/ptp">Everybody</a> asks</strong>`},
		{English, "See [below](#the-theory).", `See <span>below</span>.`},
		{English, "[a](https://b) [c](//d) [e]()", `[a](https://b) [c](//d) [e]()`},
		{English, "[a](javascript:b) [] [c](?d", `[a](javascript:b) [] [c](?d`},
	} {
		article := el("article", markdown(c.text))
		steps(article, lab, c.lang)
		if html := article.HTML(); !strings.Contains(html, c.want) {
			t.Errorf("%q gave\n%s, expected\n%s", c.text, html, c.want)
		}
	}

	b := newBrowser(t)
	b.send(ShowPanel{Lesson}, Tried{Panel: Measures})
	if b.m.Panel != Measures {
		t.Errorf("the step shows %q, expected its panel", b.m.Panel)
	}
}

func TestLinkToNoPanelLeavesTheLessonOpen(t *testing.T) {
	b := newBrowser(t)
	b.send(ShowPanel{Lesson})
	b.send(LessonCame{b.m.LessonFor, "[Try it](?k=1#measure)", true})
	b.press("click", Event{}, func(n *Node) bool { return n.Tag == "a" && plainText(n) == "Try it" })
	if b.m.Panel != Lesson {
		t.Errorf("the panel is %q, expected the lesson", b.m.Panel)
	}
}

// A field that the lesson names comes out from behind "Show all", and where there is no
// room for both it takes the lesson's place.
func TestLessonShowsItsFields(t *testing.T) {
	for narrow, panel := range map[bool]Panel{false: Lesson, true: Labs} {
		b := newBrowser(t)
		b.send(Resized{narrow}, FoldLeft{}, ShowPanel{Lesson})
		b.send(LessonCame{b.m.LessonFor, "Turn **churn** on.", true})
		b.send(fieldNamed(b.m.lab(), English, "churn"))
		if last := b.other[len(b.other)-1]; last != (Focus{"param-churn"}) || !strings.Contains(b.html(), `id="param-churn"`) || b.m.LeftFolded || b.m.Panel != panel {
			t.Errorf("narrow: %v. The last effect is %v and the panel %q, expected the field in sight, with the focus, and %q", narrow, last, b.m.Panel, panel)
		}
	}
}

// Who has never been here is told what this is, and where to begin.
func TestWelcome(t *testing.T) {
	b := newBrowser(t)
	b.m.Welcome = true
	b.status(api.Status{Now: 1_000_000, Playing: true})
	for _, want := range []string{"Watch real protocols", `href="#rpc/call"`, `href="#queue/kafka-replicas?`, `href="#gossip/rumor"`} {
		if !strings.Contains(b.html(), want) {
			t.Errorf("the first page does not have %s", want)
		}
	}
	b.send(Tried{Panel: Lesson}, api.Opened{Lab: "gossip/faults", Run: api.Run{Lab: "gossip/faults"}})
	if strings.Contains(b.html(), "Watch real protocols") || b.m.Panel != Lesson {
		t.Errorf("another lab is open with the panel %q, expected its lesson and its own words", b.m.Panel)
	}
}

// TestLessonsKeepNoMarks: what a lesson's writer meant as a mark is none that readers see.
func TestLessonsKeepNoMarks(t *testing.T) {
	files, err := filepath.Glob("../public/lessons/*/*.md")
	if err != nil || len(files) == 0 {
		t.Fatalf("found the lessons %v: %v", files, err)
	}
	for _, file := range files {
		lesson, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var look func(nodes []*Node)
		look = func(nodes []*Node) {
			for _, n := range nodes {
				if n.Tag != "code" {
					if strings.ContainsAny(n.Text, "*\\`") {
						t.Errorf("%s shows %q", file, n.Text)
					}
					look(n.Children)
				}
			}
		}
		look(markdown(string(lesson)))
	}
}

// TestLongLesson: a lesson as long as docs/lessons.md allows is shown to its end.
func TestLongLesson(t *testing.T) {
	const end = "The end."
	nodes := markdown(strings.Repeat("One more line of it.\n\n", 4500) + end) // 99 KB
	if got := plainText(nodes[len(nodes)-1]); got != end {
		t.Errorf("the last paragraph is %q, expected %q", got, end)
	}
}

// A lesson that the address names stays while labs change: its steps are of the open one.
func TestStepsFollowTheLab(t *testing.T) {
	b := newBrowser(t)
	b.m.Given = true
	b.send(ShowPanel{Lesson}, LessonCame{"en", "[More](?n=9)", true})
	before := viewLesson(&b.m)[0]
	b.send(AddressChanged{"gossip/spread"})
	if after := viewLesson(&b.m)[0]; after.Same == before.Same {
		t.Errorf("the document keeps %s in the place of %s", before.HTML(), after.HTML())
	}
}
