package swim

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func play(t *testing.T, seed uint64, script []lab.Action, watch func(*lab.Play), settings ...string) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(lab.Run{Lab: &Membership, Seed: seed, Script: script, Scripted: script != nil, Settings: lab.Settings(settings...)})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	if watch != nil {
		watch(p)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	return p
}

// The presets show what they promise, whatever the seed: the setting that is offered
// as a remedy keeps every claim.
func TestPresetsWithManySeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("it plays hundreds of runs")
	}
	for _, preset := range Membership.Presets {
		if preset.ID == "thousand" {
			continue
		}
		fails, held := 0, 0
		const seeds = 20
		for seed := uint64(1); seed <= seeds; seed++ {
			run := lab.Run{Lab: &Membership, Seed: seed, Script: preset.Script, Scripted: true, Settings: preset.Settings}
			for _, remedy := range []bool{false, true} {
				if remedy {
					name, value, _ := strings.Cut(preset.Remedy, "=")
					run.Settings = append(slices.Clone(preset.Settings), lab.Setting{Name: name, Value: value})
				}
				if remedy && preset.Remedy == "" {
					continue
				}
				p, _, err := lab.Open(run)
				if err != nil {
					t.Fatal(err)
				}
				for p.Advance(sim.Forever, 1<<20) != sim.Finished {
				}
				all := true
				for _, s := range p.Checks() {
					all = all && s.State == lab.Held
				}
				if remedy && all {
					held++
				} else if !remedy && all == (preset.Fails == "") {
					fails++
				}
			}
		}
		t.Logf("%s: as told in %d of %d runs, and mended in %d", preset.ID, fails, seeds, held)
		if fails < seeds*9/10 || preset.Remedy != "" && held < seeds*3/4 { // luck can still be very bad
			t.Errorf("%s: as told in %d of %d runs, and mended in %d", preset.ID, fails, seeds, held)
		}
	}
}

// What is counted as it happens is what the members think.
func TestCountsAreTrue(t *testing.T) {
	script := []lab.Action{{At: sim.Second, Do: "crash member/3-5"}, {At: 4 * sim.Second, Do: "send member/9 overload"}, {At: 6 * sim.Second, Do: "crash member/1"},
		{At: 8 * sim.Second, Do: "restart member/3"}, {At: 11 * sim.Second, Do: "send newcomer/0 join member/4"}, {At: 15 * sim.Second, Do: "send member/9 relieve"},
		{At: 17 * sim.Second, Do: "send member/8 leave"}, {At: 25 * sim.Second, Do: "send member/8 join"}, {At: 26 * sim.Second, Do: "cut member/10-14"}, {At: 38 * sim.Second, Do: "heal"}}
	for seed := uint64(1); seed <= 10; seed++ {
		v := Membership.Defaults()
		if err := v.Set("reclaim", "3s"); err != nil {
			t.Fatal(err)
		}
		g := newGroup(v, seed, nil)
		for _, a := range script {
			parsed, err := g.net.ParseAction(a.At, a.Do)
			if err != nil {
				t.Fatal(err)
			}
			if err := g.net.Schedule(parsed); err != nil {
				t.Fatal(err)
			}
		}
		for at := sim.Time(0); at < 60*sim.Second; at += sim.Second {
			g.net.Advance(at, 1<<30)
			want := make([]seen, len(g.seen))
			running := 0
			for i, joined := range g.joined {
				if joined {
					running++
					g.member(sim.NodeID(i)).swim.Changes(func(e swim.Entry) {
						switch node := g.nodeAt(e.Addr); e.State {
						case swim.Suspect:
							want[node].suspect++
						case swim.Faulty:
							want[node].faulty++
						}
					})
				}
			}
			if !slices.Equal(want, g.seen) || running != g.running {
				t.Fatalf("seed %d at %v: counted %v and %d members, there are %v and %d", seed, at, g.seen, g.running, want, running)
			}
		}
	}
}

