//go:build runs

package main

import (
	"net/http"
	"runtime/debug"

	"grapevine/wasm/edge/runs"
)

// Near collectBytes garbage is collected more often, so that the program stays below maxBytes.
const collectBytes = 96 << 20

// program plays runs.
func program(key string) http.Handler {
	debug.SetMemoryLimit(collectBytes)
	return runs.New(key, maxBytes)
}
