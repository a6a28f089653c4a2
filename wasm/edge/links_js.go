//go:build !runs

package main

import (
	"fmt"
	"net/http"
	"syscall/js"

	"github.com/syumai/workers/cloudflare"
	"github.com/syumai/workers/cloudflare/kv"

	"grapevine/wasm/edge/handler"
)

// program serves all that needs no lab.
func program(key string) http.Handler {
	config := handler.Config{Runs: key != "", Memory: maxBytes}
	if namespace, err := kv.NewNamespace("LINKS"); err == nil {
		config.Links = links{namespace}
	}
	if counter := cloudflare.GetBinding("LINKS_RATE"); !counter.IsUndefined() {
		config.Allow = func(r *http.Request) bool { return allows(counter, r.Header.Get("CF-Connecting-IP")) }
	}
	if site := cloudflare.GetBinding("ASSETS"); !site.IsUndefined() {
		config.Site = func(name string) ([]byte, error) { return read(site, name) }
	}
	return handler.New(config)
}

// read asks for a file of the site. Its assets have no host; any name will do.
func read(site js.Value, name string) ([]byte, error) {
	answer := wait(site.Call("fetch", "https://site.invalid/"+name))
	if !answer.Get("ok").Truthy() {
		return nil, fmt.Errorf("the site has no %s", name)
	}
	return []byte(wait(answer.Call("text")).String()), nil
}

// wait returns what a promise comes to, or the error that it ends with.
func wait(promise js.Value) js.Value {
	answer := make(chan js.Value, 1)
	done := js.FuncOf(func(_ js.Value, args []js.Value) any {
		answer <- args[0]
		return nil
	})
	defer done.Release()
	promise.Call("then", done, done)
	return <-answer
}

// allows asks the platform, which counts how often each address comes. Should it
// fail to count, nobody is kept out.
func allows(counter js.Value, address string) bool {
	answer := wait(counter.Call("limit", map[string]any{"key": address}))
	return !answer.Get("success").Equal(js.ValueOf(false))
}

// links are the short links in KV.
type links struct{ *kv.Namespace }

func (l links) Get(name string) (string, error) {
	link, err := l.GetString(name, nil)
	if link == js.Null().String() { // so the library tells that there is none
		link = ""
	}
	return link, err
}

func (l links) Put(name, link string) error { return l.PutString(name, link, nil) }
