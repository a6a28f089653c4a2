package rabbitmq

import (
	"errors"
	"fmt"
	"strings"
	"unicode"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Definitions, as RabbitMQ exports them, come into a run by an action, and leave it
// as a file.

const (
	definitionsFile = "definitions.json"
	// orderImport has a broker make what the definitions behind it have.
	orderImport = "import"
	// maxDefinitions is how many bytes of them an action, and so a link, can bear.
	maxDefinitions = 64 << 10
)

// serving is a broker that serves clients; nil: none does.
func (w *world) serving() (member int, found *rabbitmq.Broker) {
	w.eachBroker(func(i int, b *rabbitmq.Broker) {
		if found == nil && b.Serves() {
			member, found = i, b
		}
	})
	return member, found
}

var errNobody = lab.Say("no broker serves anybody now: wait a moment, or restart one", "现在没有代理在提供服务：请稍等，或重启一个")

// importFile turns a file into an action that makes what it has.
func (w *world) importFile(file []byte) (do string, err error) {
	d, err := rabbitmq.ReadDefinitions(file)
	if err == nil {
		err = d.Validate()
	}
	if err != nil {
		return "", explained(err)
	}
	member, b := w.serving()
	if b == nil {
		return "", errNobody
	}
	if err := b.Lacks(d); err != nil {
		return "", explained(err)
	}
	text := d.Text(false)
	if len(text) > maxDefinitions {
		return "", lab.Say("the definitions have %d KB without users and permissions, and this lab takes %d KB: leave some queues out",
			"除去用户和权限，定义还有 %d KB，而这个实验最多接受 %d KB：请删去一些队列", len(text)>>10, maxDefinitions>>10)
	}
	return fmt.Sprintf("send broker/%d %s %s", member, orderImport, inOneLine(string(text))), nil
}

// inOneLine writes texts so that they outlast a script, which takes any number of
// spaces for one, and may see an action behind a semicolon.
func inOneLine(text string) string {
	var b strings.Builder
	before := ' '
	for _, r := range text {
		if r == ';' || r == '；' || unicode.IsSpace(r) && (r != ' ' || before == ' ') {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
		before = r
	}
	return b.String()
}

// explained says in both languages which entry cannot be had; the reason is the
// broker's.
func explained(err error) error {
	var entry *rabbitmq.DefinitionError
	if errors.As(err, &entry) {
		what := map[string]string{"exchange": "交换器", "queue": "队列", "binding": "绑定", "policy": "策略", "virtual host": "虚拟主机"}[entry.What]
		return lab.Say("nothing was imported: the "+entry.What+" %q does not work here: %s", "没有导入任何内容："+what+" %q 在这里不可用：%s", entry.Name, entry.Why)
	}
	return lab.Say("nothing was imported: %v", "没有导入任何内容：%v", err)
}

// exportFile writes what the cluster has, for a real RabbitMQ.
func (w *world) exportFile() ([]byte, error) {
	_, b := w.serving()
	if b == nil {
		return nil, errNobody
	}
	return b.Export().Text(true), nil
}

func (s *server) importAll(h *sim.Host, args []string) {
	// It was read before; a broker that has changed since may refuse it.
	if d, err := rabbitmq.ReadDefinitions([]byte(strings.Join(args, " "))); err == nil && s.broker.Serves() && s.broker.Import(int64(h.Now()), d) == nil {
		h.Note(noteImports, 0)
	}
}
