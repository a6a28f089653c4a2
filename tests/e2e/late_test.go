package e2e

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"grapevine/tests/e2e/browser"
)

// holding serves the site, but files whose name contains part only after release.
func holding(t *testing.T, part string) (site string, release func()) {
	released := make(chan struct{})
	release = sync.OnceFunc(func() { close(released) })
	files := http.FileServer(http.Dir(browser.Built(t, "site")))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, part) {
			<-released
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	t.Cleanup(release)
	return server.URL + "/", release
}

// TestAddressChangesWhileLoading: Back, or a pasted link, counts before the engine has come, too.
func TestAddressChangesWhileLoading(t *testing.T) {
	site, release := holding(t, "worker.js")
	tab := chromium(t).Open(site + "?lang=en#rpc/call")
	tab.Wait(`globalThis.grapevine !== undefined`)
	tab.Script(`location.hash = "rpc/semantics"`)
	release()
	tab.Wait(`document.documentElement.dataset.state === "open"`)
	if got := tab.Script(`location.hash`); !strings.HasPrefix(got, "#rpc/semantics?") {
		t.Errorf("the page plays %s, want rpc/semantics", got)
	}
}

// TestAddressChangesBeforeTheScript: the recording that was fetched for the first address stays off the stage.
func TestAddressChangesBeforeTheScript(t *testing.T) {
	site, release := holding(t, "boot.js")
	tab := chromium(t).Open(site + "embed.html#rpc/call") // any page that loads without boot.js
	tab.Script(`document.body.insertAdjacentHTML("afterbegin", '<iframe width="800" height="600" src="./#gossip/rumor"></iframe>')`)
	tab.Wait(`frames[0].recorded !== undefined`)
	tab.Script(`frames[0].location.hash = "queue/kafka"`)
	release()
	tab.Wait(`frames[0].document.documentElement?.dataset.state === "open"`)
	if got := tab.Script(`frames[0].grapevine.stage.scene.roles[0].name`); got != "producer" {
		t.Errorf("the stage begins with a %s, want Kafka's producer", got)
	}
}
