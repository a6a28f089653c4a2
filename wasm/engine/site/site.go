package site

import (
	"context"
	"embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

//go:embed all:files
var embedded embed.FS

// Exit statuses.
const (
	ended       = 0
	cannotServe = 1
	wrongUsage  = 2
)

// Main carries out `serve` with these arguments and returns the exit status.
func Main(args []string, out, problems io.Writer) int {
	flags := flag.NewFlagSet("serve", flag.ContinueOnError)
	flags.SetOutput(problems)
	port := flags.Uint("port", 8080, "the `port` to listen on; 0: any")
	host := flags.String("host", "127.0.0.1", "the `address` to listen on; 0.0.0.0: all of this machine's, for a class in one network")
	switch err := flags.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		return ended
	case err != nil:
		return wrongUsage // flags has said why
	case flags.NArg() > 0:
		fmt.Fprintf(problems, "serve: %q: it takes only -port and -host\n", flags.Arg(0))
		return wrongUsage
	}
	files, _ := fs.Sub(embedded, "files")
	if _, err := fs.Stat(files, "_headers"); err != nil {
		fmt.Fprintln(problems, "serve: this program was built without the site; ./build.sh binary FILE, in a checkout of Grapevine, makes one that has it")
		return wrongUsage
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(*host, strconv.FormatUint(uint64(*port), 10)))
	if err != nil {
		fmt.Fprintf(problems, "serve: %v; choose another port with -port N (0 picks a free one)\n", err)
		return cannotServe
	}
	at := listener.Addr().(*net.TCPAddr)
	if at.IP.IsUnspecified() {
		fmt.Fprintln(problems, "serve: other machines reach it, too, at this one's address")
		at.IP = net.IPv4(127, 0, 0, 1)
	}
	fmt.Fprintf(out, "http://%v/\n", at)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	server := &http.Server{Handler: Handler(files), ReadTimeout: 10 * time.Second, IdleTimeout: 5 * time.Minute}
	context.AfterFunc(ctx, func() { server.Close() })
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		fmt.Fprintf(problems, "serve: %v\n", err)
		return cannotServe
	}
	return ended
}
