package maelstrom

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/field"
)

func TestKV(t *testing.T) {
	newest := func(n int) int { return n - 1 }
	kv := &KV{}
	for _, c := range []struct{ ask, want string }{
		{`{"type":"read","key":"a"}`, `{"type":"error","code":20,"text":"key does not exist"}`},
		{`{"type":"cas","key":"a","from":1,"to":2}`, `{"type":"error","code":20,"text":"key does not exist"}`},
		{`{"type":"cas","key":"a","from":1,"to":2,"create_if_not_exists":true}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":"a","from":1,"to":3}`, `{"type":"error","code":22,"text":"expected 1, but had 2"}`},
		{`{"type":"cas","key":"a","from": 2,"to":[1, 2]}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":"a","from":[1,2],"to":4}`, `{"type":"cas_ok"}`},
		{`{"type":"read","key":"a"}`, `{"type":"read_ok","value":4}`},
		{`{"type":"cas","key":"a","from":4,"to":{"x":1,"y":[{"v":2,"w":3}]}}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":"a","from":{"y":[{"w":2,"v":3}],"x":1},"to":5}`, `{"type":"error","code":22,"text":"expected {\"y\":[{\"w\":2,\"v\":3}],\"x\":1}, but had {\"x\":1,\"y\":[{\"v\":2,\"w\":3}]}"}`},
		{`{"type":"cas","key":"a","from":{"y":[{"w":3,"v":2}],"x":1},"to":5}`, `{"type":"cas_ok"}`},
		{`{"type":"read","key":1}`, `{"type":"error","code":20,"text":"key does not exist"}`},
		{`{"type":"write","key":"b","value":"<é/"}`, `{"type":"write_ok"}`},
		{`{"type":"read","key":"b"}`, `{"type":"read_ok","value":"\u003cé/"}`},
		{`{"type":"cas","key":"b","from":"\u003cé/","to":["\u00e9\/"]}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":"b","from":["é/"],"to":"\n"}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":"b","from":"n","to":1}`, `{"type":"error","code":22,"text":"expected \"n\", but had \"\\n\""}`},
		{`{"type":"write","key":"c"}`, `{"type":"write_ok"}`},
		{`{"type":"read","key":"c"}`, `{"type":"read_ok","value":null}`},
		{`{"type":"cas","key":"c","from":null,"to":null}`, `{"type":"cas_ok"}`},
		{`{"type":"cas","key":"c","to":1}`, `{"type":"cas_ok"}`},
		{`{"type":"delete","key":1}`, `{"type":"error","code":10,"text":"this service knows read, write and cas, not \"delete\""}`},
		{`[]`, `{"type":"error","code":12,"text":"expected a body with a key"}`},
	} {
		if got := string(kv.Answer("n0", []byte(c.ask), newest)); got != c.want {
			t.Errorf("%s: got %s, expected %s", c.ask, got, c.want)
		}
	}
}

// A reader of seq-kv may see the past, but never goes back in it.
func TestSequential(t *testing.T) {
	oldest := func(int) int { return 0 }
	kv := &KV{Stale: true}
	read := func(who string, draw func(int) int) string {
		return string(kv.Answer(who, []byte(`{"type":"read","key":"a"}`), draw))
	}
	for i := range 3 {
		kv.Answer("n0", fmt.Appendf(nil, `{"type":"write","key":"a","value":%d}`, i), oldest)
	}
	if got := read("n0", oldest); !strings.Contains(got, `"value":2`) {
		t.Errorf("who wrote 2 reads %s", got)
	}
	if got := read("n1", oldest); !strings.Contains(got, "key does not exist") {
		t.Errorf("who has seen nothing may read nothing, got %s", got)
	}
	if got := read("n1", func(int) int { return 2 }); !strings.Contains(got, `"value":1`) {
		t.Errorf("got %s", got)
	}
	if got := read("n1", oldest); !strings.Contains(got, `"value":1`) {
		t.Errorf("went back to %s", got)
	}
}

