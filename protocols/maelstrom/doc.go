// Package maelstrom has the messages of Maelstrom, a workbench in which students write
// nodes of distributed systems, and its services: a map that all nodes can ask.
//
// A message is one line of JSON:
//
//	{"src":"c1","dest":"n0","body":{"type":"echo","msg_id":1,"echo":"hi"}}
//
// An answer's body has in_reply_to, the msg_id that it answers. What went wrong is told by
// the type error, with one of the codes of errors.go.
//
// KV is the machine of the services lin-kv and seq-kv, LWW that of lww-kv, and TSO that of
// lin-tso. They answer each message at once, and there is nothing to wait for:
//
//	kv := &maelstrom.KV{Stale: true}
//	answer := kv.Answer("n0", body, draw)
//
// Students' nodes run in wasm/labs/own, and as processes of their own by ./build.sh judge.
package maelstrom
