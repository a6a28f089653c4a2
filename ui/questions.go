package ui

import (
	"slices"

	"grapevine/wasm/api"
)

// Marks is how the answers to a lesson's questions count. It comes with the page's
// address (?marks=graded), from a course that keeps marks.
type Marks string

// The kinds of marks; "" is a page by itself, which says nothing of them.
const (
	Practice Marks = "practice"
	Graded   Marks = "graded"
)

// Answers are what was chosen in the questions of a lesson: a digit for each, 0 for
// none yet. In "20" the second choice of the first question was taken.
type Answers string

func (a Answers) to(question int) int {
	if question > len(a) {
		return 0
	}
	return int(a[question-1] - '0')
}

func (a Answers) with(question, choice int) Answers {
	digits := []byte(a)
	for len(digits) < question {
		digits = append(digits, '0')
	}
	digits[question-1] = byte('0' + choice)
	return Answers(digits)
}

// readAnswers takes what stands in an address.
func readAnswers(text string) Answers {
	for i := range len(text) {
		if text[i] < '0' || text[i] > '9' {
			return ""
		}
	}
	return Answers(text)
}

// choose takes an answer in. Where it is graded, the first one counts.
func choose(m Model, c Choose) (Model, []Effect) {
	if m.Marks == Graded && m.Answers.to(c.Question) > 0 {
		return m, nil
	}
	m.Answers = m.Answers.with(c.Question, c.Choice)
	m.Narration = c.Words
	if !c.Guess {
		m.Narration += m.say(wColon) + m.say(verdict(c.Right))
	}
	return m, []Effect{TellAnswer(c)}
}

// ask lets the reader answer the questions with choices in an article, and says above
// them how far one is, if that matters to somebody.
func (m *Model) ask(article *Node) {
	var questions []*Node
	for _, n := range article.Children {
		if n.Tag == "fieldset" {
			questions = append(questions, n)
		}
	}
	answered, right := 0, 0
	for i, question := range questions {
		chosen := m.Answers.to(i + 1)
		if chosen > 0 {
			answered++
		}
		if m.askOne(question, i+1, len(questions), chosen) {
			right++
		}
	}
	if m.Marks == "" {
		return
	}
	name, rule := wPractice, wPracticeIs
	if m.Marks == Graded {
		name, rule = wGraded, wGradedIs
	}
	stand := m.say(wAnswered, answered, len(questions), right)
	if len(questions) == 0 {
		stand, rule = m.say(wPlayToEnd), api.Text{}
	}
	head := el("div", el("p.standing", el("strong", m.say(name)), stand), optional("p.quiet", m.say(rule)))
	article.Children = append(head.Children, article.Children...)
}

// askOne makes the choices of a question into buttons. The chosen one says whether it is
// right, and so does the right one where nobody can go on looking for it. What explains
// the answer is there as soon as there is one.
func (m *Model) askOne(question *Node, number, of, chosen int) (isRight bool) {
	choices, why := question.Children[1], question.Children[2]
	guess := !slices.ContainsFunc(choices.Children, func(n *Node) bool { return n.Key == "right" })
	for i, choice := range choices.Children {
		c := Choose{number, of, i + 1, choice.Key == "right", plainText(question.Children[0]), plainText(choice), guess}
		choice.Key = ""
		b := button("", c, truth("aria-pressed", c.Choice == chosen),
			when(m.Marks == Graded && chosen > 0, Attr{"aria-disabled", "true"}), el("span", choice.Children))
		if c.Choice == chosen {
			isRight = c.Right
		}
		if !guess && (c.Choice == chosen || m.Marks == Graded && chosen > 0 && c.Right) {
			b.add(el("strong", m.say(verdict(c.Right))))
		}
		choice.Children = []*Node{b}
	}
	if chosen == 0 {
		why.Children = nil
	}
	return isRight
}

func verdict(right bool) api.Text {
	if right {
		return wRight
	}
	return wWrong
}
