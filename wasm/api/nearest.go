package api

import (
	"math"
	"strings"
)

// Nearest is the name with the least edit distance from what somebody typed; near says
// that it is close enough to have been meant. A lab's family
// may be left out. public/program.js finds the lab that a link means in the same way.
func Nearest(typed string, names []string) (nearest string, near bool) {
	least := math.MaxInt
	for _, name := range names {
		whole := name
		if _, short, found := strings.Cut(name, "/"); found && !strings.Contains(typed, "/") {
			whole = short
		}
		if d := distance(typed, whole); d < least {
			nearest, least = name, d
		}
	}
	return nearest, least <= len(typed)/3
}

// distance is how many letters must be changed, added or left out to make b of a.
func distance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			d := diagonal
			if a[i] != b[j] {
				d = 1 + min(diagonal, row[j], row[j+1])
			}
			diagonal, row[j+1] = row[j+1], d
		}
	}
	return row[len(b)]
}
