package activemq

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"grapevine/protocols/activemq/activemqtest"
	"grapevine/tests/interop/external"
	"grapevine/tests/interop/ports"
)

// jars are those that Debian's ActiveMQ needs for STOMP and a store, as patterns
// of file names.
var jars = strings.Fields(`activemq-broker activemq-client activemq-console activemq-kahadb-store activemq-openwire-legacy activemq-stomp
	activemq-jaas activemq-protobuf slf4j-api slf4j-simple geronimo-jms_1.1_spec jackson-core jackson-databind jackson-annotations
	geronimo-j2ee-management-1.1-spec geronimo-jta-1.2-spec commons-logging hawtbuf* jms* javax.management.j2ee*
	activemq-spring xbean-spring spring3-core spring3-beans spring3-context spring3-expression spring3-aop`)

// settings is ActiveMQ's own configuration file.
const settings = `<beans xmlns="http://www.springframework.org/schema/beans" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="
	http://www.springframework.org/schema/beans http://www.springframework.org/schema/beans/spring-beans.xsd
	http://activemq.apache.org/schema/core http://activemq.apache.org/schema/core/activemq-core.xsd">
<broker xmlns="http://activemq.apache.org/schema/core" brokerName="real" useJmx="false" persistent="%t" dataDirectory="data">
%s<systemUsage><systemUsage><memoryUsage><memoryUsage limit="%d"/></memoryUsage>%s</systemUsage></systemUsage>%s
<transportConnectors><transportConnector uri="stomp://%s"/></transportConnectors>
</broker></beans>`

// real is ActiveMQ Classic on a port of 127.0.0.1.
type real struct {
	t       testing.TB
	home    string
	port    int
	options activemqtest.Options
	run     *exec.Cmd
}

// needReal skips a test where there is no ActiveMQ.
func needReal(t testing.TB) {
	t.Helper()
	external.Need(t, "java", "activemq default-jre-headless")
	if _, err := os.Stat("/usr/share/java/activemq-stomp.jar"); err != nil {
		t.Skip("no ActiveMQ here: the real one is not asked (on Debian: apt-get install activemq)")
	}
}

// startReal starts the real broker, as a script wants it.
func startReal(t testing.TB, options activemqtest.Options) *real {
	t.Helper()
	needReal(t)
	r := &real{t: t, home: t.TempDir(), port: ports.Free(t, 1)[0], options: options}
	t.Cleanup(r.stop)
	r.start()
	return r
}

func (r *real) addr() string { return fmt.Sprintf("127.0.0.1:%d", r.port) }

func (r *real) start() {
	var path []string
	for _, jar := range jars {
		found, _ := filepath.Glob("/usr/share/java/" + jar + ".jar")
		path = append(path, found...)
	}
	file := filepath.Join(r.home, "broker.xml")
	var store, limits, temp string
	if n := r.options.DiskBytes; n > 0 { // whole files count against the limits, so they have to be small
		store = `<persistenceAdapter><kahaDB directory="data/store" journalMaxFileLength="65536"/></persistenceAdapter>`
		limits = fmt.Sprintf(`<storeUsage><storeUsage limit="%d"/></storeUsage><tempUsage><tempUsage limit="%[1]d"/></tempUsage>`, n)
		temp = `<tempDataStore><pListStoreImpl directory="data/temp" journalMaxFileLength="65536"/></tempDataStore>`
	}
	text := fmt.Sprintf(settings, r.options.Persistent, store, r.options.MemoryBytes, limits, temp, r.addr())
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		r.t.Fatal(err)
	}
	log, err := os.Create(filepath.Join(r.home, "log"))
	if err != nil {
		r.t.Fatal(err)
	}
	defer log.Close()
	r.run = exec.Command("java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-Dactivemq.home="+r.home, "-Dactivemq.base="+r.home, "-cp", strings.Join(path, ":"),
		"org.apache.activemq.console.Main", "start", "xbean:file:"+file)
	r.run.Dir, r.run.Stdout, r.run.Stderr = r.home, log, log
	if err := r.run.Start(); err != nil {
		r.t.Fatal(err)
	}
	for range 600 {
		if r.greets() {
			return
		}
		if strings.Contains(r.log(), "ERROR: ") {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	r.t.Fatalf("ActiveMQ did not start:\n%s", r.log())
}

// greets connects once: the first greeting takes the broker a second.
func (r *real) greets() bool {
	c, err := net.Dial("tcp", r.addr())
	if err != nil {
		return false
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(patience))
	io.WriteString(c, "CONNECT\n\n\x00")
	_, err = c.Read(make([]byte, 1))
	return err == nil
}

func (r *real) log() string {
	b, _ := os.ReadFile(filepath.Join(r.home, "log"))
	return string(b)
}

// stop ends the broker at once, as a crash does.
func (r *real) stop() {
	if r.run != nil {
		r.run.Process.Kill()
		r.run.Wait()
		r.run = nil
	}
}

// defaults are the real broker's own, but for less memory.
var defaults = activemqtest.ReadOptions("")
