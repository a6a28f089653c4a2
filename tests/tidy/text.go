package tidy

import (
	"fmt"
	"go/format"
	"path"
	"regexp"
	"slices"
	"strings"
)

// machineNames match what is true on one machine only. (They are put together
// from parts so that this file passes its own test.)
var machineNames = []struct {
	pattern *regexp.Regexp
	advice  string
}{
	{regexp.MustCompile(`(^|[\s"'=(` + "`" + `])/(work|tmp|root|home|Users)/[\w.-]+`),
		"a path of one machine; make it relative to the project, or ask for a temporary folder"},
	{regexp.MustCompile(`registry\.` + `npm|proxy\.` + `golang|deb\.` + `debian|"resolved": ` + `"http`),
		"a registry's host; the project names packages and versions, each machine knows where it gets them " +
			"(for package-lock.json: npm install --omit-lockfile-registry-resolved)"},
}

func checkMachineNames(t *tree) []finding {
	return t.eachLine(func(name, line string) string {
		for _, m := range machineNames {
			if got := m.pattern.FindString(line); got != "" {
				return fmt.Sprintf("%q is %s", strings.TrimSpace(got), m.advice)
			}
		}
		return ""
	})
}

var (
	markdownLink = regexp.MustCompile(`\]\(([^)#:]+)(?:#[^)]*)?\)`)
	quotedPath   = regexp.MustCompile("`((?:docs|npm|protocols|public|tests|tools|ui|wasm)/[a-z\\d_./-]+\\.[a-z]+)`")
	sourceFile   = regexp.MustCompile(`[ (]((?:\w+/)*[a-z]\w*\.go)\b`)
)

// checkLinks wants every file to be there that a document leads to, shows or names by its
// path, and every Go file that a comment speaks of, by its path or beside it.
func checkLinks(t *tree) []finding {
	isThere := func(file string) bool {
		_, found := t.text[file]
		return found || slices.Contains(t.other, file)
	}
	return t.eachLine(func(name, line string) string {
		var files []string
		switch path.Ext(name) {
		case ".md":
			for _, link := range markdownLink.FindAllStringSubmatch(line, -1) {
				if !strings.HasPrefix(link[1], "?") { // a lesson's step: a run of its lab
					files = append(files, path.Join(path.Dir(name), link[1]))
				}
			}
			for _, file := range quotedPath.FindAllStringSubmatch(line, -1) {
				files = append(files, file[1])
			}
		case ".go":
			_, comment, _ := strings.Cut(line, "//")
			for _, file := range sourceFile.FindAllStringSubmatch(comment, -1) {
				files = append(files, file[1])
			}
		}
		for _, file := range files {
			if !isThere(file) && !isThere(path.Join(path.Dir(name), file)) {
				return fmt.Sprintf("%q is not there; say where it is now, or add the file", file)
			}
		}
		return ""
	})
}

// checkFormat wants gofmt's layout, no spaces at a line's end, and a newline at
// the end of each file.
func checkFormat(t *tree) []finding {
	found := t.eachLine(func(name, line string) string {
		if strings.TrimRight(line, " \t\r") != line {
			return "spaces at the end of the line; delete them"
		}
		return ""
	})
	for _, name := range t.paths {
		text := t.text[name]
		if text != "" && !strings.HasSuffix(text, "\n") {
			found = append(found, finding{path: name, text: "the last line does not end; add a newline"})
		}
		if path.Ext(name) != ".go" {
			continue
		}
		if formatted, err := format.Source([]byte(text)); err == nil && string(formatted) != text {
			found = append(found, finding{path: name, text: "not laid out as gofmt does; run gofmt -w " + name})
		}
	}
	return found
}

var (
	leftover = regexp.MustCompile(`\b(TO` + `DO|FIX` + `ME|XX` + `X)\b`)
	emoji    = regexp.MustCompile(`[\x{1F300}-\x{1FAFF}\x{FE0F}]`)
)

// checkLeftovers looks for notes to oneself and for emoji.
func checkLeftovers(t *tree) []finding {
	return t.eachLine(func(name, line string) string {
		if got := leftover.FindString(line); got != "" {
			return got + ": do it now, or open an issue and say in the comment what is left out and why"
		}
		if got := emoji.FindString(line); got != "" {
			return fmt.Sprintf("%q: no emoji; a word says it to every reader, on every system", got)
		}
		return ""
	})
}

// eachLine asks judge about every line of every file; it returns what is
// wrong with the line, "" when nothing is.
func (t *tree) eachLine(judge func(name, line string) string) []finding {
	var found []finding
	for _, name := range t.paths {
		number := 0
		for line := range strings.SplitSeq(t.text[name], "\n") {
			number++
			if text := judge(name, line); text != "" {
				found = append(found, finding{path: name, line: number, text: text})
			}
		}
	}
	return found
}
