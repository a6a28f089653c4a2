package main

import (
	"syscall/js"

	"github.com/syumai/workers"
	"github.com/syumai/workers/cloudflare"
)

// maxBytes is how many bytes a program may take: a Worker has 128 MB, and the platform stops
// one that takes more.
const maxBytes = 112 << 20

func main() { workers.Serve(program(secret("GRAPEVINE_KEY"))) }

// secret is a variable of the Worker, "" if it is not set.
func secret(name string) string {
	if value := cloudflare.GetBinding(name); value.Type() == js.TypeString {
		return value.String()
	}
	return ""
}
