package rabbitmq

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"grapevine/tests/interop/ports"
)

// programs is where Debian's package has the server and its tools. Those in the path
// would start them as another user.
const programs = "/usr/lib/rabbitmq/bin/"

// real is RabbitMQ itself. Its ports, and those by which its node would speak to
// others, are all on 127.0.0.1.
type real struct {
	t                     testing.TB
	home                  string
	port, dist, epmd, ctl int
	run                   *exec.Cmd
}

func needReal(t testing.TB) {
	t.Helper()
	if _, err := os.Stat(programs + "rabbitmq-server"); err != nil {
		t.Skip("no RabbitMQ here: the real one is not asked (on Debian: apt-get install rabbitmq-server)")
	}
}

// startReal starts the real broker with the virtual host / and those named. All
// of them are the user guest's.
func startReal(t testing.TB, hosts ...string) *real {
	t.Helper()
	needReal(t)
	free := ports.Free(t, 4)
	r := &real{t: t, home: t.TempDir(), port: free[0], dist: free[1], epmd: free[2], ctl: free[3]}
	type object map[string]any
	users := []object{{"name": "guest", "password": "guest", "tags": "administrator"}}
	var vhosts, permissions []object
	for _, host := range append([]string{"/"}, hosts...) {
		vhosts = append(vhosts, object{"name": host})
		permissions = append(permissions, object{"user": "guest", "vhost": host, "configure": ".*", "write": ".*", "read": ".*"})
	}
	definitions, err := json.Marshal(object{"users": users, "vhosts": vhosts, "permissions": permissions})
	if err != nil {
		t.Fatal(err)
	}
	r.write("definitions.json", string(definitions))
	r.write("rabbitmq.conf", fmt.Sprintf("listeners.tcp.1 = %s\nload_definitions = %s\nlog.console = true\nlog.file = false\n", r.addr(), filepath.Join(r.home, "definitions.json")))
	r.write("advanced.config", fmt.Sprintf("[{kernel,[{inet_dist_use_interface,{127,0,0,1}},{inet_dist_listen_min,%d},{inet_dist_listen_max,%[1]d}]}].\n", r.dist))
	r.write("plugins", "[].\n")
	epmd := exec.Command("epmd", "-address", "127.0.0.1", "-port", fmt.Sprint(r.epmd))
	if err := epmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { epmd.Process.Kill(); epmd.Wait() })
	t.Cleanup(r.crash)
	r.start()
	return r
}

func (r *real) write(name, text string) {
	if err := os.WriteFile(filepath.Join(r.home, name), []byte(text), 0o644); err != nil {
		r.t.Fatal(err)
	}
}

func (r *real) addr() string { return fmt.Sprintf("127.0.0.1:%d", r.port) }

func (r *real) start() {
	log, err := os.OpenFile(filepath.Join(r.home, "log"), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o644)
	if err != nil {
		r.t.Fatal(err)
	}
	defer log.Close()
	r.run = exec.Command(programs + "rabbitmq-server")
	r.run.Env = r.env()
	r.run.Dir, r.run.Stdout, r.run.Stderr = r.home, log, log
	if err := r.run.Start(); err != nil {
		r.t.Fatal(err)
	}
	for range 3000 { // on a busy machine it takes minutes
		if strings.Contains(r.log(), "Server startup complete") {
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
	said := r.log()
	r.t.Fatalf("RabbitMQ did not start:\n%s", said[max(0, len(said)-5000):])
}

// env has the server, and rabbitmqctl, know of no other node, file or port.
func (r *real) env() []string {
	at := func(name string) string { return filepath.Join(r.home, name) }
	return []string{"PATH=" + os.Getenv("PATH"), "HOME=" + r.home,
		"RUNNING_UNDER_SYSTEMD=yes",      // the server is then this very process, and hears its signals
		"RABBITMQ_SCHEDULER_BIND_TYPE=u", // else each of its threads waits for one core, whatever runs there
		"RABBITMQ_NODENAME=rabbit@localhost", "RABBITMQ_CONF_ENV_FILE=" + at("none"),
		"RABBITMQ_CONFIG_FILE=" + at("rabbitmq.conf"), "RABBITMQ_ADVANCED_CONFIG_FILE=" + at("advanced.config"), "RABBITMQ_ENABLED_PLUGINS_FILE=" + at("plugins"),
		"RABBITMQ_MNESIA_BASE=" + at("data"), "RABBITMQ_LOG_BASE=" + at("logs"), "RABBITMQ_PID_FILE=" + at("pid"),
		fmt.Sprint("RABBITMQ_DIST_PORT=", r.dist), "ERL_EPMD_ADDRESS=127.0.0.1", fmt.Sprint("ERL_EPMD_PORT=", r.epmd),
		fmt.Sprint("RABBITMQ_CTL_DIST_PORT_MIN=", r.ctl), fmt.Sprint("RABBITMQ_CTL_DIST_PORT_MAX=", r.ctl),
		"ERL_FLAGS=-kernel inet_dist_use_interface {127,0,0,1}"} // for the node that only looks for epmd, and for rabbitmqctl's
}

// rabbitmqctl says something to this server, and returns the answer.
func (r *real) rabbitmqctl(args ...string) string {
	r.t.Helper()
	c := exec.Command(programs+"rabbitmqctl", args...)
	c.Dir, c.Env = r.home, r.env()
	out, err := c.CombinedOutput()
	if err != nil {
		r.t.Fatalf("rabbitmqctl %v: %v\n%s", args, err, out)
	}
	return string(out)
}

func (r *real) log() string {
	b, _ := os.ReadFile(filepath.Join(r.home, "log"))
	return string(b)
}

// stop ends the broker in order: it tells its clients why their connections close.
func (r *real) stop() { r.end(syscall.SIGTERM) }

// crash ends it at once.
func (r *real) crash() { r.end(syscall.SIGKILL) }

func (r *real) end(by os.Signal) {
	if r.run != nil {
		r.run.Process.Signal(by)
		r.run.Wait()
		r.run = nil
	}
}
