package ownrpc

import "grapevine/wasm/lab"

// What the cells on the cards mean.

var (
	signWaits  = lab.Sign{Cell: lab.Cell{Color: lab.Blue, Look: lab.Hatched}, Label: lab.Text{En: "waits for the other side", Zh: "在等对方"}}
	signFailed = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "ended in an error", Zh: "出错结束"}}
	signFound  = lab.Sign{Cell: lab.Cell{Color: lab.Green, Look: lab.Lit}, Label: lab.Text{En: "the entry that was found last", Zh: "最近查到的一项"}}
)

// callSigns end with that of failed calls, which not all labs have.
var callSigns = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Orange, Look: lab.Lit}, Label: lab.Text{En: "where a call is now", Zh: "调用现在到了这里"}},
	signWaits, signFailed,
}

var ioSigns = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Orange}, Label: lab.Text{En: "has work to do: a thread, or a connection in the ready list", Zh: "有事可做：线程，或就绪列表里的连接"}},
	{Cell: lab.Cell{Color: lab.Grey, Look: lab.Hatched}, Label: lab.Text{En: "blocked by a silent client", Zh: "阻塞：客户端没有发来数据"}},
	{Cell: lab.Cell{Color: lab.Yellow, Look: lab.Hatched}, Label: lab.Text{En: "blocked by half a frame", Zh: "阻塞：只收到半个帧"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Hatched}, Label: lab.Text{En: "blocked by the database; at a client: waits too long", Zh: "阻塞：在等数据库；在客户端上：等得太久"}},
	{Cell: lab.Cell{Look: lab.Faded}, Label: lab.Text{En: "has nothing to do", Zh: "没有事做"}},
}
