package scorm

import (
	"bytes"
	"fmt"
	"html"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
)

const usage = `Usage: ./build.sh scorm LAB [name=value ...] FILE.zip [flags]

Puts a lab with its lesson into a package for a learning platform, which then keeps
the marks. LAB may also be a link to a run, or a code for another page, as the page's Share
panel gives them; put them in quotes.

  -marks practice   nothing counts, and one may answer again (default graded: the first
                    answer to each question counts)
  -pass N           the percentage of right answers to pass with; without it there is a
                    score, and nobody fails
  -lang zh          in Chinese (default en); the page can be switched
  -standard NAME    2004 for SCORM 2004, or cmi5 (default 1.2, which all platforms take)
  -seed N           the run's luck; -script FILE and -link URL are those of ./build.sh run
`

// request is what a command line asks for.
type request struct {
	cmdline.Request
	site, file  string
	marks, lang string
	standard    string
	pass        string // a percentage, "" for none
}

// Main is the command `./build.sh scorm`; it returns the exit status.
func Main(args []string, out, problems io.Writer) int {
	r := request{marks: "graded", lang: "en", standard: "1.2"}
	if err := r.run(args, out, problems); err != nil {
		fmt.Fprintln(problems, "scorm:", err)
		return 2
	}
	return 0
}

func (r *request) run(args []string, out, problems io.Writer) error {
	var rest []string
	for _, arg := range args {
		if strings.HasSuffix(strings.ToLower(arg), ".zip") {
			r.file = arg
		} else {
			rest = append(rest, labOf(arg))
		}
	}
	err := r.Parse(rest, r.flags()...)
	if r.file == "" && !r.Help && !r.List { // first: a name without .zip would be called a wrong parameter
		return fmt.Errorf("no file named: expected one that ends in .zip, for example %s scorm gossip/rumor rumor.zip", cmdline.Program)
	}
	if err != nil {
		return err
	}
	switch {
	case r.Help:
		cmdline.PrintUsage(out, usage)
		return nil
	case r.List:
		for _, l := range labs.All {
			fmt.Fprintln(out, l.ID, " ", l.Title.En)
		}
		return nil
	}
	which, err := r.Find(labs.All)
	if err != nil {
		return err
	}
	p, err := r.Open(which)
	if err != nil { // all that the lab does not understand
		return err
	}
	r.WarnOfLink(problems, "scorm", which)
	cmdline.WarnOfScript(problems, "scorm", p)
	if slices.ContainsFunc(rest, namesLesson.MatchString) {
		fmt.Fprintln(problems, "scorm: the link's lesson= is left out: a package has the lab's own lesson, and its questions give the mark")
	}
	zip, err := r.pack(which)
	if err != nil {
		return err
	}
	if err := os.WriteFile(r.file, zip, 0o666); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s: %s, %.1f MB, for %s\n", r.file, which.Title.En, float64(len(zip))/1e6, standards[r.standard].name)
	return nil
}

func (r *request) flags() []cmdline.Flag {
	word := func(name string, to *string, words ...string) cmdline.Flag {
		return cmdline.Flag{Name: name, Value: func(value string) error {
			*to = api.Value(value)
			if !slices.Contains(words, *to) {
				return fmt.Errorf("-%s %s: expected %s", name, value, strings.Join(words, " or "))
			}
			return nil
		}}
	}
	return []cmdline.Flag{
		word("marks", &r.marks, "graded", "practice"),
		word("lang", &r.lang, "en", "zh"),
		word("standard", &r.standard, "1.2", "2004", "cmi5"),
		{Name: "site", Value: func(dir string) error { r.site = dir; return nil }},
		{Name: "pass", Value: func(value string) error {
			n, err := strconv.Atoi(strings.TrimSuffix(api.Value(value), "%"))
			if err != nil || n < 0 || n > 100 {
				return fmt.Errorf("-pass %s: expected a percentage from 0 to 100", value)
			}
			r.pass = strconv.Itoa(n)
			return nil
		}},
	}
}

// linked is the address of a run in the codes of the page's Share panel. It may hold an apostrophe.
var linked = regexp.MustCompile(`(?:src|href)\s*=\s*(?:"([^"#]*#[^"]+)|'([^'#]*#[^']+))`)

// namesLesson finds an address that shows another lesson than the lab's own.
var namesLesson = regexp.MustCompile(`[?&;]lesson=[^&#]`)

// labOf turns a lesson's name into that of its lab, and a code for another page into the
// link in it; other words stay as they are.
func labOf(word string) string {
	if found := linked.FindStringSubmatch(word); found != nil {
		return html.UnescapeString(found[1] + found[2])
	}
	for _, l := range labs.All {
		if lessonOf(l) == strings.TrimSuffix(word, ".md") {
			return l.ID
		}
	}
	return word
}

func lessonOf(l *lab.Lab) string { return strings.ReplaceAll(l.ID, "/", "-") }

// link is the run as the page opens it. The default run is the lab's name alone, because
// the page has a recorded beginning for that.
func (r *request) link(which *lab.Lab) string {
	run := r.Run
	run.Params = slices.Clone(run.Params)
	for _, s := range r.Settings { // what stands beside a link wins
		run.Params = slices.DeleteFunc(run.Params, func(p api.Setting) bool { return p.Name == s.Name })
		run.Params = append(run.Params, s)
	}
	if run.Version == 0 {
		run.Version = which.Version
	}
	oldDefaults := slices.ContainsFunc(which.Older, func(old lab.OldDefault) bool { return run.Version <= old.Version })
	if len(run.Params) == 0 && !oldDefaults && run.Seed == 1 && !run.Scripted && len(run.Script) == 0 && !r.Wait {
		return which.ID
	}
	return api.Link{Run: run, At: int64(r.Until), Wait: r.Wait}.String()
}

// pack is the whole package.
func (r *request) pack(which *lab.Lab) ([]byte, error) {
	files, err := r.collect(which)
	if err != nil {
		return nil, err
	}
	var zip bytes.Buffer
	if err := write(&zip, files); err != nil {
		return nil, err
	}
	return zip.Bytes(), nil
}
