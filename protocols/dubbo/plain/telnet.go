package plain

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/http1"
)

// telnet is a person who types commands, or a program that does.
type telnet struct {
	offer  Offer
	chosen string // the service that cd has made the default, as it was typed
	method string // that was invoked last
}

const prompt = "\r\ndubbo>"

var errExit = errors.New("exit")

func (t *telnet) next(in []byte) (call *dubbo.Invocation, answer string, n int, err error) {
	line, n, err := typed(in)
	if n == 0 || err != nil {
		return nil, "", n, err
	}
	command, rest, _ := strings.Cut(strings.TrimSpace(string(line)), " ")
	switch rest = strings.TrimSpace(rest); {
	case !utf8.Valid(line):
		answer = "The line is not UTF-8: set the terminal to that, on Windows by chcp 65001" + prompt
	case command == "":
		answer = prompt[2:]
	case command == "exit" || command == "quit":
		err = errExit
	case command == "ls":
		answer = t.list(rest) + prompt
	case command == "cd":
		answer = t.choose(rest) + prompt
	case command == "pwd":
		answer = cmp.Or(t.chosen, "/") + prompt
	case command == "invoke":
		if call, answer = t.invoke(rest); call == nil {
			answer += prompt
		}
	case command == "status": // Dubbo's own scripts ask this until a provider is up
		answer = "OK" + prompt
	case strings.Contains(rest, " HTTP/1."):
		err = errExit
		answer = (&http1.Refused{Status: 400, Text: "This port speaks dubbo://, and takes commands by telnet. Triple takes JSON by HTTP."}).Answer()
	case command == "help":
		answer = "ls [-l] [service]\r\ncd service\r\npwd\r\ninvoke [service.]method(JSON, ...)\r\nstatus\r\nexit" + prompt
	default:
		answer = "Unsupported command: " + command + prompt
	}
	return call, answer, n, err
}

func (t *telnet) list(arguments string) string {
	words := strings.Fields(arguments)
	long := slices.Contains(words, "-l")
	service := strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "-l" }), " ")
	name := t.offer.Service + ":" + t.offer.Version
	switch {
	case service == "" && t.chosen != "":
		return "Use default service " + t.chosen + ".\r\n" + t.list(arguments+" "+t.chosen)
	case service == "":
		return "PROVIDER:\r\n" + name
	case t.is(service):
		answer := name + " (as provider):"
		for _, method := range t.offer.Methods {
			if signature := t.offer.Signatures[method]; long && signature != "" {
				method = signature
			}
			answer += "\r\n\t" + method
		}
		return answer
	case greetings(service) != nil:
		return service + " (as provider):\r\n\t" + strings.Join(greetings(service), "\r\n\t")
	}
	return "No such service: " + service
}

// choose makes a service the default. Without one, invoke means the one that is offered.
func (t *telnet) choose(service string) string {
	switch {
	case service == "/" || service == "..":
		service, t.chosen = cmp.Or(t.chosen, t.offer.Service), ""
		return "Cancelled default service " + service + "."
	case t.is(service), greetings(service) != nil:
		t.chosen = service
		return "Used the " + service + " as default.\r\nYou can cancel default service by command: cd /"
	}
	return "No such service " + service
}

// is says whether a person means the service: its short name will do, and so will
// the one with the version, as ls tells it.
func (t *telnet) is(service string) bool {
	full := t.offer.Service
	service = strings.TrimSuffix(service, ":"+t.offer.Version)
	return strings.EqualFold(service, full) || strings.EqualFold(service, full[strings.LastIndexByte(full, '.')+1:])
}

func (t *telnet) invoke(text string) (*dubbo.Invocation, string) {
	method, arguments, ok := strings.Cut(text, "(")
	arguments, ends := strings.CutSuffix(arguments, ")")
	if !ok || !ends {
		return nil, "Invalid parameters, format: service.method(args)"
	}
	method = strings.TrimSpace(method)
	if t.chosen != "" && !strings.Contains(method, ".") {
		method = t.chosen + "." + method
	}
	i := &dubbo.Invocation{Service: t.offer.Service, Method: method}
	if dot := strings.LastIndexByte(method, '.'); dot >= 0 {
		i.Service, i.Method = method[:dot], method[dot+1:]
		if t.is(i.Service) {
			i.Service = t.offer.Service
		} else if name, _, _ := strings.Cut(i.Service, ":"); mayGreet(&dubbo.Invocation{Service: name, Method: i.Method}) {
			i.Service = name // greeters have every version
		}
	}
	list, err := parse(strict("[" + arguments + "]"))
	answer := "Use default service " + i.Service + "."
	i.Arguments = list.Items
	_, greets := demo(i)
	switch {
	case err != nil:
		return nil, "Invalid json argument, cause: " + err.Error()
	case greets:
	case mayGreet(i):
		return nil, answer + "\r\n" + noGreeting(i)
	case i.Service != t.offer.Service && greetings(i.Service) == nil:
		return nil, answer + "\r\nNo such service " + i.Service
	case i.Service != t.offer.Service, !slices.Contains(t.offer.Methods, i.Method) && !strings.HasPrefix(i.Method, "$"):
		return nil, answer + "\r\nNo such method " + i.Method + " in service " + i.Service
	}
	t.method = i.Method
	return i, answer
}

func (t *telnet) result(r dubbo.Result, micros int64) string {
	if r.Threw {
		return fmt.Sprintf("\r\nFailed to invoke method %s, cause: %s: %s%s", t.method, r.Value.Class, dubbo.Message(r.Value), prompt)
	}
	return fmt.Sprintf("\r\nresult: %s\r\nelapsed: %d ms.%s", format(r.Value), micros/1000, prompt)
}

func (t *telnet) refusal(_ dubbo.Status, text string) string { return "\r\n" + text + prompt }
