package gossip

import (
	"fmt"
	"strings"

	"grapevine/protocols/field"
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What the labs with stores show of them.

// storeKinds are the messages between stores; gossip/exchange needs the first four.
var storeKinds = []lab.Kind{
	kindPush:     {ID: "push", Name: lab.Text{En: "push", Zh: "推送"}, Label: lab.Text{En: "push: keys, values, versions", Zh: "推送：键、值、版本"}, Mark: "P", Color: lab.Orange},
	kindDigest:   {ID: "digest", Name: lab.Text{En: "digest", Zh: "摘要"}, Label: lab.Text{En: "digest: keys and versions", Zh: "摘要：键和版本"}, Mark: "D", Color: lab.Blue},
	kindReply:    {ID: "reply", Name: lab.Text{En: "reply", Zh: "应答"}, Label: lab.Text{En: "reply: what is newer", Zh: "应答：较新的条目"}, Mark: "R", Color: lab.Green},
	kindWant:     {ID: "want", Name: lab.Text{En: "want", Zh: "索取"}, Label: lab.Text{En: "want: keys asked for", Zh: "索取：想要的键"}, Mark: "W", Color: lab.Blue},
	kindSums:     {ID: "sums", Name: lab.Text{En: "sums", Zh: "哈希"}, Label: lab.Text{En: "hashes of a tree", Zh: "哈希树的一层"}, Mark: "H", Color: lab.Yellow},
	kindChecksum: {ID: "checksum", Name: lab.Text{En: "checksum", Zh: "校验和"}, Label: lab.Text{En: "checksum of everything", Zh: "整库校验和"}, Mark: "C", Color: lab.Yellow},
}

// kinds are the kinds of messages that an exchange of this sort can take: the
// table at the head of gossip.Replica, followed through.
func (c *replicasConfig) kinds() []uint8 {
	switch {
	case c.method == gossip.ByMerkle:
		return []uint8{kindSums, kindDigest, kindReply, kindWant}
	case c.method == gossip.ByChecksum && c.flow == gossip.Give:
		return []uint8{kindChecksum, kindDigest, kindReply}
	case c.method == gossip.ByChecksum:
		return []uint8{kindChecksum, kindDigest, kindWant, kindReply}
	case c.flow == gossip.Take:
		return []uint8{kindDigest, kindReply}
	case c.method == gossip.ByDigest:
		return []uint8{kindDigest, kindWant, kindReply}
	case c.flow == gossip.Give:
		return []uint8{kindPush}
	}
	return []uint8{kindPush, kindReply}
}

// A caption stands for some seconds, in which the next write may come.
var replicaMoments = []lab.Moment{{Note: noteWrite}, {Note: noteSettled},
	{Note: noteCurrent, Words: lab.Text{En: "{node} catches up: it lacks nothing until another node writes.", Zh: "{node} 追上了：在别的节点再写入之前，它的数据全部最新。"}}}

// buttonWrite lets a visitor write at a node.
var buttonWrite = lab.Button{Form: "send {a} write", Label: lab.Text{En: "write a new value of k1", Zh: "给 k1 写一个新值"}}

// maxInspected is how many keys the inspector lists. Of more, it lists those
// that were written again or are not up to date.
const maxInspected = 32

// world puts the pieces together that both labs share. End, Curves and more
// Checks are the lab's own.
func (r *replicas) world(net *sim.Network, finishFrom sim.Time) *lab.World {
	net.Finished = func() bool { return net.Now() >= finishFrom && r.current == r.living && !r.willWrite(net) }
	return &lab.World{
		Net:     net,
		State:   r.state,
		Inspect: func(node sim.NodeID) []lab.Fact { return r.inspect(int(node)) },
		Dissect: func(_ uint8, payload []byte) field.Field { return gossip.DissectExchange(payload) },
		Say:     r.say,
		Why:     r.reasons(),
		Kinds:   r.config.kinds(),
		Metrics: func() []lab.Metric { return r.metrics(net) },
		Checks:  []lab.Check{r.checkEqual(net)},
	}
}

func (r *replicas) state(node sim.NodeID) uint8 {
	switch {
	case r.behind[node] == 0 && r.members[node].Store.Len() > 0:
		return stateCurrent
	case r.members[node].Store.Len() == 0:
		return stateEmpty
	}
	return stateBehind
}

func (r *replicas) inspect(member int) []lab.Fact {
	s := &r.members[member].Store
	facts := []lab.Fact{
		lab.NumberFact(lab.Text{En: "keys", Zh: "键的个数"}, s.Len()),
		lab.NumberFact(lab.Text{En: "not up to date", Zh: "不是最新的键"}, int(r.behind[member])),
		{Label: lab.Text{En: "checksum", Zh: "校验和"}, Value: lab.Plain(fmt.Sprintf("%016x", s.Sum()))},
	}
	list := lab.Fact{Label: lab.Text{En: "store", Zh: "数据"}}
	hidden := 0
	for key, newest := range r.newest {
		e, found := s.Get(keyName(key))
		if r.config.keys > maxInspected && newest.Counter < 2 && e.Version == newest || len(list.Parts) == maxInspected {
			hidden++ // nothing has happened to it, or there is no room
			continue
		}
		value := lab.Text{En: "none", Zh: "无"}
		if found {
			value = sayVersion("%q version %v", "%q，版本 %v", strings.TrimRight(e.Value, filler), e.Version)
		}
		if e.Version != newest {
			en, zh := "; no running node has version ", "；运行中的节点都没有版本 "
			if r.held(key, newest) {
				en, zh = "; elsewhere there is version ", "；别处已有版本 "
			}
			value.En += en + newest.String()
			value.Zh += zh + inChinese(newest)
		}
		list.Parts = append(list.Parts, lab.Fact{Label: lab.Plain(keyName(key)), Value: value})
	}
	if hidden > 0 {
		list.Parts = append(list.Parts, lab.NumberFact(lab.Text{En: "others", Zh: "其余"}, hidden))
	}
	return append(facts, list)
}

// held reports whether some store has a version: it may have gone with its writer's.
func (r *replicas) held(key int, v gossip.Version) bool {
	for member := range r.members {
		if r.version(member, key) == v {
			return true
		}
	}
	return false
}

func (r *replicas) say(e *sim.Event) lab.Text {
	key, v := unpackVersion(e.Value)
	switch e.Code {
	case noteWrite:
		return sayVersion("writes %s, version %v", "写入 %s，版本 %v", keyName(key), v)
	case noteTook:
		return sayVersion("takes %s, version %v", "收下 %s，版本 %v", keyName(key), v)
	case noteSettled:
		return sayVersion("settles a conflict: %s is now version %v", "裁决冲突：%s 现为版本 %v", keyName(key), v)
	case noteMany:
		return lab.Say("takes %d keys", "收下 %d 个键", e.Value)
	case noteCurrent:
		return lab.Text{En: "has the newest of everything", Zh: "数据全部最新"}
	}
	return lab.Text{}
}

// sayVersion fills in a key or a value, and a version.
func sayVersion(en, zh, what string, v gossip.Version) lab.Text {
	return lab.Text{En: fmt.Sprintf(en, what, v), Zh: fmt.Sprintf(zh, what, inChinese(v))}
}

func inChinese(v gossip.Version) string {
	counter, writer, _ := strings.Cut(v.String(), " by ")
	return counter + "（写者 " + writer + "）"
}
