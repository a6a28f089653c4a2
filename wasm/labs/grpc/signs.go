package grpc

import "grapevine/wasm/lab"

// signs say what the cells on the cards mean.
var signs = []lab.Sign{
	{Cell: lab.Cell{Look: lab.Lit}, Label: lab.Text{En: "a message is read or worked on", Zh: "正在读取或处理消息"}},
	{Cell: lab.Cell{Look: lab.Hatched}, Label: lab.Text{En: "waits for the other side", Zh: "在等对方"}},
	{Cell: lab.Cell{Look: lab.Faded}, Label: lab.Text{En: "waits for a connection", Zh: "在等连接"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "ended in an error", Zh: "出错结束"}},
}
