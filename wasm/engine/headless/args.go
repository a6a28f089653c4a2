package headless

import (
	"errors"
	"fmt"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/sim"
)

// request is what a command line asks for.
type request struct {
	cmdline.Request
	first  uint64 // seeds, both included
	last   uint64
	until  sim.Time
	json   bool
	digest bool
	csv    bool
	pcap   string // a file
	shiviz string // a file
	out    string // a file
	said   string // the last word about what was cut off

	at     string // the host that plays the seeds, "" for this machine
	remote player // and how it is asked
}

// flags are the command's own.
func (r *request) flags() []cmdline.Flag {
	return []cmdline.Flag{
		{Name: "seed", Value: r.setSeed},
		{Name: "seeds", Value: r.setSeeds},
		{Name: "until", Value: r.setUntil},
		{Name: "json", Alone: func() { r.json = true }},
		{Name: "csv", Alone: func() { r.csv = true }},
		{Name: "shiviz", Value: func(file string) error { r.shiviz = file; return nil }},
		{Name: "pcap", Value: func(file string) error { r.pcap = file; return nil }},
		{Name: "digest", Alone: func() { r.digest = true }},
		{Name: "out", Value: func(file string) error { r.out = file; return nil }},
		{Name: "at", Value: r.setAt},
	}
}

func parse(args []string) (request, error) {
	r := request{until: -1}
	if err := r.Parse(args, r.flags()...); err != nil {
		return r, err
	}
	if r.last == 0 { // no range: the seed is the link's, or the default
		r.first, r.last = r.Run.Seed, r.Run.Seed
	}
	if r.pcap != "" && r.first != r.last {
		return r, fmt.Errorf("-pcap %s: a capture is of one run; give one seed", r.pcap)
	}
	if r.shiviz != "" && r.first != r.last {
		return r, fmt.Errorf("-shiviz %s: a journal is of one run; give one seed", r.shiviz)
	}
	switch {
	case r.csv && (r.json || r.digest):
		return r, errors.New("-csv: a table has no room for -json or -digest beside it")
	case r.out != "" && (r.digest || !r.json):
		return r, fmt.Errorf("-out %s: the file holds JSON lines, from which a broken-off sweep goes on: expected -json, and no -digest", r.out)
	case r.at != "" && r.shiviz != "":
		return r, fmt.Errorf("-shiviz %s: the journal is written on this machine; leave -at out", r.shiviz)
	case r.at != "" && r.pcap != "":
		return r, fmt.Errorf("-pcap %s: packets are captured on this machine; leave -at out", r.pcap)
	case r.at != "" && r.csv:
		return r, fmt.Errorf("-at %s: a host sends no table; give -json in place of -csv, or leave -at out", r.at)
	case r.at != "" && !r.json && !r.digest:
		return r, fmt.Errorf("-at %s: a host sends no text for people; add -json, or -digest", r.at)
	}
	if r.until < 0 {
		r.until = sim.Forever
		if r.Wait {
			r.until = r.Until
		}
	}
	return r, nil
}

func (r *request) setSeed(s string) error {
	err := r.SetSeed(s)
	r.first, r.last = r.Run.Seed, r.Run.Seed
	return err
}

func (r *request) setSeeds(s string) (err error) {
	r.first, r.last, err = r.SetSeeds(s)
	return err
}

func (r *request) setUntil(s string) error {
	t, err := sim.ParseTime(api.Value(s))
	if err != nil {
		return fmt.Errorf("-until: %w", err)
	}
	r.until = t
	return nil
}
