package ui

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

const asking = `# A lesson

??? How many?
    - [ ] About 10
    - [x] About **180**,
      not more
    - [ ] **Big**

    It is 180.

??? A guess?
    The answer.

??? And now?
    - [X] Yes
    - [ ] No

    Yes.
`

// atLesson is a page that shows it.
func atLesson(t *testing.T, marks Marks, answers Answers) *browser {
	b := newBrowser(t)
	b.m.Marks, b.m.Answers = marks, answers
	b.send(ShowPanel{Lesson}, LessonCame{"en/gossip-rumor", asking, true})
	return b
}

// answer presses the choice with these words.
func (b *browser) answer(words string) {
	b.t.Helper()
	b.press("click", Event{}, func(n *Node) bool { return n.Tag == "button" && strings.HasPrefix(plainText(n), words) })
}

func (b *browser) wants(shown string, there bool) {
	b.t.Helper()
	if strings.Contains(b.html(), shown) != there {
		b.t.Errorf("after %q, that the page shows %q should be %v", b.m.Answers, shown, there)
	}
}

// In practice one may choose again; the explanation opens with the first choice.
func TestChoices(t *testing.T) {
	b := atLesson(t, Practice, "")
	b.wants("It is 180.", false)
	b.wants("0 of 2 answered", true)
	b.answer("Big") // the name of a preset, which is no link here
	b.wants("Not right", true)
	b.wants("It is 180.", true)
	b.wants("1 of 2 answered, 0 right", true)
	b.answer("About 180")
	b.wants("Not right", false)
	b.wants("1 of 2 answered, 1 right", true)
	want := []Effect{TellAnswer{1, 2, 3, false, "How many?", "Big", false}, TellAnswer{1, 2, 2, true, "How many?", "About 180, not more", false}}
	if got := b.other[len(b.other)-2:]; !slices.Equal(got, want) {
		t.Errorf("the page around is told %v, expected %v", got, want)
	}
	b.answer("Yes") // marked with a capital
	b.wants("2 of 2 answered, 2 right", true)
	b.send(fakeOpened(api.Run{Lab: "gossip/spread", Seed: 1}))
	if b.m.Answers != "" {
		t.Errorf("another lab's lesson has the answers %q", b.m.Answers)
	}
}

// A lesson that goes step by step asks for a guess, of which the page knows no answer. What
// comes next is another text, with answers of its own.
func TestGuess(t *testing.T) {
	b := newBrowser(t)
	b.m.Given = true
	b.send(ShowPanel{Lesson})
	if !slices.Contains(b.other, Effect(FetchLesson{"en"})) {
		t.Errorf("effects %v, expected the lesson to be fetched, whichever lab is open", b.other)
	}
	b.send(LessonCame{"en", "??? Who?\n    - [ ] One\n    - [ ] Two\n", true})
	b.answer("Two")
	b.wants("Right", false)
	b.wants("Not right", false)
	if got, want := b.other[len(b.other)-1], Effect(TellAnswer{1, 1, 2, false, "Who?", "Two", true}); got != want || b.m.Narration != "Two" {
		t.Errorf("the page around is told %v, and the visitor %q; expected %v and no verdict", got, b.m.Narration, want)
	}
	b.send(fakeOpened(api.Run{Lab: "gossip/spread", Seed: 1}))
	if b.m.Answers != "2" || b.m.Lesson == "" {
		t.Errorf("in another lab the lesson is %q, with the answers %q", b.m.Lesson, b.m.Answers)
	}
	b.wants("The next lab", false)
	b.send(LessonCame{"en", "??? And now?\n    - [ ] Yes\n    - [ ] No\n", true})
	b.wants(`aria-pressed="true"`, false)
}

