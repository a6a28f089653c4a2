package tidy

import (
	"fmt"
	"slices"
	"strings"
)

const module = "grapevine"

const (
	cborLib      = "github.com/fxamacker/cbor/v2"
	protowireLib = "google.golang.org/protobuf/encoding/protowire"
)

// A room says what the packages at and below dir may import directly. The
// first row that fits a package counts. Of our own packages and of other
// people's only those listed are allowed ("X/*" stands for everything below
// X); of the standard library everything but noStd.
type room struct {
	dir   string
	alone bool // dir itself, not what is below
	may   []string
	noStd []string
}

// Standard packages that a room may be denied: those that reach outside the program
// (world), and for a room that counts time in int64 microseconds also package time (pure).
var (
	world = []string{"net", "os", "sync", "math/rand", "syscall"}
	pure  = append([]string{"time"}, world...)
	// Below a banned package, but only text.
	harmless = []string{"net/url"}
)

// rooms is the table of who may import whom.
var rooms = []room{
	{dir: "protocols/field", alone: true, noStd: pure},
	{dir: "protocols/field", may: []string{"protocols/field", "protocols/cborhead"}, noStd: pure},
	// Not a protocol: how those that speak CBOR write it.
	{dir: "protocols/strictcbor", may: []string{cborLib}, noStd: pure},
	{dir: "protocols/arraycbor", may: []string{"protocols/cborhead", "protocols/strictcbor"}, noStd: pure}, // its test compares them
	{dir: "protocols/cborhead", noStd: pure},
	{dir: "protocols/splitmix", noStd: pure},
	{dir: "protocols/machine", noStd: pure},
	{dir: "protocols/prototest", may: []string{"protocols/machine"}, noStd: world},
	{dir: "protocols/rpc/pipeline", may: []string{"protocols/rpc"}, noStd: pure}, // its messages are those of protocols/rpc
	{dir: "protocols/rpc", may: []string{"protocols/field", "protocols/machine", "protocols/field/shape", "protocols/strictcbor", "protocols/arraycbor", "protocols/cborhead", "protocols/http1", "protocols/http2", "protocols/rpc", "protocols/rpc/*", "protocols/thrift/wire", "protocols/dubbo/hessian", cborLib, protowireLib}, noStd: pure},
	{dir: "protocols/grpc", may: []string{"protocols/field", "protocols/machine", "protocols/http2", "protocols/grpc", "protocols/grpc/*", protowireLib}, noStd: pure},
	{dir: "protocols/dubbo/cluster", may: []string{"protocols/machine", "protocols/rpc/balance"}, noStd: pure},
	{dir: "protocols/dubbo/hessian", may: []string{"protocols/field"}, noStd: pure},
	{dir: "protocols/dubbo/triple", may: []string{"protocols/field", "protocols/machine", "protocols/grpc", "protocols/grpc/pb", "protocols/grpc/protobuf", "protocols/grpc/services", "protocols/http2", "protocols/dubbo", "protocols/dubbo/hessian"}, noStd: pure},
	{dir: "protocols/dubbo/plain", may: []string{"protocols/machine", "protocols/http1", "protocols/http2", "protocols/grpc", "protocols/grpc/pb", "protocols/grpc/protobuf", "protocols/grpc/services", "protocols/dubbo", "protocols/dubbo/triple", "protocols/dubbo/hessian"}, noStd: pure},
	{dir: "protocols/dubbo", may: []string{"protocols/field", "protocols/machine", "protocols/dubbo/hessian"}, noStd: pure},
	{dir: "protocols/http1", noStd: pure},
	{dir: "protocols/thrift", may: []string{"protocols/field", "protocols/machine", "protocols/http1", "protocols/thrift", "protocols/thrift/*"}, noStd: pure},
	{dir: "protocols/http2", may: []string{"protocols/field", "protocols/http1", "golang.org/x/net/http2/hpack"}, noStd: pure},
	{dir: "protocols/kafka", may: []string{"protocols/field", "protocols/machine", "protocols/kafka/*", "github.com/twmb/franz-go/pkg/kmsg", "github.com/twmb/franz-go/pkg/kerr", "github.com/klauspost/compress/*", "github.com/pierrec/lz4/v4"}, noStd: pure},
	{dir: "protocols/amqp", may: []string{"protocols/field", "protocols/machine", "protocols/amqp", "protocols/amqp/amqptest", "protocols/rabbitmq"}, noStd: pure}, // tests play a client to the broker
	{dir: "protocols/gossip", may: []string{"protocols/field", "protocols/field/shape", "protocols/arraycbor", "protocols/cborhead"}, noStd: pure},
	{dir: "protocols/activemq", may: []string{"protocols/machine", "protocols/stomp", "protocols/prototest", "protocols/activemq/activemqtest"}, noStd: pure},
	{dir: "protocols/rabbitmq", may: []string{"protocols/field", "protocols/machine", "protocols/amqp", "protocols/prototest", "protocols/rabbitmq/*"}, noStd: pure},
	{dir: "protocols/zeromq", may: []string{"protocols/machine", "protocols/zmtp", "protocols/zeromq", "protocols/zeromq/zeromqtest"}, noStd: pure},
	{dir: "protocols/zmtp", may: []string{"protocols/field", "protocols/machine"}, noStd: pure},
	{dir: "protocols", may: []string{"protocols/field", "protocols/machine"}, noStd: pure},

	{dir: "wasm/sim/image", noStd: world},
	{dir: "wasm/sim", may: []string{"wasm/sim/image"}, noStd: world},
	{dir: "wasm/driver", may: []string{"protocols/machine", "wasm/sim"}, noStd: world},
	{dir: "wasm/lab", may: []string{"wasm/sim", "protocols/field"}, noStd: world},
	{dir: "wasm/labs", alone: true, may: []string{"wasm/lab", "wasm/sim", "wasm/labs/*"}, noStd: world},
	{dir: "wasm/labs/rpc", may: []string{"wasm/lab", "wasm/labs/*"}, noStd: world},
	{dir: "wasm/labs/queue", may: []string{"wasm/labs/*"}, noStd: world},
	{dir: "wasm/labs/messages", may: []string{"wasm/lab", "wasm/sim"}, noStd: world},
	{dir: "wasm/labs/frameworks", may: []string{"wasm/lab", "wasm/sim", "wasm/driver", "wasm/labs/orders", "wasm/labs/thrift", "wasm/labs/dubbo", "protocols/*"}, noStd: world},
	{dir: "wasm/labs/own", may: []string{"wasm/lab", "wasm/sim", "wasm/script", "protocols/field", "protocols/maelstrom", "github.com/anishathalye/porcupine"}, noStd: world},
	{dir: "wasm/labs/compare", may: []string{"wasm/lab", "wasm/sim", "wasm/labs/*"}, noStd: world},
	{dir: "wasm/labs/orders", may: []string{"wasm/lab", "wasm/sim"}, noStd: world},
	{dir: "wasm/labs", may: []string{"wasm/lab", "wasm/sim", "wasm/driver", "wasm/labs/messages", "wasm/labs/orders", "wasm/labs/registrynode", "wasm/labs/stompclient", "protocols/*"}, noStd: world},
	{dir: "wasm/script", may: []string{"wasm/script/exact", "github.com/dop251/goja", "github.com/dop251/goja/*"}, noStd: world},
	{dir: "wasm/api/smallcbor", may: []string{"protocols/cborhead"}, noStd: world},
	{dir: "wasm/api", may: []string{"protocols/field", "protocols/cborhead", "wasm/api/smallcbor"}, noStd: world},
	{dir: "wasm/engine/session", may: []string{"wasm/engine/export", "wasm/engine/runs", "wasm/api", "wasm/lab", "wasm/labs", "wasm/sim", "protocols/field"}},
	{dir: "wasm/engine/runs", may: []string{"wasm/api", "wasm/lab", "wasm/sim"}},
	{dir: "wasm/engine/cmdline", may: []string{"wasm/engine/runs", "wasm/api", "wasm/lab", "wasm/sim"}},
	{dir: "wasm/engine/headless", may: []string{"wasm/api", "wasm/lab", "wasm/labs", "wasm/sim", "wasm/engine/cmdline", "wasm/engine/export", "wasm/engine/pcap", "wasm/engine/session"}},
	{dir: "wasm/engine/export", may: []string{"wasm/lab", "wasm/labs", "wasm/sim"}},
	{dir: "wasm/engine/pcap", may: []string{"wasm/sim"}},
	{dir: "wasm/engine/bridge", may: []string{"protocols/thrift", "protocols/thrift/wire", "wasm/api", "wasm/lab", "wasm/labs", "wasm/sim", "wasm/engine/cmdline", "golang.org/x/net/websocket"}},
	{dir: "wasm/engine/worker", may: []string{"wasm/engine/session", "wasm/lab", "wasm/labs", "wasm/api"}},
	{dir: "wasm/engine/judge/servers", may: []string{"protocols/*", "wasm/engine/cmdline", "wasm/engine/labtest", "github.com/twmb/franz-go/pkg/kmsg"}},
	{dir: "wasm/engine/judge", may: []string{"protocols/maelstrom", "wasm/lab", "wasm/labs", "wasm/labs/own", "wasm/sim", "wasm/engine/cmdline", "wasm/engine/headless", "wasm/engine/judge/servers"}},
	{dir: "wasm/engine", may: []string{"wasm/api", "wasm/lab", "wasm/labs", "wasm/engine/*"}},
	{dir: "wasm/page", alone: true, may: []string{"ui", "wasm/engine/worker", "wasm/lab"}},
	{dir: "wasm/page", may: []string{"wasm/page", "wasm/labs/*"}},
	{dir: "wasm/edge", may: []string{"wasm/api", "wasm/lab", "wasm/labs", "wasm/sim", "wasm/engine/headless", "wasm/engine/site", "wasm/edge/*"}},
	{dir: "ui", may: []string{"wasm/api", "protocols/field"}},
}

