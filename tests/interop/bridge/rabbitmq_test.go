package bridge

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"grapevine/tests/interop/external"
	"grapevine/wasm/engine/labtest"
)

// TestRabbitMQ: Debian's amqp-tools talk to a virtual cluster, before and after the
// node crashes that has the queue's master.
func TestRabbitMQ(t *testing.T) {
	t.Parallel()
	external.Need(t, "amqp-publish", "amqp-tools")
	cluster := labtest.Start(t, "queue/rabbitmq-mirrors", "messages=1", "delay=0s", "from=0s")
	tool := func(broker int, name string, args ...string) (string, error) {
		out, err := exec.Command(name, append([]string{"-u", "amqp://guest:guest@" + cluster.Nodes[broker].Addr}, args...)...).CombinedOutput()
		return strings.TrimSpace(string(out)), err
	}
	must := func(broker int, name string, args ...string) string {
		t.Helper()
		out, err := tool(broker, name, args...)
		if err != nil {
			t.Fatalf("%s %v: %v\n%s", name, args, err, out)
		}
		return out
	}
	must(2, "amqp-declare-queue", "-q", "q", "-d")
	for _, body := range []string{"hello", "again"} {
		must(0, "amqp-publish", "-r", "q", "-p", "-b", body)
	}
	if got := must(2, "amqp-get", "-q", "q"); got != "hello" {
		t.Errorf("got %q, expected hello", got)
	}
	// The lab's own queue has its master at broker/0, so the next one has it at broker/1.
	cluster.Do("crash broker/1")
	for range 600 { // until a mirror has taken over
		if got, err := tool(2, "amqp-get", "-q", "q"); err == nil && got != "" {
			if got != "again" {
				t.Errorf("got %q after the crash, expected again", got)
			}
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
	t.Error("the second message did not outlast the master")
}

// TestRabbitMQLargeMessage: a large message gets to the mirrors over slow links. It takes
// a few round trips; by windows of 64 KB it would take four minutes at least.
func TestRabbitMQLargeMessage(t *testing.T) {
	t.Parallel()
	addrs := Play(t, "queue/rabbitmq-mirrors", "messages=1", "delay=250ms", "-script", os.DevNull)
	c, err := amqp.Dial("amqp://" + addrs[0])
	if err != nil {
		t.Fatal(err)
	}
	defer c.CloseDeadline(time.Now().Add(time.Second))
	ch, err := c.Channel()
	if err == nil {
		err = ch.Confirm(false)
	}
	if err == nil {
		_, err = ch.QueueDeclare("large", true, false, false, false, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	confirm, err := ch.PublishWithDeferredConfirm("", "large", true, false, amqp.Publishing{Body: make([]byte, 32_000_000)})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithTimeout(t.Context(), 90*time.Second)
	defer stop()
	if safe, err := confirm.WaitContext(ctx); !safe {
		t.Errorf("the message is not confirmed: %v", err)
	}
}
