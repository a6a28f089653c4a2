package cmdline

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Program is how people call these commands here, for texts that tell them what to type.
var Program = "./build.sh"

// PrintUsage prints a command's help, which is written for ./build.sh, with the name of Program.
func PrintUsage(out io.Writer, usage string) {
	fmt.Fprint(out, strings.ReplaceAll(usage, "./build.sh", Program))
}

// Request is what a command line asks for.
type Request struct {
	Run      api.Run
	Settings []api.Setting // given beside the lab or the link: they win
	// Wait says that the link names an instant to stop at, Until.
	Wait  bool
	Until sim.Time
	Help  bool
	List  bool
	// Notices are clauses about what of the line, its link or its script was read otherwise than
	// it may have been meant.
	Notices []api.Text

	flags map[string]Flag // by name
	lines []string        // FILE:LINE, of each action in a script's file

	given       map[string][]string // all values of each "-flag" and parameter
	emptyScript string              // what to call the script, if it has no actions
}

// Flag is one that a command has of its own: it takes a value, or none. It
// replaces a common flag of the same name.
type Flag struct {
	Name  string
	Value func(value string) error
	Alone func()
}

// Parse reads a command line. Flags and parameters may stand in any order.
func (r *Request) Parse(args []string, own ...Flag) error {
	r.Run.Seed = 1
	r.flags, r.given = map[string]Flag{}, map[string][]string{}
	for _, f := range append(r.common(), own...) {
		r.flags[f.Name] = f
	}
	args = joined(args)
	// A link gives the run that the others change, whatever comes first.
	if err := r.walk(args, true); err != nil {
		return err
	}
	code := slices.DeleteFunc(slices.Clone(r.Run.Script), func(a api.Action) bool { return !a.IsCode() })
	if err := r.walk(args, false); err != nil {
		return err
	}
	r.noteSlips()
	// What a student has handed in is judged under other faults, too.
	if len(code) > 0 && !slices.ContainsFunc(r.Run.Script, api.Action.IsCode) {
		r.Run.Script = append(code, r.Run.Script...)
		if r.lines != nil {
			r.lines = append(slices.Repeat([]string{"-link"}, len(code)), r.lines...)
		}
	}
	if r.Run.Lab == "" && !r.Help && !r.List {
		return fmt.Errorf("no lab named: expected for example gossip/rumor; -list shows them all")
	}
	return nil
}

func (r *Request) common() []Flag {
	return []Flag{
		{Name: linkFlag, Value: r.setLink},
		{Name: "seed", Value: r.SetSeed},
		{Name: "script", Value: r.setScript},
		{Name: "help", Alone: func() { r.Help = true }},
		{Name: "h", Alone: func() { r.Help = true }},
		{Name: "list", Alone: func() { r.List = true }},
	}
}

const linkFlag = "link"

// walk takes in links only, or everything but links.
func (r *Request) walk(args []string, links bool) error {
	for i := 0; i < len(args); i++ {
		arg := args[i]
		name, value, inline := strings.Cut(strings.TrimLeftFunc(arg, isDash), "=")
		if first, _ := utf8.DecodeRuneInString(arg); !isDash(first) {
			if err := r.word(arg, links); err != nil {
				return err
			}
			continue
		}
		if !inline { // "-seed 5" in quotes
			name, value, inline = strings.Cut(name, " ")
		}
		name = api.Value(name)
		flag, known := r.flags[name]
		switch {
		case known && flag.Value != nil:
			if !inline {
				if i++; i == len(args) {
					return fmt.Errorf("%s: expected a value after it", arg)
				}
				value = args[i]
			}
			if (name == linkFlag) == links {
				if err := r.set(name, value); err != nil {
					return err
				}
			}
		case known && inline:
			return fmt.Errorf("%s: this flag takes no value; -help lists them", arg)
		case inline:
			return fmt.Errorf("%s: there is no flag -%s; parameters are given as %s=%s", arg, name, name, value)
		case !known:
			hint := ""
			if flag, near := api.Nearest(name, slices.Sorted(maps.Keys(r.flags))); near {
				hint = "; did you mean -" + flag + "?"
			}
			return fmt.Errorf("there is no flag %s; -help lists them, and parameters are given as name=value%s", arg, hint)
		default:
			flag.Alone()
		}
	}
	return nil
}

// set gives a flag its value.
func (r *Request) set(flag, value string) error {
	r.given["-"+flag] = append(r.given["-"+flag], value)
	return r.flags[flag].Value(value)
}

// noteSlips adds notices of what the line replaces, perhaps by mistake. They are no
// errors, since released commands keep their results.
func (r *Request) noteSlips() {
	note := func(format string, about any) {
		r.Notices = append(r.Notices, api.Text{En: fmt.Sprintf(format, about)})
	}
	for _, name := range slices.Sorted(maps.Keys(r.given)) {
		if values := r.given[name]; slices.Min(values) != slices.Max(values) {
			note("%s is given more than once: only the last counts", name)
		}
	}
	if r.given["-seed"] != nil && r.given["-seeds"] != nil {
		note("-seed and -seeds are both given: by the later one, the first seed is %d", r.Run.Seed)
	}
	if r.emptyScript != "" {
		note("%s has no actions: nothing is done, not even what the lab does by itself", r.emptyScript)
	}
}

// isDash knows a dash that a text program has made longer, too.
func isDash(r rune) bool { return api.Plain(string(r)) == "-" }

// joined puts together what stands apart in "n = 100".
func joined(args []string) []string {
	var out []string
	for i, arg := range args {
		last := len(out) - 1
		if last >= 0 && (strings.HasPrefix(arg, "=") && !strings.Contains(out[last], "=") ||
			strings.HasSuffix(out[last], "=") && (args[i-1] == "=" || !strings.ContainsAny(arg, "=/-"))) {
			out[last] += arg
			continue
		}
		out = append(out, arg)
	}
	return out
}