// Where Maelstrom's seq-kv meets the past, a cas that changes nothing proves nothing: only a
// write of something new moves a reader to the present.
func TestLoose(t *testing.T) {
	oldest := func(int) int { return 0 }
	kv := &KV{Stale: true, Loose: true}
	for _, c := range []struct{ who, ask, want string }{
		{"n0", `{"type":"write","key":"a","value":1}`, `write_ok`},
		{"n1", `{"type":"cas","key":"a","from":0,"to":1,"create_if_not_exists":true}`, `but had 1`}, // it would have made one
		{"n1", `{"type":"write","key":"b","value":1}`, `write_ok`},
		{"n0", `{"type":"write","key":"a","value":2}`, `write_ok`},
		{"n1", `{"type":"cas","key":"a","from":1,"to":1}`, `cas_ok`},
		{"n1", `{"type":"write","key":"b","value":1}`, `write_ok`},
		{"n1", `{"type":"read","key":"a"}`, `"value":1`},
		{"n1", `{"type":"write","key":"b","value":2}`, `write_ok`},
		{"n1", `{"type":"read","key":"a"}`, `"value":2`},
	} {
		if got := string(kv.Answer(c.who, []byte(c.ask), oldest)); !strings.Contains(got, c.want) {
			t.Errorf("%s asks %s: got %s, expected %s", c.who, c.ask, got, c.want)
		}
	}
}

// Nodes count as they like: a service says back what it got.
func TestID(t *testing.T) {
	for id, number := range map[string]int{`7`: 7, `18446744073709551615`: 0, `"a-b"`: 0, `null`: 0} {
		m, h, err := Read([]byte(`{"src":"n0","dest":"lin-kv","body":{"type":"read","msg_id":` + id + `,"key":1}}`))
		if err != nil || h.Type != "read" || h.MsgID != number || string(ID(m.Body)) != id {
			t.Errorf("msg_id %s: got %+v and %s, %v", id, h, ID(m.Body), err)
		}
	}
	if _, _, err := Read([]byte(`{"src":"n0","dest":"c0","body":{"type":"read_ok","in_reply_to":"7"}}`)); err == nil {
		t.Error("in_reply_to is a text, and nothing is said")
	}
}

func TestWith(t *testing.T) {
	for body, want := range map[string]string{`{"type":"x"}`: `{"type":"x","in_reply_to":3}`, `{}`: `{"in_reply_to":3}`} {
		if got := string(With([]byte(body), "in_reply_to", 3)); got != want {
			t.Errorf("%s: got %s, expected %s", body, got, want)
		}
	}
}

func FuzzDissect(f *testing.F) {
	f.Add([]byte(`{"src":"c1","dest":"n0","body":{"type":"txn","msg_id":1,"txn":[["r",1,null],["w", 2, 3]], "a":{}}} `))
	f.Add([]byte(`[[],{}]`))
	f.Fuzz(func(t *testing.T, line []byte) {
		if gap := field.Gaps(Dissect(line), len(line)); gap != "" && len(line) > 0 {
			t.Errorf("%q: %s", line, gap)
		}
	})
}

func TestFields(t *testing.T) {
	for body, want := range map[string]string{
		`{"type":"x","a":{"b":[1,2],"c":3},"d" : [1, "]}\"", {}] , "e":7}`: `type="x" a={"b":[1,2],"c":3} d=[1, "]}\"", {}] e=7`,
		`{}`: "", `[1,2]`: "", `3`: "", `{"a":""}`: `a=""`,
	} {
		var got []string
		Fields([]byte(body), func(name, value []byte) { got = append(got, fmt.Sprintf("%s=%s", name, value)) })
		if got := strings.Join(got, " "); got != want {
			t.Errorf("%s: got %s, expected %s", body, got, want)
		}
	}
}

func TestItems(t *testing.T) {
	for _, list := range []string{`[]`, `[ ]`, `[1]`, `[1, "a,]\\\"" , [2,[3]],{"b":[4,5]},null]`, `{"a":[1]}`, `"[1]"`, `3`, ``} {
		var got, want []json.RawMessage
		Items([]byte(list), func(value []byte) { got = append(got, value) })
		_ = json.Unmarshal([]byte(list), &want) // what is no list has none
		if fmt.Sprintf("%q", got) != fmt.Sprintf("%q", want) {
			t.Errorf("%s: got %q, expected %q", list, got, want)
		}
	}
}

