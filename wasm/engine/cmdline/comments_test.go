package cmdline

import "testing"

func TestCommentLinesOnTheCommandLine(t *testing.T) {
	var r Request
	err := r.Parse([]string{"gossip/rumor", "-script", "# faults\n1s crash gossiper/3\n# 2s cut gossiper/4; 3s heal\n# 4s cut gossiper/4; 5s heal"})
	if err != nil || len(r.Run.Script) != 1 {
		t.Errorf("got %v, %v; expected the crash alone", r.Run.Script, err)
	}
}

// Behind an order, '#' may also be part of a value or of a key.
func TestCommentBehindAnActionOnTheCommandLine(t *testing.T) {
	const bind = "send producer/0 bind orders terrace "
	for line, want := range map[string]string{
		"crash gossiper/3 # at once":        "crash gossiper/3",
		"set loss 10% # a storm":            "set loss 10%",
		"send producer/0 record # one more": "send producer/0 record",
		"send producer/0 record #":          "send producer/0 record",
		bind + "# # all of them":            bind + "#",
		bind + "drink.#":                    bind + "drink.#",
		"send gossiper/0 write k1 #1":       "send gossiper/0 write k1 #1",
		"send gossiper/0 write k1 C#":       "send gossiper/0 write k1 C#",
	} {
		var r Request
		err := r.Parse([]string{"gossip/rumor", "-script", "1s " + line + "\n2s heal"})
		if err != nil || len(r.Run.Script) != 2 || r.Run.Script[0].Do != want {
			t.Errorf("%q is read as %v, %v; expected %q, and heal", line, r.Run.Script, err, want)
		}
	}
}

func TestInvisibleSignsBeforeAComment(t *testing.T) {
	for _, script := range []string{"\ufeff# faults\r\n1s heal", "\u3000# faults\n1s heal", "1s heal\n\ufeff # more", "\ufeff\n\n# faults\n1s heal"} {
		var r Request
		err := r.Parse([]string{"gossip/rumor", "-script", script})
		if err != nil || len(r.Run.Script) != 1 || r.Run.Script[0].Do != "heal" {
			t.Errorf("%q is read as %v, %v; expected heal", script, r.Run.Script, err)
		}
	}
}