// Every room may import this one: it is arithmetic, and knows of nothing.
const forAll = "protocols/splitmix"

// Tests may also use the helpers made for them, the library that our own CBOR
// is compared with, and all of the standard library.
var testHelpers = []string{"protocols/prototest", "protocols/machine", "protocols/field", cborLib}

func checkImports(t *tree) []finding {
	var found []finding
	for _, f := range t.goFiles {
		if within(f.dir, "tests") || within(f.dir, "tools") {
			continue // they cross rooms
		}
		i := slices.IndexFunc(rooms, func(r room) bool { return f.dir == r.dir || !r.alone && within(f.dir, r.dir) })
		if i < 0 {
			found = append(found, finding{path: f.path, text: fmt.Sprintf(
				"package %s is in no room; move it into one, or add its room to tests/tidy/imports.go and ARCHITECTURE.md", f.dir)})
			continue
		}
		for _, spec := range f.ast.Imports {
			if text := rooms[i].judge(f, importPath(spec)); text != "" {
				found = append(found, finding{path: f.path, line: t.line(spec), text: text})
			}
		}
	}
	return found
}

// judge returns what is wrong with an import, "" when nothing is.
func (r room) judge(f *goFile, imported string) string {
	own, isOwn := strings.CutPrefix(imported, module+"/")
	switch {
	case isOwn && own == f.dir: // an external test of its own package
		return ""
	case isOwn && own == forAll:
		return ""
	case isOwn || strings.Contains(strings.Split(imported, "/")[0], "."):
		if r.allows(own) || f.test && slices.Contains(testHelpers, own) {
			return ""
		}
		return fmt.Sprintf("%s may not import %s; it may import %s. Move the code to a room that may, or pass what it needs as an argument",
			r.dir, own, orNothing(r.may))
	case !f.test && !slices.Contains(harmless, imported) && slices.ContainsFunc(r.noStd, func(banned string) bool { return within(imported, banned) }):
		return fmt.Sprintf("%s may not import %q: what comes from the machine (time, luck, files, network) is passed in as an argument, so that every run can be repeated",
			r.dir, imported)
	}
	return ""
}

func (r room) allows(imported string) bool {
	return slices.ContainsFunc(r.may, func(pattern string) bool {
		if parent, ok := strings.CutSuffix(pattern, "/*"); ok {
			return imported != parent && within(imported, parent)
		}
		return imported == pattern
	})
}

func orNothing(list []string) string {
	if len(list) == 0 {
		return "nothing but the standard library"
	}
	return strings.Join(list, ", ")
}
