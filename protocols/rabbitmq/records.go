package rabbitmq

import (
	"grapevine/protocols/amqp"
	"grapevine/protocols/field"
)

// recordTypes are all methods of ownClass, by their numbers, with the names that the
// dissector shows.
var recordTypes = numbered(
	// What is declared, and where it is.
	of[exchangeMade]("declared.exchange"), of[exchangeGone]("declared.exchange-gone"), of[queueMade]("declared.queue"), of[queueGone]("declared.queue-gone"),
	of[bindingMade]("declared.binding"), of[policyMade]("declared.policy"), of[roundTrip]("declared.round-trip"),
	of[mirrorSynced]("declared.mirror-synced"), of[nodeGone]("declared.node-gone"), of[nodeUp]("declared.node-up"), of[queueLed]("declared.queue-led"),
	recordType{"declared.operator-policy", operatorPolicyMade},
	// What the disk has besides.
	of[entryStored]("entry.stored"), of[entryGone]("entry.gone"), of[entryMoved]("entry.moved"), of[entriesMarked]("entry.marked"),
	of[begun]("journal.begun"), of[members]("journal.members"), of[quorumLogged]("quorum.logged"), of[quorumSnapshot]("quorum.snapshot"),
	recordType{"entry.posted", storedPosted}, of[queuesNumbered]("queue.numbered"),
	// What nodes say to one another.
	of[wireCommand]("queue.command"), of[wirePublish]("queue.publish"), of[wireNotice]("queue.notice"), of[wireAnswer]("queue.answer"),
	of[wireDeliver]("queue.deliver"), of[wireConfirmed]("queue.confirmed"), recordType{"queue.post", posted},
	of[hello]("node.hello"), of[join]("node.join"), of[teaching]("node.teaching"), of[taught]("node.taught"), of[side]("node.side"), of[giveUp]("node.give-up"),
	of[clients]("node.clients"), of[alarm]("node.alarm"),
	of[propose]("change.propose"), of[apply]("change.apply"), of[applied]("change.applied"), of[agreed]("change.agreed"),
	of[declined]("change.declined"),
	of[follow]("mirror.follow"), of[keep]("mirror.keep"), of[held]("mirror.held"), of[whole]("mirror.whole"), of[reminder]("mirror.reminder"),
	of[quorumHere]("quorum.here"), of[quorumSaid]("quorum.said"), of[quorumLeads]("quorum.leads"), of[quorumGone]("quorum.gone"),
	of[quorumList]("quorum.list"),
)

// The records of a message that comes from an outbox. Any number makes them such; reading sets the real one.
func posted() amqp.Method       { return &wirePublish{Origin: origin{number: 1}} }
func storedPosted() amqp.Method { return &entryStored{Origin: origin{number: 1}} }

type recordType struct {
	name  string
	makes func() amqp.Method
}

func of[T any, M interface {
	*T
	amqp.Method
}](name string) recordType {
	return recordType{name, func() amqp.Method { return M(new(T)) }}
}

func numbered(types ...recordType) (byNumber [100]recordType) {
	for _, t := range types {
		number := t.makes().ID().Method()
		if byNumber[number].makes != nil {
			panic("rabbitmq: " + t.name + " has the number of " + byNumber[number].name)
		}
		byNumber[number] = t
	}
	return byNumber
}

// typeOf is a record's type; its makes is nil if there is none of that number.
func typeOf(id amqp.ID) (t recordType) {
	if number := int(id.Method()); id.Class() == ownClass.Class() && number < len(recordTypes) {
		t = recordTypes[number]
	}
	return t
}

// records makes a method of ownClass; nil: there is none of that number.
func records(id amqp.ID) amqp.Method {
	if t := typeOf(id); t.makes != nil {
		return t.makes()
	}
	return nil
}

// Dissect is amqp.Dissect for what brokers say to one another.
func Dissect(stream []byte) []field.Field {
	return amqp.DissectWith(stream, func(id amqp.ID) (string, amqp.Method) { return typeOf(id).name, records(id) })
}

// Purpose is what brokers say something to one another for.
type Purpose uint8

// The purposes.
const (
	Keeping    Purpose = iota // that the connection stands, who runs, what is declared
	Forwarding                // between a client of one node and a queue of another
	Copying                   // of messages, to mirrors and to members of quorum queues
)

// PurposeOf tells a method's purpose; ok is false if it is not one that only brokers
// say.
func PurposeOf(id amqp.ID) (p Purpose, ok bool) {
	switch id {
	case (*wireCommand)(nil).ID(), new(wirePublish).ID(), posted().ID(), (*wireNotice)(nil).ID(), (*wireAnswer)(nil).ID(), (*wireDeliver)(nil).ID(), (*wireConfirmed)(nil).ID():
		return Forwarding, true
	case new(entryStored).ID(), storedPosted().ID(), (*entriesMarked)(nil).ID(), (*held)(nil).ID(), (*quorumSaid)(nil).ID():
		return Copying, true
	}
	return Keeping, id&^0xFFFF == ownClass
}
