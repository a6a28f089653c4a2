package rabbitmq

import (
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
	// maxDefinitions is how many bytes of them an action, and so a link, can bear. Operator
	// policies are not counted: no file is refused because of them.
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
	setup, err := rabbitmq.ReadSetup(file)
	if err == nil {
		err = setup.Definitions.Validate()
	}
	if err != nil {
		return "", explained(err)
	}
	member, b := w.serving()
	if b == nil {
		return "", errNobody
	}
	if err := b.Lacks(setup.Definitions); err != nil {
		return "", explained(err)
	}
	if text := setup.Definitions.Text(false); len(text) > maxDefinitions {
		return "", lab.Say("the definitions have %d KB without users and permissions, and this lab takes %d KB: leave some queues out",
			"除去用户和权限，定义还有 %d KB，而这个实验最多接受 %d KB：请删去一些队列", len(text)>>10, maxDefinitions>>10)
	}
	return fmt.Sprintf("send broker/%d %s %s", member, orderImport, inOneLine(string(setup.Text(false)))), nil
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

// exportFile writes what the cluster has, for a real RabbitMQ.
func (w *world) exportFile() ([]byte, error) {
	_, b := w.serving()
	if b == nil {
		return nil, errNobody
	}
	return b.ExportSetup().Text(true), nil
}

func (s *server) importAll(h *sim.Host, args []string) {
	// It was read before; a broker that has changed since may refuse it.
	setup, err := rabbitmq.ReadSetup([]byte(strings.Join(args[1:], " ")))
	if err == nil {
		err = s.broker.ImportSetup(int64(h.Now()), setup)
	}
	if err != nil && s.broker.Importing() {
		s.orders = append(s.orders, args)
		return
	}
	if err != nil {
		s.w.tell.Advise(s.w.net.Name(s.w.broker(s.member)) + " imports nothing: " + err.Error())
		h.Note(noteImportsNothing, int64(numberOf(&s.w.unimported, explained(err))))
		return
	}
	h.Note(noteImports, 0)
}

// Doubt names what an import leaves out of operator policies.
func (*server) Doubt(args []string) error {
	if args[0] != orderImport {
		return nil
	}
	setup, _ := rabbitmq.ReadSetup([]byte(strings.Join(args[1:], " "))) // Accepts has read it
	passed := setup.PassedOver()
	if len(passed) == 0 {
		return nil
	}
	const most = 3
	said := lab.Text{En: "The import leaves parts of operator policies out.", Zh: "导入时略过了运维策略（Operator Policy）的部分内容。"}
	for _, e := range passed[:min(len(passed), most)] {
		said = lab.Say("%s “%s”: %s.", "%s“%s”：%s。", said, e.Name, translated(e.Why))
	}
	if len(passed) > most {
		said = lab.Say("%s And %d more.", "%s另有 %d 处。", said, len(passed)-most)
	}
	return said
}
