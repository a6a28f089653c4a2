package headless

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/sim"
)

// complain says what somebody should know who does not read the report: what
// was cut off, and how to repeat a run whose check failed.
func (r *request) complain(problems io.Writer, rep *report, run api.Run, finished bool) {
	if word := r.beyondEnd(rep, finished); word != r.said {
		// Once for all seeds that it is true of.
		if r.said = word; word != "" {
			fmt.Fprintf(problems, "run: %s\n", word)
		}
	}
	if r.csv && rep.CutOff { // not in a column: programs count them, the checks from the end
		fmt.Fprintf(problems, "run: with -seed %d the run's time was up before all was done\n", rep.Seed)
	}
	if rep.held() {
		return
	}
	// A link may hold an apostrophe, the shell's end of a quotation.
	link := strings.ReplaceAll(run.Link(), "'", "%27")
	if _, err := api.ParseLink(link); err != nil {
		fmt.Fprintf(problems, "run: a check failed with -seed %d; the script is too long for a link, so repeat the run with the same -script\n", rep.Seed)
		return
	}
	fmt.Fprintf(problems, "run: a check failed; this line repeats the run: %s run -link '%s'%s\n", cmdline.Program, link, r.untilFlag())
}

// beyondEnd says what was asked for and lies behind the run's end, "" if nothing does.
func (r *request) beyondEnd(rep *report, finished bool) string {
	now := sim.Time(rep.TimeUS)
	switch {
	case len(rep.Undone) > 0 && finished:
		return fmt.Sprintf("%d of the script's actions did not happen: this lab's time limit is %v, and \"%s\" comes after that", len(rep.Undone), now, rep.Undone[0])
	case len(rep.Undone) > 0:
		return fmt.Sprintf("%d of the script's actions did not happen: the run was stopped at %v, and \"%s\" comes after that", len(rep.Undone), now, rep.Undone[0])
	case r.Wait && r.until == r.Until && finished && now < r.until:
		return fmt.Sprintf("the link leads to %v, and the run was over at %v", r.until, now)
	case r.Wait && r.until == r.Until && !r.digest && slices.ContainsFunc(rep.Checks, rep.isOpen):
		return fmt.Sprintf("the link stops at %v, where not all checks are decided; for a verdict on the whole run, add -until 99h", now)
	}
	return ""
}

func (r *request) untilFlag() string {
	if r.until == sim.Forever {
		return ""
	}
	return " -until " + r.until.String()
}