// The legend shows the kinds of packets that fly.
func TestKindsAreThoseThatFly(t *testing.T) {
	for _, settings := range [][]string{nil, {"helpers", "0"}, {"lifeguard", "true"}} {
		sent := make([]bool, len(Membership.Kinds))
		p := play(t, 4, nil, func(p *lab.Play) {
			p.World.Net.Journal.OnEvent = func(e *sim.Event) {
				if e.Kind == sim.KindSend {
					sent[e.Code] = true
				}
			}
		}, settings...)
		for kind := range sent {
			if says := slices.Contains(p.World.Kinds, uint8(kind)); says != sent[kind] {
				t.Errorf("%v: kind %s: said %v, sent %v", settings, Membership.Kinds[kind].ID, says, sent[kind])
			}
		}
	}
}

// The load of a member does not grow with the group.
func TestLoad(t *testing.T) {
	for _, n := range []string{"10", "100", "1000"} {
		p := play(t, 1, []lab.Action{}, nil, "n", n)
		for _, m := range p.World.Metrics() {
			if m.Name == "load" && (m.Value < 1.7 || m.Value > 2.1) {
				t.Errorf("n=%s: a member sends %.2f packets in a period, expected a ping and an ack", n, m.Value)
			}
		}
	}
}

// Those who are down do not share the load.
func TestLoadIsOfThoseWhoRun(t *testing.T) {
	script := []lab.Action{{At: 2 * sim.Second, Do: "crash member/15-29"}}
	p := play(t, 1, script, nil)
	periods := int(p.Now()/sim.Second) + 1
	want := float64(p.World.Net.Journal.Count(sim.KindSend)) / float64(15*2+15*periods)
	for _, m := range p.World.Metrics() {
		if m.Name == "load" && m.Value != want {
			t.Errorf("a member sends %.2f packets in a period, expected %.2f", m.Value, want)
		}
	}
	if (lab.Run{Lab: &Membership, Version: 5, Script: script}).Repeats() || !(lab.Run{Lab: &Membership, Version: 5}).Repeats() {
		t.Error("of these two links of version 5, just the one that crashes half of the members is to get a notice")
	}
}

// Each suspicion has a number and an end of its own, also the second one of a member.
func TestSuspicionsAreTold(t *testing.T) {
	script := []lab.Action{{At: sim.Second, Do: "pause member/11"}, {At: 7 * sim.Second, Do: "resume member/11"},
		{At: 15 * sim.Second, Do: "crash member/11"}, {At: 16 * sim.Second, Do: "crash member/3"}, {At: 32 * sim.Second, Do: "restart member/3"}}
	p := play(t, 1, script, func(p *lab.Play) { p.World.Net.Journal.Keep(sim.All) })
	told := map[string]string{}
	for number := 1; ; number++ {
		trace := p.World.Trace(number)
		if trace.Has == nil {
			break
		}
		p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
			if e.Kind == sim.KindCrash && trace.Has(e) {
				told[p.World.Net.Name(e.Node)] += "crashed, "
			}
			if e.Kind == sim.KindNote && e.Code == noteSuspects && lab.Names(p.World.Say(e).En, number) {
				told[p.World.Net.Name(sim.NodeID(e.Value))] += trace.Fate.En + "; "
			}
		})
	}
	want := map[string]string{
		"member/11": "it objected, and counts as alive; crashed, declared faulty; so many know: 28; ",
		"member/3":  "crashed, it objected, and counts as alive; ",
	}
	if !maps.Equal(told, want) {
		t.Errorf("told is %q,\nexpected %q", told, want)
	}
}

// A run does not end while a suspect still has time to object.
func TestALongSuspicionIsWaitedFor(t *testing.T) {
	settings := []string{"suspicion", "20", "lag", "0s"}
	p := play(t, 1, []lab.Action{{At: 2 * sim.Second, Do: "crash member/3"}}, nil, settings...)
	for _, s := range p.Checks() {
		if s.State != lab.Held {
			t.Errorf("at %v: %s", p.Now(), s.Detail.En)
		}
	}
	if (lab.Run{Lab: &Membership, Version: 1, Settings: lab.Settings(settings...)}).Repeats() || !(lab.Run{Lab: &Membership, Version: 1}).Repeats() {
		t.Error("of the links of version 1, those with a long suspicion are to get a notice, and only those")
	}
}

