package kafka

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// shows calls see with every card of every run that a lab offers, four times a
// second.
func shows(t *testing.T, l *lab.Lab, see func(preset string, p *lab.Play, node sim.NodeID, card lab.Card)) {
	t.Helper()
	for _, preset := range append([]lab.Preset{{ID: "default"}}, l.Presets...) {
		p, faults, err := lab.Open(lab.Run{Lab: l, Settings: preset.Settings, Seed: max(preset.Seed, 1), Script: preset.Script, Scripted: preset.Script != nil})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		for at := sim.Time(0); !p.Finished() && at < 30*sim.Second; at += sim.Second / 4 {
			p.Advance(at, 1<<20)
			for node := range p.World.Net.Nodes() {
				if node := sim.NodeID(node); p.World.Net.Up(node) {
					see(preset.ID, p, node, p.World.Card(node))
				} else {
					see(preset.ID, p, node, p.World.Remains(node))
				}
			}
		}
	}
}

// Cards keep within their limits, say everything in both languages, and have
// the same rows from a node's start to its end, and while it is down: nothing jumps.
func TestCards(t *testing.T) {
	for _, l := range []*lab.Lab{&PTP, &PubSub, &Groups, &Replicas, &Idempotence} {
		rows, before := map[sim.NodeID]int{}, ""
		shows(t, l, func(preset string, p *lab.Play, node sim.NodeID, card lab.Card) {
			where := l.ID + ", " + preset + ", " + p.World.Net.Name(node)
			if preset != before {
				clear(rows)
				before = preset
			}
			if n := len(card.Rows); rows[node] == 0 {
				rows[node] = n
			} else if n != rows[node] {
				t.Fatalf("%s: %d rows, and %d before", where, n, rows[node])
			}
			if len(card.Rows) > lab.MaxCardRows {
				t.Errorf("%s: %d rows", where, len(card.Rows))
			}
			for _, f := range p.World.Inspect(node) {
				if f.Label.En == "" || f.Label.Zh == "" || f.Value.En == "" || f.Value.Zh == "" {
					t.Errorf("%s: %+v lacks a language", where, f)
				}
			}
			for _, row := range card.Rows {
				var texts []lab.Text
				if row.Label != (lab.Text{}) {
					texts = append(texts, row.Label)
				}
				if len(row.Cells) > lab.MaxCardCells {
					t.Errorf("%s: %d cells in %q", where, len(row.Cells), row.Label.En)
				}
				if row.Form == lab.Table && len(row.Cells)%2 != 0 {
					t.Errorf("%s: half a pair in %q", where, row.Label.En)
				}
				for _, c := range row.Cells {
					texts = append(texts, c.Text)
				}
				for _, x := range texts {
					if x.En == "" || x.Zh == "" || utf8.RuneCountInString(x.En) > lab.MaxCardChars || utf8.RuneCountInString(x.Zh) > lab.MaxCardChars {
						t.Errorf("%s: %q: too long, or not in both languages", where, x)
					}
				}
			}
		})
	}
}

