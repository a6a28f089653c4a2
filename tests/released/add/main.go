package main

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"

	"grapevine/tests/digests"
	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
	"grapevine/wasm/sim"
)

func main() {
	known := map[string]bool{}
	files, _ := filepath.Glob("tests/released/testdata/links-*.tsv")
	for _, file := range files {
		text, err := os.ReadFile(file)
		check(err)
		for line := range strings.Lines(string(text)) {
			digest, address, _ := strings.Cut(strings.TrimSpace(line), "\t")
			link, err := api.ParseLink(address)
			check(err)
			if labs.Find(link.Run.Lab).Repeats(link.Run.Version) { // the others are held to nothing
				known[digest] = true
			}
		}
	}
	for _, run := range toKeep() {
		run.Once = true
		p, faults, err := lab.Open(run)
		if err == nil && len(faults) > 0 {
			err = faults[0]
		}
		check(err)
		link := session.Run(p).Link()
		for p.Advance(sim.Forever, math.MaxInt) == sim.Budget {
		}
		if digest := p.World.Net.Journal.Digest(); !known[digest] {
			known[digest] = true
			fmt.Printf("%s\t%s\n", digest, link)
		}
	}
}

func toKeep() (all []lab.Run) {
	for _, l := range labs.All {
		for _, p := range append([]lab.Preset{{}}, l.Presets...) {
			all = append(all, lab.Run{Lab: l, Settings: p.Settings, Seed: max(p.Seed, 1), Script: p.Script, Scripted: p.Script != nil})
		}
	}
	for _, text := range digests.Faults {
		link, err := api.ParseLink(text)
		check(err)
		all = append(all, runs.Of(labs.Find(link.Run.Lab), link.Run))
	}
	return all
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "add:", err)
		os.Exit(1)
	}
}