// The timers of an overload that was relieved must not have a member read sooner in the next one.
func TestSecondOverloadReadsAsLate(t *testing.T) {
	const again, lag = 5 * sim.Second, 7 * sim.Second
	script := []lab.Action{{At: sim.Second, Do: "send member/4 overload"}, {At: 4 * sim.Second, Do: "send member/4 relieve"},
		{At: again, Do: "send member/4 overload"}, {At: 20 * sim.Second, Do: "send member/4 relieve"}}
	p := play(t, 1, script, func(p *lab.Play) { p.World.Net.Journal.Keep(sim.All) }, "lag", lag.String())
	first := sim.Forever
	p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind == sim.KindSend && e.Node == 4 && uint8(e.Code) == kindAck && e.At > again {
			first = min(first, e.At)
		}
	})
	if first < again+lag || first >= script[3].At {
		t.Errorf("overloaded again at %v, it reads %v late, and sends its first ack at %v", again, lag, first)
	}
	if (lab.Run{Lab: &Membership, Version: 7, Script: script}).Repeats() || !(lab.Run{Lab: &Membership, Version: 7, Script: script[:2]}).Repeats() {
		t.Error("of these two links of version 7, just the one with a second overload is to get a notice")
	}
}

func TestASlowJoinIsAwaited(t *testing.T) {
	p := play(t, 1, []lab.Action{{Do: "slow newcomer to member 20s"}, {At: sim.Second, Do: "send newcomer/0 join"}}, nil, "n", "8")
	if alarm := p.Checks()[0]; alarm.State != lab.Failed {
		t.Errorf("the run ends at %v, before the group hears of the newcomer", p.Now())
	}
}

func TestASlowHandshakeIsAwaitedIfItCanSucceed(t *testing.T) {
	for delay, want := range map[string]lab.CheckState{"11s": lab.Failed, "13s": lab.Failed, "16s": lab.Held} {
		script := []lab.Action{{Do: "slow newcomer/0 " + delay}, {At: sim.Second, Do: "send newcomer/0 join"}}
		p := play(t, 1, script, nil, "n", "8", "period", "500ms", "timeout", "200ms")
		if got := p.Checks()[0].State; got != want || want == lab.Held && p.CutOff() {
			t.Errorf("slowed by %s, the run ends at %v, and no-false-alarm has %v", delay, p.Now(), got)
		}
	}
}

// One who joins after a crash was declared never hears of it, and one who goes need not any more.
func TestKnownByAllWhileMembersComeAndGo(t *testing.T) {
	metric := func(p *lab.Play, name string) float64 {
		all := p.World.Metrics()
		return all[slices.IndexFunc(all, func(m lab.Metric) bool { return m.Name == name })].Value
	}
	crash := lab.Action{At: sim.Second, Do: "crash member/7"}
	for seed := range uint64(6) {
		declared := crash.At + sim.Time(metric(play(t, seed, []lab.Action{crash}, nil), "declared"))
		p := play(t, seed, []lab.Action{crash, {At: declared + 100*sim.Millisecond, Do: "send newcomer/0 join"}, {At: 30 * sim.Second, Do: "restart member/7"}}, nil)
		if known := metric(p, "known"); !(known > metric(p, "declared")) {
			t.Errorf("seed %d, a join just after the declaration: known is %v", seed, known)
		}
	}
	script := []lab.Action{{Do: "send newcomer/0 join"}, crash, {At: 2 * sim.Second, Do: "pause newcomer/0"}, {At: 21 * sim.Second, Do: "crash newcomer/0"}}
	if known := metric(play(t, 1, script, nil), "known"); known != float64(20*sim.Second) {
		t.Errorf("the last to list it goes after 20s: known is %v", known)
	}
	if known := metric(play(t, 1, script[:3], nil), "known"); known > 0 {
		t.Errorf("a paused member still lists it: known is %v", known)
	}
}