// word takes a lab's name, a parameter, or a whole link; in quotes there may be
// several of them in one.
func (r *Request) word(arg string, links bool) error {
	name, value, isSetting := strings.Cut(api.Plain(arg), "=")
	switch {
	case strings.ContainsAny(name, "?#") || strings.Contains(name, "://") || strings.Contains(name, "%23"):
		if links {
			return r.set(linkFlag, arg)
		}
		return nil
	case strings.Contains(strings.TrimSpace(name), " "):
		return r.walk(joined(strings.Fields(arg)), links)
	case links:
		return nil
	case isSetting:
		name = api.Value(name)
		if name == "seed" {
			return r.set(name, value)
		}
		r.given[name] = append(r.given[name], api.Value(value))
		r.Settings = append(r.Settings, api.Setting{Name: name, Value: api.Value(value)})
		return nil
	}
	if link, err := api.ParseLink(arg); err == nil {
		arg = link.Run.Lab // plain, as after a slash or with a capital
	}
	switch arg {
	case "help", "list":
		r.flags[arg].Alone()
		return nil
	}
	if r.Run.Lab != "" && r.Run.Lab != arg {
		return fmt.Errorf("%q: the lab is already %s; a parameter is written name=value, and what is to be done stands behind -script", arg, r.Run.Lab)
	}
	r.Run.Lab = arg
	return nil
}

// SetSeed takes the value of -seed.
func (r *Request) SetSeed(s string) error {
	n, err := strconv.ParseUint(api.Value(s), 10, 64)
	if err != nil {
		return fmt.Errorf("-seed %s: expected a whole number from 0 to %d", s, uint64(1<<64-1))
	}
	r.Run.Seed = n
	return nil
}

// maxSeeds bounds -seeds: beyond it a range is more likely a slip.
const maxSeeds = 10_000_000

// SetSeeds takes the value of -seeds, for a command that plays a run for each of them.
func (r *Request) SetSeeds(s string) (first, last uint64, err error) {
	// Text programs make one sign of "..", and people write "1-100".
	a, b, _ := strings.Cut(strings.NewReplacer("…", "-", "...", "-", "..", "-", "~", "-").Replace(api.Value(s)), "-")
	first, err1 := strconv.ParseUint(a, 10, 64)
	last, err2 := strconv.ParseUint(b, 10, 64)
	if err1 != nil || err2 != nil || last < first || last-first >= maxSeeds {
		return 0, 0, fmt.Errorf("-seeds %s: expected a range such as 1..100, at most %d seeds", s, maxSeeds)
	}
	r.Run.Seed = first
	return first, last, nil
}

func (r *Request) setLink(s string) error {
	link, err := api.ReadLink(s)
	if err != nil {
		return fmt.Errorf("-link: %w", err)
	}
	r.Run, r.Wait, r.Until, r.Notices = link.Run, link.Wait, sim.Time(link.At), link.Notices()
	return nil
}

// runOf is the run of a lab that the line asks for.
func (r *Request) runOf(which *lab.Lab) lab.Run {
	asked := r.Run
	asked.Params = slices.Concat(asked.Params, r.Settings)
	run := runs.Of(which, asked)
	run.Once = true
	return run
}

// Open builds the run, to be played forward only. What the lab does not
// understand of it is an error.
func (r *Request) Open(which *lab.Lab) (*lab.Play, error) {
	p, faults, err := lab.Open(r.runOf(which))
	if err != nil {
		return nil, err
	}
	if len(faults) > 0 {
		name, value, _ := strings.Cut(faults[0].Part, "=")
		if name == "do" { // as links and docs/labs.md call the script
			name, value = "script", strconv.Quote(value)
		}
		if flag := r.flags[name]; flag.Value != nil {
			return nil, fmt.Errorf("%s: %w; the flag is given as -%s %s", which.ID, faults[0], name, value)
		}
		return nil, fmt.Errorf("%s%s: %w", r.where(faults[0].Part), which.ID, faults[0])
	}
	return p, nil
}

// where says in which line of a file an action stands, "" if in none.
func (r *Request) where(action string) string {
	for i, place := range r.lines {
		if a := r.Run.Script[i]; fmt.Sprintf("%v %s", sim.Time(a.At), a.Do) == action {
			return place + ": "
		}
	}
	return ""
}

// WarnOfLink prints what of the line or its link may not be read or played as it was meant, a line each
// behind the command's name.
func (r *Request) WarnOfLink(to io.Writer, command string, which *lab.Lab) {
	if !r.runOf(which).Repeats() {
		fmt.Fprintf(to, "%s: the link was made with version %d of %s, this is version %d: the run may differ\n", command, r.Run.Version, which.ID, which.Version)
	}
	for _, n := range r.Notices {
		fmt.Fprintf(to, "%s: %v\n", command, n)
	}
}

// WarnOfScript likewise prints the run's Doubts.
func WarnOfScript(to io.Writer, command string, p *lab.Play) {
	for _, doubt := range p.Doubts() {
		fmt.Fprintf(to, "%s: %s\n", command, doubt.En)
	}
}

// Find returns the lab that the line names. The error says which one comes
// nearest to a name that is none.
func (r *Request) Find(all []*lab.Lab) (*lab.Lab, error) {
	var names []string
	for _, one := range all {
		if one.ID == r.Run.Lab {
			return one, nil
		}
		names = append(names, one.ID)
	}
	hint := ""
	if name, near := api.Nearest(r.Run.Lab, names); near {
		hint = "; did you mean " + name + "?"
	}
	return nil, fmt.Errorf("there is no lab %q; %s run -list shows them all%s", r.Run.Lab, Program, hint)
}
