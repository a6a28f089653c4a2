package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// What the cells on the cards mean.

var signNever = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "committed, never done", Zh: "提交了却没处理"}}

// signKey has an offset in it: a sign without a text is read out with the cells of its colour, here those of one key.
// The signs for the looks of a log's records have no colour, and so are read out whatever the key.
var signKey = lab.Sign{Cell: lab.Cell{Text: lab.Plain("7"), Color: lab.Green}, Label: lab.Text{En: "a record, in the colour of its key", Zh: "一条记录，颜色表示它的键"}}

var queueSigns = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Orange, Look: lab.Lit}, Label: lab.Text{En: "is being worked on", Zh: "正在处理"}},
	{Cell: lab.Cell{Color: lab.Blue, Look: lab.Hatched}, Label: lab.Text{En: "done, not acknowledged", Zh: "做完了，还没确认"}},
	{Cell: lab.Cell{Color: lab.Blue, Look: lab.Faded}, Label: lab.Text{En: "acknowledged", Zh: "已确认"}},
	messages.SignCutShort, signNever,
}

var topicSigns = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Grey, Look: lab.Faded}, Label: lab.Text{En: "at the broker: all have read it; at a subscriber: still to be read", Zh: "在代理上：都读过了；在订阅者上：还没读"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "missed for good", Zh: "再也收不到"}},
}

var logSigns = []lab.Sign{
	{Cell: lab.Cell{Text: lab.Plain("★")}, Label: lab.Text{En: "leads the partition; at a consumer: shares out the partitions", Zh: "分区的主副本；在消费者上：组长，负责分配分区"}},
	signKey,
	{Cell: lab.Cell{Look: lab.Faded}, Label: lab.Text{En: "all have read it", Zh: "都读过了"}},
}

var groupSigns = []lab.Sign{
	{Cell: lab.Cell{Text: lab.Plain("★")}, Label: lab.Text{En: "shares out the partitions", Zh: "组长，负责分配分区"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Hatched}, Label: lab.Text{En: "joins, or waits for its share", Zh: "正在加入，或等待分配"}},
	messages.SignCutShort, signNever,
}

var replicaSigns = []lab.Sign{
	{Cell: lab.Cell{Text: lab.Plain("★")}, Label: lab.Text{En: "leads the partition", Zh: "分区的主副本"}},
	{Cell: lab.Cell{Text: lab.Plain("ISR")}, Label: lab.Text{En: "the brokers whose replicas are in sync", Zh: "有同步副本的代理"}},
	{Cell: lab.Cell{Text: lab.Plain("HW")}, Label: lab.Text{En: "high watermark: read is what lies before it", Zh: "高水位：只能读到它之前的记录"}},
	signKey,
	{Cell: lab.Cell{Look: lab.Hatched}, Label: lab.Text{En: "not yet known to be on every replica in sync", Zh: "还不知道是否已复制到所有同步副本"}},
	{Cell: lab.Cell{Look: lab.Crossed}, Label: lab.Text{En: "the leader does not have it", Zh: "主副本没有这条记录"}},
}

var producerSigns = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Lit}, Label: lab.Text{En: "written twice; at the consumer: read again", Zh: "写了两次；在消费者上：又读了一次"}},
	{Cell: lab.Cell{Color: lab.Orange, Look: lab.Hatched}, Label: lab.Text{En: "under way, or in or behind an open transaction", Zh: "在途，或在未结束的事务之中、之后"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "its transaction was aborted", Zh: "事务已中止"}},
}