// Each timestamp is larger than all before it.
func TestTSO(t *testing.T) {
	tso := &TSO{}
	for _, want := range []string{`{"type":"ts_ok","ts":0}`, `{"type":"ts_ok","ts":1}`} {
		if got := string(tso.Answer("n0", []byte(`{"type":"ts","msg_id":4}`), nil)); got != want {
			t.Errorf("got %s, expected %s", got, want)
		}
	}
	if got := string(tso.Answer("n0", []byte(`{"type":"read"}`), nil)); got != `{"type":"error","code":10,"text":"this service knows ts, not \"read\""}` {
		t.Errorf("got %s", got)
	}
}

// A reader of lww-kv may miss what it wrote itself, until the copies have talked; then all
// have the last write.
func TestLastWriteWins(t *testing.T) {
	kv := &LWW{}
	ask := func(body string, draws ...int) string {
		return string(kv.Answer("n0", []byte(body), func(int) int { d := draws[0]; draws = draws[1:]; return d }))
	}
	const alone = 1 // the copies do not talk
	ask(`{"type":"write","key":"a","value":1}`, 0, alone)
	if got := ask(`{"type":"read","key":"a"}`, 1, alone); !strings.Contains(got, "key does not exist") {
		t.Errorf("another copy says %s", got)
	}
	ask(`{"type":"write","key":"a","value":2}`, 1, alone)
	if got := ask(`{"type":"cas","key":"a","from":1,"to":3}`, 0, alone); got != `{"type":"cas_ok"}` {
		t.Errorf("the first copy still has 1, got %s", got)
	}
	for _, copied := range []int{1, 2} { // from the first one
		if got := ask(`{"type":"read","key":"a"}`, copied, 0, 0); got != `{"type":"read_ok","value":3}` {
			t.Errorf("copy %d says %s", copied, got)
		}
	}
	if got := ask(`{"type":"read","key":"a"}`, 0, 0, 1); got != `{"type":"read_ok","value":3}` {
		t.Errorf("an older write has won: %s", got)
	}
}

func TestDefinite(t *testing.T) {
	for code, want := range map[Code]bool{0: false, 11: true, 13: false, 30: true, 1000: false} {
		if code.Definite() != want {
			t.Errorf("code %d: expected %v", code, want)
		}
	}
}

// However old the answers of seq-kv are, no client goes back behind what it was told.
func TestNobodyGoesBack(t *testing.T) {
	t.Run("strict", func(t *testing.T) { nobodyGoesBack(t, &KV{Stale: true}) })
	t.Run("loose", func(t *testing.T) { nobodyGoesBack(t, &KV{Stale: true, Loose: true}) })
}

func nobodyGoesBack(t *testing.T, kv *KV) {
	oldest := func(int) int { return 0 }
	ask := func(from, body string, args ...any) string {
		return string(kv.Answer(from, fmt.Appendf(nil, body, args...), oldest))
	}
	const write, read = `{"type":"write","key":%q,"value":%d}`, `{"type":"read","key":%q}`
	ask("n0", write, "x", 3)
	ask("n1", write, "y", 1) // it has seen the 3
	ask("n0", write, "x", 5)
	failure := ask("n1", `{"type":"cas","key":"x","from":3,"to":4}`)
	if got := ask("n1", read, "x"); !strings.Contains(failure, "had 5") || !strings.Contains(got, `"value":5`) {
		t.Errorf("after %s a read gives %s", failure, got)
	}
	ask("n0", write, "data", 1)
	for i := range 2 * maxVersions {
		ask("n0", write, "flag", i)
	}
	if flag, data := ask("n2", read, "flag"), ask("n2", read, "data"); strings.Contains(flag, "read_ok") && !strings.Contains(data, "read_ok") {
		t.Errorf("who reads %s of the later key reads %s of the earlier", flag, data)
	}
}
