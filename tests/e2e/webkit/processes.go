package webkit

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"grapevine/tests/e2e/browser"
)

// browsers are where the systems that have WebKitGTK put its small browser. The
// folder is called after the version of the library: webkit2gtk-4.1, webkitgtk-6.0.
var browsers = []string{
	"/usr/lib/*/webkit*gtk-*/MiniBrowser",
	"/usr/lib/webkit*gtk-*/MiniBrowser",
	"/usr/libexec/webkit*gtk-*/MiniBrowser",
}

func findBrowser(t browser.T) string {
	t.Helper()
	for _, pattern := range browsers {
		if found, _ := filepath.Glob(pattern); len(found) > 0 {
			return found[0]
		}
	}
	t.Fatalf("no MiniBrowser of WebKitGTK in %s: ./build.sh test installs it or says how", strings.Join(browsers, ", "))
	return ""
}

// keeper runs a program until the shell's input ends, and then ends all that the
// program has started: they are one group. So it ends with the test, however that
// ends, killed or out of time.
const keeper = `"$@" & exec 3>&-; read -r _; trap "" TERM; kill 0; wait`

// keep makes the command that runs a program so.
func keep(t browser.T, program string, args ...string) *exec.Cmd {
	t.Helper()
	return exec.Command("sh", append([]string{"-c", keeper, "sh", browser.Executable(t, program)}, args...)...)
}

// start starts what keep made; it ends with t.
func start(t browser.T, command *exec.Cmd) {
	t.Helper()
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	hold, err := command.StdinPipe()
	if err != nil {
		t.Fatalf("no pipe: %v", err)
	}
	if err := command.Start(); err != nil {
		t.Fatalf("%v does not start: %v", command.Args, err)
	}
	t.Cleanup(func() {
		hold.Close()
		timer := time.AfterFunc(10*time.Second, func() { syscall.Kill(-command.Process.Pid, syscall.SIGKILL) })
		command.Wait()
		timer.Stop()
	})
}

// startScreen starts an X server that draws into memory, and returns its name.
func startScreen(t browser.T) string {
	t.Helper()
	ours, theirs, err := os.Pipe()
	if err != nil {
		t.Fatalf("no pipe: %v", err)
	}
	defer ours.Close()
	// It takes a free number and writes it to file 3.
	screen := keep(t, "Xvfb", "-displayfd", "3", "-screen", "0", fmt.Sprintf("%dx%dx24", width, height), "-nolisten", "tcp")
	screen.ExtraFiles = []*os.File{theirs}
	start(t, screen)
	theirs.Close()
	number, err := bufio.NewReader(ours).ReadString('\n')
	if err != nil {
		t.Fatalf("Xvfb ended before it had a screen: %v", err)
	}
	return ":" + strings.TrimSpace(number)
}

// startDriver starts the program that answers WebDriver, and returns its address.
func startDriver(t browser.T, screen string) string {
	t.Helper()
	home, err := os.MkdirTemp("", "grapevine-webkit-")
	if err != nil {
		t.Fatalf("no folder for WebKit's profile: %v", err)
	}
	t.Cleanup(func() { os.RemoveAll(home) })
	// It takes no port 0, so a free one is looked for here.
	free, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("no free port: %v", err)
	}
	address := free.Addr().String()
	free.Close()
	_, port, _ := net.SplitHostPort(address)
	driver := keep(t, "WebKitWebDriver", "--host=127.0.0.1", "--port="+port)
	driver.Env = append(os.Environ(), "HOME="+home, "XDG_RUNTIME_DIR="+home, "XDG_CACHE_HOME="+home, "XDG_CONFIG_HOME="+home, "XDG_DATA_HOME="+home,
		"DISPLAY="+screen, "GDK_BACKEND=x11", "LIBGL_ALWAYS_SOFTWARE=1",
		// With canvases on the GPU, WebKitGTK 2.50 crashes now and then inside Skia, with which Safari
		// does not draw. Its settings for Skia and for canvases alone leave them there.
		"WEBKIT_DISABLE_COMPOSITING_MODE=1",
		// No desktop: neither its settings nor its helpers for screen readers.
		"DBUS_SESSION_BUS_ADDRESS=disabled:", "GSETTINGS_BACKEND=memory", "NO_AT_BRIDGE=1",
		// Root has no sandbox in most containers, and the pages are our own.
		"WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS=1")
	// When the page's process crashes, the driver answers only "Could not parse script result".
	// What has happened stands on its standard error, which go test shows if a test fails.
	driver.Stderr = os.Stderr
	start(t, driver)
	return "http://" + address
}
