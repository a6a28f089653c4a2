package activemq

import (
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// The kinds of packets, for the eye.
const (
	kindSend uint8 = iota
	kindMessage
	kindAck
	kindNack
	kindReceipt
	kindError
	kindControl
	kindBeat
	kindTransport
	kindTransaction
)

var frameKinds = stompclient.Kinds{
	"SEND": kindSend, "MESSAGE": kindMessage, "ACK": kindAck, "NACK": kindNack, "RECEIPT": kindReceipt, "ERROR": kindError,
	"BEGIN": kindTransaction, "COMMIT": kindTransaction, "ABORT": kindTransaction, "CONNECT": kindControl, "": kindBeat,
}

func marksOf(*sim.Stream) driver.Marks { return frameKinds }

var packetKinds = []lab.Kind{
	kindSend:        {ID: "send", Name: lab.Text{En: "SEND", Zh: "SEND"}, Label: lab.Text{En: "SEND: a message to the broker", Zh: "SEND：把消息发给代理"}, Mark: "S", Color: lab.Orange},
	kindMessage:     {ID: "message", Name: lab.Text{En: "MESSAGE", Zh: "MESSAGE"}, Label: lab.Text{En: "MESSAGE: the broker pushes it to a consumer", Zh: "MESSAGE：代理把消息推送给消费者"}, Mark: "M", Color: lab.Yellow},
	kindAck:         {ID: "ack", Name: lab.Text{En: "ACK", Zh: "ACK"}, Label: lab.Text{En: "ACK: the consumer is done with it", Zh: "ACK：消费者处理完了"}, Mark: "A", Color: lab.Blue},
	kindNack:        {ID: "nack", Name: lab.Text{En: "NACK", Zh: "NACK"}, Label: lab.Text{En: "NACK: it cannot work on it", Zh: "NACK：消费者无法处理"}, Mark: "N", Color: lab.Pink},
	kindReceipt:     {ID: "receipt", Name: lab.Text{En: "RECEIPT", Zh: "RECEIPT"}, Label: lab.Text{En: "RECEIPT: the broker has done what was asked", Zh: "RECEIPT：代理已经办完"}, Mark: "R", Color: lab.Green},
	kindError:       {ID: "error", Name: lab.Text{En: "ERROR", Zh: "ERROR"}, Label: lab.Text{En: "ERROR: the broker refuses", Zh: "ERROR：代理拒绝"}, Mark: "E", Color: lab.Pink},
	kindControl:     {ID: "control", Name: lab.Text{En: "connection", Zh: "连接"}, Label: lab.Text{En: "CONNECT, SUBSCRIBE and the like", Zh: "CONNECT、SUBSCRIBE 等"}, Mark: "C", Color: lab.Orange},
	kindBeat:        {ID: "beat", Name: lab.Text{En: "heart-beat", Zh: "心跳"}, Label: lab.Text{En: "heart-beat: I am still here", Zh: "心跳：我还在"}, Mark: "H", Color: lab.Grey},
	kindTransaction: {ID: "transaction", Name: lab.Text{En: "transaction", Zh: "事务"}, Label: lab.Text{En: "BEGIN, COMMIT and ABORT of a transaction", Zh: "事务的 BEGIN、COMMIT、ABORT"}, Mark: "X", Color: lab.Green},
	kindTransport:   lab.TransportKind,
}

// kinds are those that this run may have.
func (w *world) kinds() (kinds []uint8) {
	p := &w.plan
	for k := range uint8(len(packetKinds)) {
		if k == kindNack && p.refuse == 0 || k == kindBeat && p.heartbeat == 0 || k == kindTransaction && p.answers != inTransaction {
			continue
		}
		kinds = append(kinds, k)
	}
	return kinds
}
