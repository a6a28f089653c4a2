package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"sync"
	"time"
)

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

type body map[string]any

// node handles each message in a goroutine of its own.
type node struct {
	task  string
	wrong bool
	id    string
	all   []string

	mu      sync.Mutex // guards what follows, and standard output
	sent    int
	answers map[int]chan body
	given   int
	seen    []int
	parts   map[string]int
	logs    map[string][]any

	committed body // by log: the offset
}

func main() {
	n := &node{task: os.Args[1], wrong: len(os.Args) > 2, answers: map[int]chan body{}, parts: map[string]int{}, logs: map[string][]any{}, committed: body{}}
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		var m message
		if err := json.Unmarshal(in.Bytes(), &m); err != nil {
			panic(err)
		}
		if to, is := m.Body["in_reply_to"]; is {
			n.mu.Lock()
			n.answers[number(to)] <- m.Body
			n.mu.Unlock()
			continue
		}
		if m.Body["type"] == "init" {
			n.id = m.Body["node_id"].(string)
			for _, id := range m.Body["node_ids"].([]any) {
				n.all = append(n.all, id.(string))
			}
			if n.task == "counter" {
				go n.count()
			}
		}
		go n.handle(m)
	}
}

func number(v any) int { return int(v.(float64)) }

func (n *node) send(to string, b body) {
	line, err := json.Marshal(message{n.id, to, b})
	if err != nil {
		panic(err)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	fmt.Printf("%s\n", line)
}

// rpc returns the answer, nil if another node gives none within a second. A service is never cut off,
// and is waited for: a cas that was only late would append twice.
func (n *node) rpc(to string, b body) body {
	answer := make(chan body, 2) // a network may deliver it twice
	n.mu.Lock()
	n.sent++
	b["msg_id"] = n.sent
	n.answers[n.sent] = answer
	n.mu.Unlock()
	n.send(to, b)
	if to == "lin-kv" {
		return <-answer
	}
	select {
	case a := <-answer:
		return a
	case <-time.After(time.Second):
		return nil
	}
}

func (n *node) others(do func(id string)) {
	for _, id := range n.all {
		if id != n.id {
			do(id)
		}
	}
}

// count tells the others how much was added here.
func (n *node) count() {
	for range time.Tick(200 * time.Millisecond) {
		n.mu.Lock()
		own := n.parts[n.id]
		n.mu.Unlock()
		n.others(func(id string) { n.send(id, body{"type": "part", "value": own}) })
	}
}

func (n *node) handle(m message) {
	b := m.Body
	answer := body{}
	switch b["type"] {
	case "echo":
		if answer["echo"] = b["echo"]; n.wrong {
			answer["echo"] = "what?"
		}
	case "generate":
		n.mu.Lock()
		n.given++
		if answer["id"] = n.given; !n.wrong {
			answer["id"] = fmt.Sprint(n.id, "-", n.given)
		}
		n.mu.Unlock()
	case "broadcast", "hear":
		what := number(b["message"])
		n.mu.Lock()
		isNew := !slices.Contains(n.seen, what)
		if isNew {
			n.seen = append(n.seen, what)
		}
		n.mu.Unlock()
		if isNew && b["type"] == "broadcast" && !n.wrong {
			n.others(func(id string) {
				go func() {
					for n.rpc(id, body{"type": "hear", "message": what}) == nil {
					}
				}()
			})
		}
	case "add":
		n.mu.Lock()
		n.parts[n.id] += number(b["delta"])
		n.mu.Unlock()
	case "part":
		n.mu.Lock()
		if !n.wrong {
			n.parts[m.Src] = number(b["value"])
		}
		n.mu.Unlock()
		return
	case "read":
		n.mu.Lock()
		sum := 0
		for _, part := range n.parts {
			sum += part
		}
		if answer["value"] = sum; n.task == "broadcast" {
			answer = body{"messages": slices.Clone(n.seen)}
		}
		n.mu.Unlock()
	case "send":
		answer["offset"] = n.append(b["key"].(string), b["msg"])
	case "poll":
		all := map[string][][2]any{}
		for key, from := range b["offsets"].(map[string]any) {
			for i, what := range n.log(key) {
				if i >= number(from) {
					all[key] = append(all[key], [2]any{i, what})
				}
			}
		}
		answer["msgs"] = all
	case "commit_offsets":
		n.mu.Lock()
		for key, offset := range b["offsets"].(map[string]any) {
			n.committed[key] = offset
		}
		n.mu.Unlock()
	case "list_committed_offsets":
		n.mu.Lock()
		answer["offsets"] = maps.Clone(n.committed)
		n.mu.Unlock()
	}
	answer["type"], answer["in_reply_to"] = fmt.Sprint(b["type"], "_ok"), b["msg_id"]
	n.send(m.Src, answer)
}

// log is all of a log.
func (n *node) log(key string) []any {
	if n.wrong {
		n.mu.Lock()
		defer n.mu.Unlock()
		return slices.Clone(n.logs[key])
	}
	all, _ := n.rpc("lin-kv", body{"type": "read", "key": key})["value"].([]any)
	return all
}

func (n *node) append(key string, what any) (offset int) {
	if n.wrong { // each node has a log of its own
		n.mu.Lock()
		defer n.mu.Unlock()
		n.logs[key] = append(n.logs[key], what)
		return len(n.logs[key]) - 1
	}
	for {
		log := n.log(key)
		answer := n.rpc("lin-kv", body{"type": "cas", "key": key, "from": log, "to": append(slices.Clone(log), what), "create_if_not_exists": true})
		if answer["type"] == "cas_ok" {
			return len(log)
		}
	}
}