// What the lessons speak of is on the cards: each look, at some moment of a run.
func TestLooksThatLessonsSpeakOf(t *testing.T) {
	type sight struct {
		lab    *lab.Lab
		preset string
		role   byte
		cell   lab.Cell // its colour and look
	}
	for _, s := range []sight{
		{&PTP, "default", 'b', lab.Cell{Color: lab.Grey}},
		{&PTP, "default", 'b', lab.Cell{Color: lab.Orange, Look: lab.Lit}},
		{&PTP, "default", 'b', lab.Cell{Color: lab.Blue, Look: lab.Hatched}},
		{&PTP, "default", 'b', lab.Cell{Color: lab.Blue, Look: lab.Faded}},
		{&PTP, "dies", 'b', lab.Cell{Color: lab.Pink, Look: lab.Hatched}},
		{&PTP, "too-early", 'b', lab.Cell{Color: lab.Pink, Look: lab.Crossed}},
		{&PubSub, "away", 'c', lab.Cell{Color: lab.Pink, Look: lab.Crossed}},
		{&PubSub, "away", 'c', lab.Cell{Color: lab.Grey, Look: lab.Hatched}},
		{&PubSub, "default", 'b', lab.Cell{Color: lab.Grey, Look: lab.Faded}},
		{&Groups, "idle", 'c', lab.Cell{Color: lab.Grey, Look: lab.Faded}},
		{&Groups, "default", 'c', lab.Cell{Color: lab.Pink, Look: lab.Hatched}},
		{&Groups, "default", 'b', lab.Cell{Look: lab.Hatched}},
		{&Idempotence, "default", 'p', lab.Cell{Color: lab.Pink, Look: lab.Hatched}},
		{&Idempotence, "duplicates", 'b', lab.Cell{Color: lab.Pink, Look: lab.Lit}},
		{&Idempotence, "duplicates", 'c', lab.Cell{Color: lab.Pink, Look: lab.Lit}},
		{&Idempotence, "committed", 'b', lab.Cell{Color: lab.Pink, Look: lab.Crossed}},
		{&Idempotence, "committed", 'b', lab.Cell{Color: lab.Orange, Look: lab.Hatched}},
		{&Idempotence, "dirty", 'c', lab.Cell{Color: lab.Pink, Look: lab.Crossed}},
		{&Replicas, "leader-alone", 'p', lab.Cell{Color: lab.Pink, Look: lab.Crossed}},
		{&Replicas, "leader-alone", 'b', lab.Cell{Color: lab.Orange, Look: lab.Crossed}}, // on the disk of the dead leader
		{&Replicas, "too-few", 'b', lab.Cell{Color: lab.Pink, Look: lab.Lit}},
		{&Replicas, "power", 'b', lab.Cell{Color: lab.Pink, Look: lab.Lit}},
	} {
		seen := false
		shows(t, s.lab, func(preset string, p *lab.Play, node sim.NodeID, card lab.Card) {
			if preset != s.preset || p.World.Net.Name(node)[0] != s.role {
				return
			}
			for _, row := range card.Rows {
				for _, c := range row.Cells {
					seen = seen || c.Color == s.cell.Color && c.Look == s.cell.Look
				}
			}
		})
		if !seen {
			t.Errorf("%s, %s: no %s shows a cell %+v", s.lab.ID, s.preset, string(s.role), s.cell)
		}
	}
}

// TestLogsNameTheirRecords: a cell of a log shows an offset, and knows the record's number,
// by which a click finds its story. Behind three lost records the two differ.
func TestLogsNameTheirRecords(t *testing.T) {
	alike, apart := false, false
	shows(t, &Replicas, func(preset string, p *lab.Play, node sim.NodeID, card lab.Card) {
		if preset != "leader-alone" || p.World.Net.Name(node)[0] != 'b' {
			return
		}
		for _, row := range card.Rows {
			for _, c := range row.Cells {
				alike = alike || c.Max == -1 && c.Text.En == fmt.Sprint(c.Value)
				apart = apart || c.Max == -1 && c.Text.En == fmt.Sprint(c.Value-3)
			}
		}
	})
	if !alike || !apart {
		t.Errorf("cells name the records before the lost ones: %v, and behind them: %v", alike, apart)
	}
}

// A dead broker's card shows what its disk holds, and the cards of producers
// the records that are lost: as many as the check finds at the end.
func TestWhatACrashLeaves(t *testing.T) {
	lost := map[string]int{"default": 0, "leader-alone": 3, "unclean": 21, "clean": 0, "power": 6}
	left := map[string]bool{}
	shows(t, &Replicas, func(preset string, p *lab.Play, node sim.NodeID, card lab.Card) {
		if name := p.World.Net.Name(node); name[0] == 'b' && !p.World.Net.Up(node) {
			for _, row := range card.Rows {
				left[preset] = left[preset] || row.Form == lab.Tail && len(row.Cells) > 0
			}
		}
		if !p.Finished() || p.World.Net.Name(node) != "producer/0" {
			return
		}
		want, known := lost[preset]
		if !known {
			return
		}
		delete(lost, preset)
		crossed := 0
		for _, row := range card.Rows {
			for _, c := range row.Cells {
				if c.Color == lab.Pink && c.Look == lab.Crossed {
					crossed++
				}
			}
			if crossed > 0 {
				crossed += row.More
			}
		}
		if crossed != want || p.World.Checks[0].Holds() != (want == 0) {
			t.Errorf("%s: %d lost records are shown, expected %d; the check says %s", preset, crossed, want, p.World.Checks[0].Detail().En)
		}
	})
	for preset := range lost {
		t.Errorf("%s: not seen at its end", preset)
	}
	for _, preset := range []string{"default", "leader-alone", "unclean", "clean", "power"} {
		if !left[preset] {
			t.Errorf("%s: no dead broker shows what is on its disk", preset)
		}
	}
}

