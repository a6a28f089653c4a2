//go:build !js

package main

import (
	"flag"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"time"

	"grapevine/wasm/edge/handler"
	"grapevine/wasm/edge/runs"
	"grapevine/wasm/engine/site"
)

func main() {
	dir := flag.String("dir", "build/site", "the site, as ./build.sh site makes it")
	port := flag.Int("port", 8080, "the port to listen on, on this machine alone; 0: any")
	file := flag.String("store", "", "the file with the short links; without one there are none")
	flag.Parse()
	if err := serve(*dir, *port, *file); err != nil {
		fmt.Fprintln(os.Stderr, "edge:", err)
		os.Exit(1)
	}
}

// serve prints the address once it is ready, and returns only with an error.
func serve(dir string, port int, file string) error {
	if flag.NArg() > 0 {
		return fmt.Errorf("%q: it takes only flags; -help lists them", flag.Arg(0))
	}
	if _, err := os.Stat(dir + "/index.html"); err != nil {
		return fmt.Errorf("no site in %q; build one with ./build.sh site DIR", dir)
	}
	var store handler.Store
	if file != "" {
		links, err := openLinks(file)
		if err != nil {
			return err
		}
		store = links
	}
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return err
	}
	fmt.Printf("http://%s/\n", listener.Addr())
	server := &http.Server{Handler: edge(os.Getenv("GRAPEVINE_KEY"), store, dir), ReadTimeout: 10 * time.Second}
	return server.Serve(listener)
}

// edge puts together what worker.mjs and the platform do on Cloudflare.
func edge(key string, links handler.Store, dir string) http.Handler {
	mux := http.NewServeMux()
	played := runs.New(key, 0)
	others := handler.New(handler.Config{Runs: key != "", Links: links, Allow: new(rate).allows, Site: func(name string) ([]byte, error) { return fs.ReadFile(os.DirFS(dir), name) }})
	for _, path := range []string{"/api/run", "/api/labs"} {
		mux.Handle(path, played)
	}
	for _, path := range []string{"/api", "/api/", "/r/", "/oembed"} {
		mux.Handle(path, others)
	}
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if links != nil {
			w.Header().Set("Grapevine-Links", "/api/links") // so the page offers short links
		}
		root, err := os.OpenRoot(dir) // each time: an update may replace the folder, or its _headers
		if err != nil {
			http.NotFound(w, r)
			return
		}
		defer root.Close()
		site.Handler(root.FS()).ServeHTTP(w, r)
	})
	return mux
}
