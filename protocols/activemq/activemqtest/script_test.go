package activemqtest

import (
	"strings"
	"testing"
)

// canned is a broker that answers with these bytes.
type canned string

func (canned) Open(string)                       {}
func (canned) Write(string, []byte)              {}
func (canned) Close(string)                      {}
func (canned) Do(string)                         {}
func (c canned) Read(string, int) ([]byte, bool) { return []byte(c), false }

func TestOnlyQueuesAreSortedWithinASubscription(t *testing.T) {
	for come, want := range map[string]string{
		"/queue/right=1 /queue/left=3 /queue/left=2": "/queue/left=3 /queue/left=2 /queue/right=1",
		"/topic/right=1 /topic/left=2":               "/topic/right=1 /topic/left=2",
	} {
		frames, script := "", "a> SEND\n"
		for _, message := range strings.Fields(come) {
			frames += "MESSAGE\nsubscription:s\ndestination:" + strings.Replace(message, "=", "\n\n", 1) + "\x00"
		}
		for _, message := range strings.Fields(want) {
			script += "a< MESSAGE destination:" + strings.Replace(message, "=", " subscription:s | ", 1) + "\n"
		}
		if got := Play(script, canned(frames), false); got != script {
			t.Errorf("%s is written as\n%sexpected\n%s", come, got, script)
		}
	}
}
