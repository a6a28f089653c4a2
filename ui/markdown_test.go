package ui

import (
	"encoding/json"
	"os"
	"slices"
	"testing"
)

// public/choices.js has the same cases: where the two differ, marks go to the wrong choices.
func TestChoicesAreReadAlike(t *testing.T) {
	file, err := os.ReadFile("testdata/choices.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Below   string // the question
		Choices []string
		Right   int // from 1, 0 for none
	}
	if err := json.Unmarshal(file, &cases); err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		var choices []string
		right := 0
		if question := markdown("??? Who?\n" + c.Below)[0]; question.Tag == "fieldset" {
			for i, choice := range question.Children[1].Children {
				choices = append(choices, plainText(choice))
				if choice.Key == "right" {
					right = i + 1
				}
			}
		}
		if !slices.Equal(choices, c.Choices) || right != c.Right {
			t.Errorf("%q gave %q and %d, expected %q and %d", c.Below, choices, right, c.Choices, c.Right)
		}
	}
}

func TestNumbersGoOn(t *testing.T) {
	got := el("div", markdown("1. Play\n\n2. Crash\n3. Look")).HTML()
	if want := `<div><ol><li>Play</li></ol><ol start="2"><li>Crash</li><li>Look</li></ol></div>`; got != want {
		t.Errorf("it gave\n%s, expected\n%s", got, want)
	}
}
