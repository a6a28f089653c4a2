package lab

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// How texts name messages, "#12", and nodes.

// Numbers names some messages in a sentence, each once: "#3 #4"; of many in a row
// "#3 … #9", and of many others only the first, "#3 #7 #8 …": with the last they would read as a range.
func Numbers(numbers []int) string {
	const most = 4
	numbers = slices.Clone(numbers)
	slices.Sort(numbers)
	numbers = slices.Compact(numbers)
	if len(numbers) > most {
		first, last := numbers[0], numbers[len(numbers)-1]
		if last-first == len(numbers)-1 {
			return fmt.Sprintf("#%d … #%d", first, last)
		}
		return Numbers(numbers[:most-1]) + " …"
	}
	var names []string
	for _, number := range numbers {
		names = append(names, fmt.Sprintf("#%d", number))
	}
	return strings.Join(names, " ")
}

// Some names the first of some nodes, or of what else has a name.
func Some(names []string) string {
	const most = 3
	if len(names) > most {
		names = append(names[:most:most], "…")
	}
	return strings.Join(names, ", ")
}

// firstNamed is the number of the first message that a text names; -1 if it names none.
func firstNamed(text string) int {
	for _, rest := range strings.Split(text, "#")[1:] {
		if number, err := strconv.Atoi(strings.TrimSuffix(rest, strings.TrimLeft(rest, "0123456789"))); err == nil {
			return number
		}
	}
	return -1
}

// Names reports whether a text speaks of a message by its number.
func Names(text string, number int) bool {
	name := "#" + strconv.Itoa(number)
	for {
		_, rest, found := strings.Cut(text, name)
		if !found {
			return false
		}
		if rest == "" || rest[0] < '0' || rest[0] > '9' {
			return true
		}
		text = rest
	}
}