// On a phone three brokers stand side by side, and a line of their cards has room for 15 letters.
func TestReplicaLinesFitAPhone(t *testing.T) {
	long := map[string]bool{}
	shows(t, &Replicas, func(preset string, p *lab.Play, node sim.NodeID, card lab.Card) {
		if preset != "default" || p.World.Net.Name(node)[0] != 'b' {
			return
		}
		for _, row := range card.Rows {
			if row.Form != lab.Gauge || len(row.Cells) == 0 || row.Label.En == "disk" {
				continue
			}
			if label, value := row.Label.En, row.Cells[0].Text.En; len([]rune(label+value)) > 15 {
				long[label+": "+value] = true
			}
		}
	})
	if len(long) > 0 {
		t.Errorf("too long: %v", long)
	}
}

func TestSubscribersCountAllCopies(t *testing.T) {
	w := played(t, &PubSub, "").World
	var counts []int
	for node := range sim.NodeID(w.Net.Nodes()) {
		for _, row := range w.Card(node).Rows {
			if row.Label.En == "its copies" {
				counts = append(counts, row.More+len(row.Cells))
			}
		}
	}
	if !slices.Equal(counts, []int{16, 16, 16}) {
		t.Errorf("the cards count %v copies, expected 16 for each of three", counts)
	}
}

// Records of other producers and partitions have the numbers between those of a batch.
func TestBatchCell(t *testing.T) {
	for want, b := range map[string]client.BatchLook{
		"#3":   {Sequence: -1, IDs: []uint64{3}},
		"#3–5": {Sequence: -1, IDs: []uint64{3, 4, 5}},
		"#3…7": {Sequence: -1, IDs: []uint64{3, 5, 7}},
		"1–3":  {Sequence: 1, IDs: []uint64{3, 5, 7}},
	} {
		if got := batchCell(&b).Text.En; got != want {
			t.Errorf("a batch of %v is shown as %s, want %s", b.IDs, got, want)
		}
	}
}

// A card has room for the logs of five or six partitions, and names the others.
func TestCardsNameEveryPartition(t *testing.T) {
	for _, c := range []struct {
		lab      *lab.Lab
		settings []string
		node     string
		want     []string
	}{
		{&Replicas, []string{"partitions", "5", "faults", "none"}, "broker/2", []string{"P0", "P1", "★ P2", "P3", "P4"}},
		{&Replicas, []string{"partitions", "6", "faults", "none"}, "broker/2", []string{"P0", "P1", "★ P2", "P3", "P4", "★ P5"}},
		{&Kafka, []string{"partitions", "7", "brokers", "1"}, "broker/0",
			[]string{"partition 0 ★", "partition 1 ★", "partition 2 ★", "partition 3 ★", "partition 4 ★", "★ P5", "★ P6"}},
	} {
		p, faults, err := lab.Open(lab.Run{Lab: c.lab, Seed: 1, Settings: lab.Settings(c.settings...)})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		p.Advance(8*sim.Second, 1<<20)
		node, _ := p.World.Net.Named(c.node)
		rows := p.World.Card(node).Rows
		var got []string
		for _, row := range rows {
			got = append(got, row.Label.En)
			for _, cell := range row.Cells {
				got = append(got, cell.Text.En)
			}
		}
		got = slices.DeleteFunc(got, func(s string) bool { return !strings.Contains(s, "P") && !strings.HasPrefix(s, "partition") })
		if !slices.Equal(got, c.want) || len(rows) != lab.MaxCardRows {
			t.Errorf("%s %v: %d rows name %q, expected %q", c.lab.ID, c.settings, len(rows), got, c.want)
		}
	}
}

func TestTheCardCountsSequencesThatItHasNoRoomFor(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Idempotence, Seed: 1, Settings: lab.Settings("producers", "10", "partitions", "3")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	known := p.World.Card(10).Rows[3]
	if got := (len(known.Cells) + known.More) / 2; got != 10*3 {
		t.Errorf("%q counts %d entries, expected %d", known.Label.En, got, 10*3)
	}
}

// Other producers' records come between a record and its copy.
func TestCopiesAreMarkedAmongManyProducers(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Idempotence, Seed: 1, Settings: lab.Settings("producers", "10", "idempotent", "false")})
	if err != nil {
		t.Fatal(err)
	}
	first, copies := map[string]int{}, 0 // the offset at which a record was first shown
	for p.Advance(sim.Forever, 1) != sim.Finished {
		row := p.World.Card(10).Rows[0]
		for i, cell := range row.Cells {
			switch at, seen := first[cell.Text.En]; {
			case !seen:
				first[cell.Text.En] = row.More + i
			case at == row.More+i:
			case cell.Color != lab.Pink:
				t.Fatalf("%s at offset %d is a copy of that at %d, and is not marked", cell.Text.En, row.More+i, at)
			default:
				copies++
			}
		}
	}
	if copies == 0 {
		t.Error("the card has shown no copy")
	}
}
