package rabbitmq

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
)

// Why definitions are refused, in both languages. The broker gives its reasons in English alone.

// explained says which entry cannot be had, and why.
func explained(err error) lab.Text {
	var entry *rabbitmq.DefinitionError
	if !errors.As(err, &entry) {
		return lab.Say("nothing was imported: %s", "没有导入任何内容：%s", translated(err.Error()))
	}
	name := lab.Plain(entry.Name)
	if place, lacksName := strings.CutPrefix(entry.Name, "number "); lacksName {
		name.Zh = "第 " + place + " 项"
	}
	return lab.Say("nothing was imported: the %s %q does not work here: %s", "没有导入任何内容：%s %q 在这里不可用：%s", translated(entry.What), name, translated(entry.Why))
}

// translated adds the Chinese to a broker's words. Those that brokerPhrases lacks stay English.
func translated(en string) lab.Text {
	for _, phrase := range brokerPhrases {
		pattern := regexp.MustCompile("(?s)^" + strings.NewReplacer("%s", "(.*)", "%v", "(?P<phrase>.*)").Replace(regexp.QuoteMeta(phrase.En)) + "$")
		parts := pattern.FindStringSubmatch(en)
		if parts == nil {
			continue
		}
		if i := pattern.SubexpIndex("phrase"); i > 0 {
			parts[i] = translated(parts[i]).Zh
		}
		var values []any
		for _, part := range parts[1:] {
			values = append(values, part)
		}
		return lab.Text{En: en, Zh: fmt.Sprintf(phrase.Zh, values...)}
	}
	return lab.Plain(en)
}

// In brokerPhrases, %s stays as it is and %v is another phrase. The first that fits counts.
var brokerPhrases = []lab.Text{
	{En: "exchange", Zh: "交换器"},
	{En: "queue", Zh: "队列"},
	{En: "binding", Zh: "绑定"},
	{En: "policy", Zh: "策略"},
	{En: "virtual host", Zh: "虚拟主机"},
	// The file.
	{En: "the file is in no encoding known here: save it as UTF-8", Zh: "无法识别文件的编码：请另存为 UTF-8"},
	{En: "these are no definitions as RabbitMQ exports them", Zh: "这不是 RabbitMQ 导出的定义文件"},
	{En: "these are no definitions as RabbitMQ exports them: what they say of each %v is no list", Zh: "这不是 RabbitMQ 导出的定义文件：其中的%v不是列表"},
	{En: `the file has the virtual hosts %s, and no "/": leave one of them in it`, Zh: `文件里有虚拟主机 %s，却没有 "/"：请只保留其中一个`},
	{En: "%s at most %s exchanges and as many queues are allowed", Zh: "交换器和队列各自最多只能有 %[2]s 个"},
	{En: "line %s is no JSON: %v", Zh: "第 %s 行不是合法的 JSON：%v"},
	{En: "there is more behind its end", Zh: "结尾之后还有内容"},
	{En: "it is nested too deep", Zh: "嵌套太深"},
	{En: "a value is missing", Zh: "缺少一个值"},
	{En: "a %s is missing", Zh: "缺少 %s"},
	{En: "a text has a line break, or another sign that is to be escaped", Zh: "字符串里有换行或其他需要转义的字符"},
	{En: "a text has no end", Zh: "字符串没有结束"},
	{En: "a text has a backslash before what needs none", Zh: "字符串里有多余的反斜杠"},
	{En: `a text has a \u without four digits`, Zh: `字符串里的 \u 后面不是四位十六进制数`},
	// Policies.
	{En: "its pattern %s cannot be read: %s", Zh: "无法解析它的 pattern %[1]s：应为 Go 语法的正则表达式"},
	{En: "no policy can set %s: declare the queue with the argument %s", Zh: "策略不能设置 %s：请在声明队列时使用参数 %s"},
	{En: "it sets %s in a way that is not known here", Zh: "这里不支持它对 %s 的设置"},
	{En: "it cannot set %s in RabbitMQ 3.10", Zh: "在 RabbitMQ 3.10 里，它不能设置 %s"},
	{En: "its definition sets nothing", Zh: "它的 definition 是空的"},
	{En: "its %s needs an ha-mode", Zh: "它的 %s 需要和 ha-mode 一起设置"},
	{En: "its %s is missing, expected %v", Zh: "它缺少 %s，应为%v"},
	{En: "its %s is %s, expected %v", Zh: "它的 %s 是 %s，应为%v"},
	{En: "one of %s", Zh: "以下之一：%s"},
	{En: "a whole number", Zh: "整数"},
	{En: `none with the ha-mode "all"`, Zh: `空，因为 ha-mode 是 "all"`},
	{En: "a number of copies, 1 or more", Zh: "副本数，至少是 1"},
	{En: "a list of nodes' names", Zh: "节点名称的列表"},
	{En: "a regular expression in Go's syntax", Zh: "符合 Go 语法的正则表达式"},
	{En: "an object with limits", Zh: "列出各项上限的对象"},
	// Other entries.
	{En: "it is no object", Zh: "它不是 JSON 对象"},
	{En: "it has no name", Zh: "它没有名称"},
	{En: "it is not there", Zh: "它不存在"},
	{En: "its %s cannot be %s", Zh: "它的 %s 不能是 %s"},
	{En: "there is no exchange type %s here, as it comes with a plugin", Zh: "这里没有交换器类型 %s，它由插件提供"},
	{En: "there is no exchange %s", Zh: "交换器 %s 不存在"},
	{En: "there is no queue %s", Zh: "队列 %s 不存在"},
	{En: "a %s queue is durable, and not auto-delete", Zh: "%s 类型的队列必须是 durable，且不能是 auto-delete"},
	// A queue's arguments.
	{En: "invalid arg '%s': it %v", Zh: "参数 %s 无效：它%v"},
	{En: "is none of a %s queue's", Zh: "不适用于 %s 类型的队列"},
	{En: "is none of %s, %s and %s", Zh: "应为 %s、%s 或 %s"},
	{En: "is neither %s nor %s", Zh: "应为 %s 或 %s"},
	{En: "is no name of an exchange", Zh: "不是交换器的名称"},
	{En: "is no routing key", Zh: "不是路由键"},
	{En: "is no time like 7D or 12h", Zh: "不是 7D、12h 这样的时长"},
	{En: "is no number", Zh: "不是数字"},
	{En: "is %s, expected %s to %s", Zh: "是 %s，应在 %s 到 %s 之间"},
	{En: "needs an x-dead-letter-exchange", Zh: "需要和 x-dead-letter-exchange 一起设置"},
}
