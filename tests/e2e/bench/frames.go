package main

import (
	"fmt"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// frames plays a lab of some size and counts what the stage draws, and how
// long a click waits for its answer meanwhile.
func frames(link string, target float64) func(*bench) []figure {
	return func(b *bench) []figure {
		part := b.t.Part("frames " + link)
		defer part.Close()
		tab := browser.Start(part).Open(b.site + "#" + link)
		run, _, _ := finish(part, tab)
		busiest(run)
		stats := browser.Eval[struct {
			Frames float64 `json:"frames"`
			Nodes  float64 `json:"nodes"`
			Most   float64 `json:"most"`
		}](tab, `(async () => {
			const seconds = 5, refresh = () => new Promise((done) => requestAnimationFrame((at) => setTimeout(done, 0, at)));
			let most = 0, now = await refresh();
			const began = now, before = grapevine.stage.stats();
			while (now < began + seconds * 1000) {
				now = await refresh();
				most = Math.max(most, grapevine.stage.stats().packets);
			}
			const after = grapevine.stage.stats();
			return { frames: (after.framesDrawn - before.framesDrawn) * 1000 / (now - began), nodes: after.nodes, most };
		})()`)
		at := fmt.Sprintf("%s nodes, up to %s packets", number(stats.Nodes), number(stats.Most))
		return []figure{
			{"frames a second", stats.Frames, "1/s", ">= " + number(target), at},
			{"click to painted answer, worst", clicks(tab), "ms", "<= 100", "of 6; " + at},
		}
	}
}

// busiest goes to the instant of the run at which most packets are in flight,
// and plays on from there, slowly.
func busiest(run *live.Run) {
	end := run.Status().Now
	at, most := int64(0), -1
	for percent := int64(10); percent < 100; percent += 10 {
		if n := run.GoTo(end * percent / 100).InFlight; n > most {
			at, most = end*percent/100, n
		}
	}
	run.GoTo(at)
	run.Send(api.Command{Verb: api.Speed, Speed: 0.1})
	run.Send(api.Command{Verb: api.Play})
}

// clicks presses buttons of the page, and the stage, and returns the longest
// wait, from the event's own time stamp to the end of the frame that shows the
// answer.
func clicks(tab *browser.Tab) float64 {
	browser.Eval[any](tab, `void (globalThis.answers = [], addEventListener("click", (e) =>
		requestAnimationFrame(() => setTimeout(() => answers.push(performance.now() - e.timeStamp))), true))`)
	for i, what := range []string{"#tab-inspect", "canvas", "#tab-measures", "#tab-inspect", "canvas", "#tab-measures"} {
		tab.Click(what)
		tab.Wait(fmt.Sprintf("answers.length > %d", i))
	}
	return browser.Eval[float64](tab, `Math.max(...answers)`)
}
