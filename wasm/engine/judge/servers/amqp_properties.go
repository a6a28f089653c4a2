package servers

import (
	"fmt"

	"grapevine/protocols/amqp"
)

func (a *amqpServer) properties() error {
	queue := a.fresh()
	l, err := a.declared(0, queue)
	if err != nil {
		return err
	}
	all := []amqp.Properties{
		{ContentType: "text/plain", Headers: amqp.Table{}.Set("cups", int32(2)).Set("milk", "oat"), DeliveryMode: amqp.Persistent,
			CorrelationID: "order-7", ReplyTo: "the-counter", MessageID: "tea-1", Timestamp: 1_700_000_000, AppID: "judge"},
		{},
		{ContentEncoding: "utf-8", Priority: 3, CorrelationID: "order-8", Type: "refill"},
	}
	const body = "a tea"
	var b []byte
	for _, p := range all {
		b = amqp.AppendMessage(b, l.on, &amqp.BasicPublish{RoutingKey: queue}, &amqp.Message{Properties: p.Encode(), Body: []byte(body)}, l.frameMax)
	}
	if err := l.published(b, queue, len(all)); err != nil {
		return err
	}
	if err := l.consume(queue); err != nil {
		return err
	}
	for i, want := range all {
		var got *amqp.BasicDeliver
		var msg *amqp.Message
		get := func() (err error) {
			got, msg, err = l.delivery(queue, body, false)
			return err
		}
		if i == 0 {
			err = get()
		} else {
			err = a.following(l, get)
		}
		if err != nil {
			return when("messages with properties were published", err)
		}
		if said := otherProperties(msg.Properties, want, all[0].Headers); said != "" {
			right := amqp.AppendMessage(nil, l.on, got, &amqp.Message{Properties: want.Encode(), Body: msg.Body}, l.frameMax)
			return l.beside(right, "message %d of %d %s", i+1, len(all), said)
		}
	}
	return nil
}

// otherProperties says how those that came differ from those that were published; empty: they do
// not. Only headers named in known are compared, in any order: a server may add its own.
func otherProperties(came []byte, want amqp.Properties, known amqp.Table) string {
	got, err := amqp.ReadProperties(came)
	if err != nil {
		return "has properties that cannot be read: " + plain(err)
	}
	has, wants := spelled(got, known), spelled(want, known)
	for i := range wants {
		if has[i] != wants[i] {
			return fmt.Sprintf("comes with %s, and was published with %s", has[i], wants[i])
		}
	}
	return ""
}

// spelled has each property in words, and of the headers those with these names.
func spelled(p amqp.Properties, headers amqp.Table) (all []string) {
	add := func(name string, value any) {
		switch text := fmt.Sprint(value); text {
		case "", "0", "<nil>":
			all = append(all, "no "+name)
		default:
			all = append(all, name+" "+quoted(text))
		}
	}
	p.Arguments(func(name string, value any) {
		switch v := value.(type) {
		case *string:
			add(name, *v)
		case *uint8:
			add(name, *v)
		case *amqp.Time:
			add(name, *v)
		case *amqp.Table:
			for _, h := range headers {
				add("header "+h.Name, v.Get(h.Name))
			}
		}
	})
	return all
}
