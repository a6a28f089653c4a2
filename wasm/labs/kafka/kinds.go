package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The kinds of packets, for the eye.
const (
	kindProduce uint8 = iota
	kindAck
	kindFetch
	kindRecords
	kindCopy // between brokers, both ways
	kindGroup
	kindControl
	kindTxn
	kindOther
	kindTransport
)

var clusterKinds = []lab.Kind{
	kindProduce:   {ID: "produce", Name: lab.Text{En: "Produce", Zh: "Produce"}, Label: lab.Text{En: "Produce: records to a leader", Zh: "Produce：把记录发给主副本"}, Mark: "P", Color: lab.Orange},
	kindAck:       {ID: "ack", Name: lab.Text{En: "answer to Produce", Zh: "Produce 的应答"}, Label: lab.Text{En: "answer to Produce: acknowledgement, or error", Zh: "Produce 的应答：确认，或者报错"}, Mark: "A", Color: lab.Green},
	kindFetch:     {ID: "fetch", Name: lab.Text{En: "Fetch", Zh: "Fetch"}, Label: lab.Text{En: "Fetch: a consumer asks for more", Zh: "Fetch：消费者来拉取记录"}, Mark: "F", Color: lab.Blue},
	kindRecords:   {ID: "records", Name: lab.Text{En: "answer to Fetch", Zh: "Fetch 的应答"}, Label: lab.Text{En: "answer to Fetch: records, or none yet", Zh: "Fetch 的应答：记录，或者暂时没有"}, Mark: "R", Color: lab.Yellow},
	kindCopy:      {ID: "copy", Name: lab.Text{En: "copying", Zh: "复制"}, Label: lab.Text{En: "copying: a partition, or the metadata log", Zh: "复制：代理拉取分区或元数据日志"}, Mark: "C", Color: lab.Blue},
	kindGroup:     {ID: "group", Name: lab.Text{En: "group", Zh: "消费者组"}, Label: lab.Text{En: "finding a coordinator; group: join, sync, heartbeat, commit", Zh: "查找协调者；消费者组：加入、同步、心跳、提交"}, Mark: "G", Color: lab.Pink},
	kindControl:   {ID: "control", Name: lab.Text{En: "controllers", Zh: "控制器"}, Label: lab.Text{En: "controllers: votes, registration, heartbeats", Zh: "控制器：投票、注册、心跳"}, Mark: "V", Color: lab.Orange},
	kindTxn:       {ID: "txn", Name: lab.Text{En: "transaction", Zh: "事务"}, Label: lab.Text{En: "a producer's ID; its transactions", Zh: "生产者 ID、事务"}, Mark: "X", Color: lab.Blue},
	kindOther:     {ID: "other", Name: lab.Text{En: "question", Zh: "询问"}, Label: lab.Text{En: "questions: who leads what, which versions", Zh: "询问：主副本在哪里、支持哪些版本"}, Mark: "M", Color: lab.Grey},
	kindTransport: lab.TransportKind,
}

// Some API keys, as the Kafka protocol numbers them.
const (
	apiProduce    = 0
	apiFetch      = 1
	apiCommit     = 8
	apiSync       = 14
	apiProducerID = 22
	apiTxnFirst   = 24 // AddPartitionsToTxn
	apiTxnLast    = 28 // TxnOffsetCommit
	apiVote       = 52
	apiAlter      = 56
	apiRegister   = 62
	apiBeat       = 63
	apiAllocate   = 67
)

// shownKinds are those that this world may have.
func (w *cluster) shownKinds() (kinds []uint8) {
	grouped := false
	for i := range w.plan.consumers {
		grouped = grouped || w.plan.group(i) != ""
	}
	for k := range uint8(len(clusterKinds)) {
		switch {
		case w.plan.brokers == 1 && (k == kindCopy || k == kindControl), !grouped && w.plan.txn == 0 && k == kindGroup,
			w.plan.consumers == 0 && (k == kindFetch || k == kindRecords), !w.plan.produce.Idempotent && w.plan.txn == 0 && k == kindTxn:
		default:
			kinds = append(kinds, k)
		}
	}
	return kinds
}

// kind is that of a request or answer from one node to another.
func (w *cluster) kind(from, to sim.NodeID, api int16, answer bool) uint8 {
	mine, _ := w.split(from)
	theirs, _ := w.split(to)
	switch {
	case api == apiProduce && answer:
		return kindAck
	case api == apiProduce:
		return kindProduce
	case api == apiFetch && mine == roleBroker && theirs == roleBroker:
		return kindCopy
	case api == apiFetch && answer:
		return kindRecords
	case api == apiFetch:
		return kindFetch
	case api >= apiCommit && api <= apiSync:
		return kindGroup
	case api == apiProducerID || api >= apiTxnFirst && api <= apiTxnLast:
		return kindTxn
	case api >= apiVote && api <= apiAlter || api == apiRegister || api == apiBeat || api == apiAllocate:
		return kindControl
	}
	return kindOther
}
