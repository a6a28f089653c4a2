package main

import (
	"fmt"
	"slices"
	"time"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// benchLimit is how long one run may take here.
const benchLimit = 10 * time.Minute

// begin stops the tab's run, so that what is measured begins afterwards.
func begin(t browser.T, tab *browser.Tab) (*live.Run, api.Status) {
	run := live.Attach(t, tab)
	run.Limit = benchLimit
	run.Send(api.Command{Verb: api.Pause})
	return run, run.Until("paused", func(s api.Status) bool { return !s.Playing })
}

// finish plays the tab's run to its end, as fast as it
// goes, and returns it with the number of events played and the time that took.
func finish(t browser.T, tab *browser.Tab) (*live.Run, float64, time.Duration) {
	run, before := begin(t, tab)
	began := time.Now()
	end := run.Finish()
	return run, float64(end.Events - before.Events), time.Since(began)
}

// arrivals notes when the first status came that says that the run is where it was to go.
const arrivals = `void (() => {
  const toPage = grapevine.onframe;
  grapevine.onframe = (bytes) => {
    toPage(bytes);
    const text = String.fromCharCode(...bytes.subarray(0, 300));
    if (text.includes("fstatus") && !text.includes("seeking\xf5")) globalThis.arrived ||= performance.now();
  };
})()`

// seek goes to instants of a long run, all over it.
func seek(link string) func(*bench) []figure {
	return func(b *bench) []figure {
		part := b.t.Part("seek in " + link)
		defer part.Close()
		chromium := browser.Start(part)
		tab := chromium.Open(b.site + "#" + link)
		run, _, _ := finish(part, tab)
		end := run.Status()
		browser.Eval[any](tab, arrivals)
		const seeks = 100
		var took, worked []float64
		for i := range int64(seeks) {
			at := end.Now * (i*37%seeks*10 + 5) / (seeks * 10) // each hundredth once, far from the last
			browser.Eval[any](tab, "void (globalThis.began = performance.now(), globalThis.arrived = 0)")
			before := threads(chromium)
			run.GoTo(at)
			worked = append(worked, longest(before, threads(chromium)))
			took = append(took, browser.Eval[float64](tab, "arrived - began"))
		}
		slices.Sort(took)
		slices.Sort(worked)
		setting := fmt.Sprintf("%s, %d events", link, end.Events)
		return []figure{
			{"seek, 95th percentile", took[seeks*95/100], "ms", "<= 100", setting},
			{"seek, worst of 100", took[seeks-1], "ms", "", "the same"},
			{"processor time, 95th percentile", worked[seeks*95/100], "ms", "", "the same; on a busy machine it says more"},
		}
	}
}

// rate plays a lab to its end in the tab, as fast as it
// goes, with the journal at its default level and the stage live. metric counts
// what is measured: calls, records or messages.
func rate(what, kind, metric, link string, target float64) func(*bench) []figure {
	return func(b *bench) []figure {
		part := b.t.Part(what + ", " + kind)
		defer part.Close()
		tab := browser.Start(part).Open(b.site + "#" + link)
		run, _, took := finish(part, tab)
		counted := 0.0
		for _, m := range run.Status().Metrics {
			if m.Name == metric {
				counted = m.Value
			}
		}
		return []figure{{what + " a second in the tab", counted / took.Seconds(), "1/s", ">= " + number(target), kind + ": " + link}}
	}
}

// million plays an epidemic of a million nodes until all know, while somebody
// looks on and clicks.
func million(b *bench) []figure {
	const link = "gossip/faults?n=1000000&fanout=3&crash=0%25&loss=0%25&cut=0s"
	part := b.t.Part("a million nodes")
	defer part.Close()
	chromium := browser.Start(part)
	tab := chromium.Open(b.site + "#" + link)
	run, before := begin(part, tab)
	drawn := browser.Eval[float64](tab, "grapevine.stage.stats().framesDrawn")
	began := time.Now()
	run.Send(api.Command{Verb: api.Play})
	run.Send(api.Command{Verb: api.Speed, Speed: 0})
	answer := clicks(tab)
	tab.WaitFor("heard.status.finished", benchLimit)
	took, end := time.Since(began).Seconds(), run.Status()
	drawn = browser.Eval[float64](tab, "grapevine.stage.stats().framesDrawn") - drawn
	return []figure{
		{"until all know", took, "s", "", link},
		{"events a second", float64(end.Events-before.Events) / took / 1e6, "M events/s", "", "the same, stage live"},
		{"frames a second meanwhile", drawn / took, "1/s", "", "the same, as fast as it goes"},
		{"click to painted answer, worst", answer, "ms", "<= 100", "of 6; the same"},
		{"memory of the tab", tabMemory(chromium) / 1e6, "MB", "< 350", "the same, when all know"},
	}
}

// memory plays a busy run to its end, goes back to its middle, and plays on.
func memory(b *bench) []figure {
	const link = "queue/kafka-replicas?faults=none&records=100000&every=10ms"
	part := b.t.Part("memory")
	defer part.Close()
	chromium := browser.Start(part)
	run, _, _ := finish(part, chromium.Open(b.site+"#"+link))
	end := run.Status()
	run.GoTo(end.Now / 2)
	if again := run.Finish(); again.Digest != end.Digest {
		part.Fatalf("%s ends with %s, and played again from its middle with %s", link, end.Digest, again.Digest)
	}
	return []figure{{"memory of the tab", tabMemory(chromium) / 1e6, "MB", "<= 300",
		fmt.Sprintf("to the end, back to the middle, to the end; %s, %d events", link, end.Events)}}
}

// trials has the page look for a run that breaks a check which none breaks. It counts
// processor time: so the first figure is that of one Worker, however many there are, and
// whatever else the machine does. The second is what the visitor is told: all Workers
// together, on this machine as it is now.
func trials(link string, check int) func(*bench) []figure {
	return func(b *bench) []figure {
		const first, last = 100, 300 // before the first the program is yet being compiled
		part := b.t.Part("trials of " + link)
		defer part.Close()
		chromium := browser.Start(part)
		tab := chromium.Open(b.site + "?lang=en#" + link)
		begin(part, tab)
		tab.Click("#tab-measures")
		entry := fmt.Sprintf(`document.querySelector(".checks li:nth-child(%d)")`, check)
		tried := func(least int) (runs, worked float64, at time.Time) {
			count := `Number(/(\d+) runs tried/.exec(` + entry + `.textContent)?.[1] ?? 0)`
			tab.WaitFor(fmt.Sprintf("%s >= %d", count, least), benchLimit)
			return browser.Eval[float64](tab, count), processorSeconds(chromium), time.Now()
		}
		tab.Script(entry + `.querySelector("div > button").click()`)
		before, idle, began := tried(first)
		after, worked, ended := tried(last)
		return []figure{
			{"runs a second in each Worker", (after - before) / (worked - idle), "1/s", ">= 50", "of processor time; " + link},
			{"runs a second in the tab", (after - before) / ended.Sub(began).Seconds(), "1/s", ">= 50", "by the clock, with all Workers; the same"},
		}
	}
}
