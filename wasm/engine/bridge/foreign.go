package bridge

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

// foreign are the protocols that programs bring along and no node speaks. Neither side
// can read the other then: the program says "wrong version number", or waits in vain.
var foreign = []struct {
	begins func(first []byte) bool
	advice string // where it came to is %s
	only   string // what the node speaks; "": any
}{
	{isTLS, "a program speaks TLS to %s, and the nodes do not encrypt: turn TLS off there, as by -plaintext, insecure credentials, or amqp:// in place of amqps://", ""},
	{isOpenWire, "a program speaks OpenWire to %s, as ActiveMQ's JMS clients do, and no node does: take a client that speaks STOMP", ""},
	{isAMQP1, "a program speaks AMQP 1.0 to %s, and no node does: take a client that speaks AMQP 0-9-1, as RabbitMQ's do", ""},
	{isMQTT, "a program speaks MQTT to %s, and no node does: RabbitMQ and ActiveMQ have it beside their own protocols, which are what is here", ""},
	{isPage, "a page opens a WebSocket to %s, which takes none: the nodes of STOMP and AMQP do, and Thrift's with transport=buffered", ""},
	{isStreamProtocol, "a program speaks the protocol that RabbitMQ's streams have of their own to %s, and no node does: read the stream by AMQP 0-9-1, with x-stream-offset", "AMQP"},
	{isSTOMP, "a program speaks STOMP to %s, which has no such plugin: queue/activemq speaks it", "AMQP"},
	{isHTTP, "a program or a browser speaks HTTP to %s: RabbitMQ's management plugin is not here, and the lab's page shows the queues instead", "AMQP"},
	{isHTTP2, "a program speaks HTTP/2 to %s, as those of gRPC and tri:// do, and dubbo:// is spoken there: the providers of rpc/dubbo speak Triple with protocol=tri", "Dubbo"},
	{isDubbo, "a program speaks dubbo:// to %s, and tri:// is spoken there: change the program, or give the bridge protocol=dubbo", "Triple"},
}

// isTLS says whether a connection begins as TLS does: with a handshake's record. No
// protocol of the labs does.
func isTLS(b []byte) bool { return len(b) > 2 && b[0] == 0x16 && b[1] == 3 }

// isOpenWire says whether it begins with OpenWire's first command: behind its length
// the type 1, and a magic word.
func isOpenWire(b []byte) bool { return len(b) > 13 && b[4] == 1 && string(b[5:13]) == "ActiveMQ" }

// isAMQP1 says whether it begins with AMQP 1.0's header, or that of its login.
func isAMQP1(b []byte) bool {
	return bytes.HasPrefix(b, []byte("AMQP\x00\x01\x00\x00")) || bytes.HasPrefix(b, []byte("AMQP\x03\x01\x00\x00"))
}

// isMQTT says whether it begins with MQTT's CONNECT: its type, its length in one byte
// or more, and the protocol's name.
func isMQTT(b []byte) bool {
	rest, isConnect := bytes.CutPrefix(b, []byte{0x10})
	_, n := binary.Uvarint(rest)
	return isConnect && n > 0 && (bytes.HasPrefix(rest[n:], []byte("\x00\x04MQTT")) || bytes.HasPrefix(rest[n:], []byte("\x00\x06MQIsdp"))) // the latter before 3.1.1
}

// isStreamProtocol says whether it begins with the stream protocol's first command: behind
// its length, PeerProperties in version 1. To Kafka the same is a login.
func isStreamProtocol(b []byte) bool {
	return len(b) > 7 && b[0] == 0 && string(b[4:8]) == "\x00\x11\x00\x01"
}

// isSTOMP says whether it begins with STOMP's first frame.
func isSTOMP(b []byte) bool {
	return bytes.HasPrefix(b, []byte("CONNECT\n")) || bytes.HasPrefix(b, []byte("STOMP\n")) || bytes.HasPrefix(b, []byte("CONNECT\r\n"))
}

// isHTTP says whether it begins with a request that asks for something, or brings it.
func isHTTP(b []byte) bool {
	method, _, _ := bytes.Cut(b, []byte(" /"))
	return slices.Contains([]string{"GET", "HEAD", "PUT", "POST", "DELETE"}, string(method))
}

// isHTTP2 and isDubbo say whether it begins with HTTP/2's preface, or Dubbo's magic number.
func isHTTP2(b []byte) bool { return bytes.HasPrefix(b, []byte("PRI * HTTP/2.0")) }
func isDubbo(b []byte) bool { return bytes.HasPrefix(b, []byte("\xda\xbb")) }

// meet looks at what a connection begins with.
func (l *live) meet(member int, first []byte) {
	for _, f := range foreign {
		if (f.only == "" || f.only == l.targets[member].Name) && f.begins(first) {
			l.mu.Lock()
			l.advise(fmt.Sprintf(f.advice, l.play.World.Net.Name(l.targets[member].Node)))
			l.mu.Unlock()
		}
	}
}

// advise tells whoever runs the bridge what is wrong with a program. Programs try again
// and again, and so each sentence is said once.
func (l *live) advise(text string) {
	if !l.advised[text] && len(l.advised) < mostAdvised {
		l.advised[text] = true
		l.tell(text)
	}
}

const mostAdvised = 100 // sentences
