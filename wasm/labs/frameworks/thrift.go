package frameworks

import (
	"errors"

	"grapevine/protocols/field"
	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/services"
	"grapevine/protocols/thrift/wire"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
)

// Thrift as it is mostly used: the binary protocol in frames, a connection with one
// call at a time, closed after a timeout. Its clients do not ask again, and its
// servers never learn that nobody waits.
var thriftFramework = framework{
	id: "thrift", name: "Thrift", color: lab.Blue, port: 9090, speaks: ", binary, framed",
	client: func(p *plan) clientEnd {
		return &thriftClient{Client: thrift.NewClient(thriftConfig), timeout: int64(p.timeout)}
	},
	server: func(s *serverNode) serverEnd {
		return &thriftServer{Server: thrift.NewServer(thriftConfig), shop: shop{Store: &s.store}}
	},
	dissect: func(said []byte, fromClient bool) []field.Field {
		return thrift.Dissector{Protocol: thriftConfig.Protocol, Transport: thriftConfig.Transport, Describe: services.OrdersProcessor{}.Describe}.Dissect(said, fromClient)
	},
}

var thriftConfig = thrift.Config{Protocol: wire.Binary, Transport: thrift.Framed}

type thriftClient struct {
	*thrift.Client
	timeout int64
	order   int
	over    bool
	queue[clientEvent]
}

func (c *thriftClient) ready() bool { return !c.over }

func (c *thriftClient) place(now int64, order int) {
	c.order = order
	item, count := orders.Goods(order)
	_, err := services.OrdersClient{Client: c.Client}.Place(now, thrift.Options{TimeoutMicros: c.timeout},
		&services.Order{Id: orders.Number(order), Customer: customer, Item: &services.Item{Name: item, Count: count}})
	if err != nil {
		c.add(clientEvent{kind: callEnded, order: order, why: lab.Plain(err.Error())})
		return
	}
	c.add(clientEvent{kind: callSent, order: order})
}

func (c *thriftClient) poll(int64) (clientEvent, bool) {
	for e, ok := c.Client.Poll(); ok; e, ok = c.Client.Poll() {
		switch e.Kind {
		case thrift.Returned:
			end := clientEvent{kind: callEnded, order: c.order}
			switch {
			case errors.Is(e.Err, thrift.ErrTimeout):
				end.why = lab.Text{En: "timed out", Zh: "超时"}
			case errors.Is(e.Err, thrift.ErrLost):
				end.why = lab.Text{En: "connection lost", Zh: "连接断开"}
			case e.Err != nil:
				end.why = lab.Plain(e.Err.Error())
			}
			c.add(end)
			if end.why.En != "" && !c.over {
				c.over = true
				c.add(clientEvent{kind: connEnded})
			}
		case thrift.Ended:
			if !c.over {
				c.over = true
				c.add(clientEvent{kind: connEnded})
			}
		}
	}
	return c.next()
}

type thriftServer struct {
	*thrift.Server
	shop   shop
	calls  uint64
	result thrift.Struct // of the call that poll has returned last
}

func (s *thriftServer) poll(now int64) (serverEvent, bool) {
	for e, ok := s.Server.Poll(); ok; e, ok = s.Server.Poll() {
		if e.Kind == thrift.Ended {
			return serverEvent{kind: peerEnded, why: e.Err}, true
		}
		s.shop.order = nil
		result, err := services.OrdersProcessor{Orders: &s.shop}.Process(&e)
		if err != nil {
			s.Fail(now, err)
			continue
		}
		if s.shop.order == nil { // another function: only programs outside call those
			s.Reply(now, result)
			continue
		}
		s.result = result
		s.calls++
		return serverEvent{kind: callCame, call: s.calls, order: s.shop.order.Id}, true
	}
	return serverEvent{}, false
}

func (s *thriftServer) answer(now int64, _ uint64, _ int64) { s.Reply(now, s.result) }

// shop is a store that says which order it was given last. The work comes later.
type shop struct {
	*services.Store
	order *services.Order
}

func (s *shop) Place(order *services.Order) (*services.Receipt, error) {
	s.order = order
	return s.Store.Place(order)
}