// Graded, the first choice counts, and what was answered in an earlier visit still does.
func TestGraded(t *testing.T) {
	b := atLesson(t, Graded, "02")
	b.wants("Your first answer", true)
	b.wants("1 of 2 answered, 0 right", true)
	b.wants("Not right", true)
	b.wants("✓ Right", true) // on the choice that would have been
	b.answer("Yes")
	b.answer("About 180")
	b.answer("About 10")
	b.wants("2 of 2 answered, 1 right", true)
	if b.m.Answers != "22" {
		t.Errorf("the answers are %q, expected 22: the first ones", b.m.Answers)
	}
}

// A lesson without choices is done by watching.
func TestNothingToChoose(t *testing.T) {
	b := atLesson(t, Graded, "")
	b.m.Lesson = "??? A guess?\n    The answer.\n"
	b.wants("played to its end", true)
	b.wants("Your first answer", false)
}

// A course gives one lab: no way leads to another.
func TestMarksKeepTheLab(t *testing.T) {
	b := atLesson(t, Practice, "")
	b.wants("The next lab", false)
	b.send(AddressChanged{"gossip/spread"})
	if got := b.history[len(b.history)-1]; b.m.Opened.Lab != "gossip/rumor" || got != b.m.Address {
		t.Errorf("open is %s at the address %q, expected the course's lab and its own", b.m.Opened.Lab, got)
	}
	b.send(AddressChanged{"gossip/rumor?n=7&seed=1"})
	if b.m.value("n") != "7" {
		t.Error("another run of the same lab is not opened")
	}
}

func TestReadAnswers(t *testing.T) {
	for text, want := range map[string]Answers{"": "", "201": "201", "2,1": "", "²": ""} {
		if got := readAnswers(text); got != want {
			t.Errorf("%q is read as %q, expected %q", text, got, want)
		}
	}
}

// TestQuestionsAlike: whoever changes the language keeps the answers. So in both, the
// questions with choices come in one order, and the right choice has the same place.
func TestQuestionsAlike(t *testing.T) {
	files, err := filepath.Glob("../public/lessons/en/*.md")
	if err != nil || len(files) == 0 {
		t.Fatalf("found the lessons %v: %v", files, err)
	}
	for _, file := range files {
		english := choices(t, file)
		if chinese := choices(t, strings.Replace(file, "/en/", "/zh/", 1)); english != chinese {
			t.Errorf("%s has the questions %s, its translation %s", file, english, chinese)
		}
	}
}

// choices are a lesson's: "-x- x-" is a question with three, and one with two.
func choices(t *testing.T, file string) string {
	t.Helper()
	lesson, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, n := range markdown(string(lesson)) {
		if n.Tag != "fieldset" {
			continue
		}
		signs := ""
		for _, choice := range n.Children[1].Children {
			signs += map[bool]string{true: "x", false: "-"}[choice.Key == "right"]
		}
		if strings.Count(signs, "x") != 1 || len(signs) > 9 {
			t.Errorf("%s, %q: expected one right choice among nine at most, got %s", file, plainText(n.Children[0]), signs)
		}
		all = append(all, signs)
	}
	return strings.Join(all, " ")
}

// The page says what the mark counts: rightChoices in public/standing.js takes the first.
func TestOneChoiceIsRight(t *testing.T) {
	choices := markdown("??? Who?\n    - [x] One\n    - [x] All\n")[0].Children[1].Children
	if choices[0].Key != "right" || choices[1].Key != "" {
		t.Errorf("the choices are %q and %q, expected only the first to be right", choices[0].Key, choices[1].Key)
	}
}

// public/standing.js counts the questions alike, or the marks go to the wrong ones.
func TestLinksAreNoChoices(t *testing.T) {
	for _, link := range []string{"[Kafka](#queue/kafka)", "[*Demers*](https://example.org/)"} {
		if got := markdown("??? What next?\n    - " + link)[0]; got.Tag != "details" {
			t.Errorf("%s gives %s, expected an answer that opens with a click", link, got.HTML())
		}
	}
}

func TestAChoiceWithoutABoxKeepsItsWords(t *testing.T) {
	if got := plainText(markdown("??? Who?\n    - [x] One\n    - Two")[0]); got != "Who?OneTwo" {
		t.Errorf("the question reads %q, expected both choices", got)
	}
}
