package rabbitmq

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// For the labs' Corrections: which runs each of them may have changed.

// orOwn is a link's script or, where that is empty, the one that queue/rabbitmq-mirrors may play instead.
func orOwn(script []lab.Action) []lab.Action {
	if len(script) == 0 {
		return masterCrashes
	}
	return script
}

// ofClients says whether an action names producers or consumers, and no broker.
func ofClients(a lab.Action) bool {
	return !strings.Contains(a.Do, "broker") && (strings.Contains(a.Do, "producer") || strings.Contains(a.Do, "consumer"))
}

// wasRun is lab.IsRun for the links to queue/rabbitmq-mirrors from before DiskFirstParam.
func wasRun(v lab.Values, script []lab.Action, settings []lab.Setting, actions []lab.Action) bool {
	return lab.IsRun(v, script, append(slices.Clip(settings), AnswerFirst, oldHandover), actions)
}

// troublesBrokers says whether brokers may leave or come back otherwise than in three presets, whose runs were right.
func troublesBrokers(v lab.Values, script []lab.Action) bool {
	if wasRun(v, script, oneLate, lateMirror("crash broker/0")) || wasRun(v, script, twoPaused, oneOfTwo) || wasRun(v, script, quorumHalves, splits) {
		return false
	}
	link := lab.Physics(v)
	hurried := link.Delay > 20*sim.Millisecond || v.Time("tick") < 2*sim.Second // in the lab's own crash
	hurried = hurried && (v.Int("brokers") > 2 || v.Choice("queue") == "quorum")
	return hurried || link.Loss > 0 || link.Jitter > 0 || lab.Mentions("broker")(v, script)
}

// joinsInTrouble says whether a broker may join one that is alone, or meet others in the midst of a fault.
func joinsInTrouble(v lab.Values, script []lab.Action) bool {
	if wasRun(v, script, twoPaused, oneOfTwo) || wasRun(v, script, quorumHalves, splits) {
		return false
	}
	link := lab.Physics(v)
	if link.Delay > 20*sim.Millisecond || link.Loss > 0 || link.Jitter > 0 || link.Reorder > 0 || v.Time("tick") < 2*sim.Second || v.Int("brokers") == 2 {
		return true
	}
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		return !ofClients(a) && !slices.Contains(masterCrashes, a)
	})
}

// floodsLink says whether producers may fill a link between brokers, which holds 1 MB, and have as much again waiting.
func floodsLink(v lab.Values, _ []lab.Action) bool {
	const framesBytes = 200
	return v.Int("producers") > 1 && v.Int("producers")*v.Int("messages") > (2<<20)/(v.Int("size")+framesBytes)
}

// MayFillJournal says whether so many messages may have a broker begin a new journal, which it does
// from 4 MB on. Each may be stored for several queues.
func MayFillJournal(messages, size int) bool {
	const recordsBytes = 200
	return messages > (1<<20)/(size+recordsBytes)
}

func fillsJournal(v lab.Values, _ []lab.Action) bool {
	return MayFillJournal(v.Int("producers")*v.Int("messages"), v.Int("size"))
}

// MayCrowd says whether so many messages may fill the 256 KiB of a broker's output to one consumer.
// Each may come from several queues.
func MayCrowd(messages, size int) bool {
	const framesBytes = 200
	return messages > (64<<10)/(size+framesBytes)
}

// crowdsConsumer says that of a run. The prefetch holds only for consumers that acknowledge.
func crowdsConsumer(v lab.Values, script []lab.Action, acks bool) bool {
	ahead := v.Int("producers")*v.Int("messages") + len(script)
	if prefetch := v.Int("prefetch"); prefetch > 0 && acks {
		ahead = min(ahead, prefetch)
	}
	return MayCrowd(ahead, v.Int("size"))
}

// outrunsDisk says whether a broker may be briefed before its disk has synced the journal that it began with.
func outrunsDisk(v lab.Values, script []lab.Action) bool {
	return v.Time("delay") < 10*sim.Millisecond || isUneven(v, script)
}

// briefsAgain says whether a broker may be briefed while it has messages, and so begin a new journal,
// otherwise than in the presets, whose runs were right.
func briefsAgain(v lab.Values, script []lab.Action) bool {
	if wasRun(v, script, oneLate, lateMirror("crash broker/0")) || wasRun(v, script, oneLate, lateMirror("send broker/0 stop")) || wasRun(v, script, twoHalves, splits) {
		return false
	}
	return joinsInTrouble(v, script)
}

// missesChanges says whether the senior broker may be lost when only some of the others have heard all from it.
func missesChanges(v lab.Values, script []lab.Action) bool {
	return v.Int("brokers") > 2 && briefsAgain(v, script)
}

// isOneCrash says whether the lab's own crash of the master is all that troubles the brokers.
func isOneCrash(v lab.Values, script []lab.Action) bool {
	return slices.Equal(orOwn(script), masterCrashes) && !mayNeverBegin(v, script)
}

func hasMirrors(v lab.Values, script []lab.Action) bool {
	return v.Choice("queue") == "mirrored" || lab.Mentions("ha-mode")(v, script)
}

// missesMaster says whether a mirrored queue may change its master twice while a mirror stays.
func missesMaster(v lab.Values, script []lab.Action) bool {
	return hasMirrors(v, script) && !isOneCrash(v, script) && missesChanges(v, script) && !lab.IsRun(v, script, append(slices.Clip(twoHalves), oldHandover), splits)
}

// promotesTwice says whether a mirror may hear sooner than its master that a promotion is undone and repeated.
func promotesTwice(v lab.Values, script []lab.Action) bool {
	return missesMaster(v, script) && !lab.IsRun(v, script, twoHalves, splits)
}

// hearsOutOfTurn says whether three or more brokers are in other trouble than one crash or a preset's partition.
func hearsOutOfTurn(v lab.Values, script []lab.Action) bool {
	isSplit := func(halves []lab.Setting) bool {
		return lab.IsRun(v, script, halves, splits) || lab.IsRun(v, script, append(slices.Clip(halves), oldHandover), splits)
	}
	return missesChanges(v, script) && !isOneCrash(v, script) && !isSplit(twoHalves) && !isSplit(quorumHalves)
}

// mistakesSenior says whether a broker may lose the senior one, and turn to one that has given it up.
func mistakesSenior(v lab.Values, script []lab.Action) bool {
	preset := lab.IsRun(v, script, quorumHalves, splits) || lab.IsRun(v, script, append(slices.Clip(quorumHalves), oldHandover), splits)
	return v.Choice("partitions") != "autoheal" && !isOneCrash(v, script) && missesChanges(v, script) && !preset
}

// compactsLog says whether a quorum queue may make a snapshot, which it does from 4,096 entries on.
// A message makes three, and two more whenever it comes back.
func compactsLog(v lab.Values, script []lab.Action) bool {
	return hasQuorum(v, script) && v.Int("producers")*v.Int("messages") > 400
}

func hasQuorum(v lab.Values, script []lab.Action) bool {
	return v.Choice("queue") == "quorum" || importsQuorum(v, script)
}

// electsInTrouble says whether a quorum queue's members may differ in their logs when they elect a leader.
func electsInTrouble(v lab.Values, script []lab.Action) bool {
	return hasQuorum(v, script) && !wasRun(v, script, quorumHalves, splits) && !wasRun(v, script, lab.Settings("queue", "quorum"), nil)
}

// isUneven says whether some packets take longer than others.
func isUneven(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	return link.Loss > 0 || link.Jitter > 0 || link.Reorder > 0 ||
		slices.ContainsFunc([]string{"slow", "lose", "reorder"}, func(verb string) bool { return lab.Mentions(verb)(v, script) })
}

// inheritsUnseen says whether a quorum queue's next leader may have a message that nobody publishes
// again: it counted as lost, or as refused.
func inheritsUnseen(v lab.Values, script []lab.Action) bool {
	return !v.Bool("confirms") || lab.Mentions("producer")(v, script)
}

// mayNeverBegin says whether something may keep the brokers from finding one another at first.
func mayNeverBegin(v lab.Values, script []lab.Action) bool {
	script = orOwn(script)
	delay := v.Time("delay")
	return isUneven(v, script) || v.Time("tick") <= tickDelays*delay || script[0].At <= 10*delay
}

// declaresInTrouble says whether a fault may come while only some brokers know of a queue.
func declaresInTrouble(v lab.Values, script []lab.Action) bool {
	script = orOwn(script)
	byHand := lab.Mentions("-queue")(v, script) || lab.Mentions(orderImport)(v, script)
	return v.Int("brokers") > 2 && (byHand || script[0].At <= 25*v.Time("delay"))
}

// declaresAtShutdown says whether a broker may be shut down while a queue is made.
func declaresAtShutdown(v lab.Values, script []lab.Action) bool {
	if !lab.Mentions(" "+orderStop)(v, script) {
		return false
	}
	byHand := lab.Mentions("-queue")(v, script) || lab.Mentions(orderImport)(v, script)
	return byHand || script[0].At <= 25*v.Time("delay") || isUneven(v, script)
}

// syncsAfterShutdown says whether a broker that has been shut down may be told to synchronise mirrors.
func syncsAfterShutdown(v lab.Values, script []lab.Action) bool {
	stop := slices.IndexFunc(script, func(a lab.Action) bool { return strings.HasSuffix(a.Do, " "+orderStop) })
	return hasMirrors(v, script) && stop >= 0 && lab.Mentions(" "+orderSync)(v, script[stop:])
}

// OrdersAfterStart says whether a lone broker may be told to stop or to import while it starts again.
func OrdersAfterStart(v lab.Values, script []lab.Action) bool {
	start := slices.IndexFunc(script, func(a lab.Action) bool { return strings.HasSuffix(a.Do, " "+orderStart) })
	return start >= 0 && (lab.Mentions(" "+orderStop)(v, script[start:]) || lab.Mentions(orderImport)(v, script[start:]))
}

// ordersUnserved says whether a cluster's broker may be told to synchronise or to import while it does not serve.
func ordersUnserved(v lab.Values, script []lab.Action) bool {
	troubled := mayNeverBegin(v, script)
	for _, a := range script {
		if !strings.HasSuffix(a.Do, " "+orderSync) && !strings.Contains(a.Do, orderImport) {
			troubled = troubled || !ofClients(a)
		} else if troubled || a.At <= 25*v.Time("delay")+50*sim.Millisecond {
			return true
		}
	}
	return false
}

// importsTwice says whether an import with bindings comes after another, which may still be under way.
func importsTwice(v lab.Values, script []lab.Action) bool {
	first := slices.IndexFunc(script, func(a lab.Action) bool { return strings.Contains(a.Do, orderImport) })
	return first >= 0 && lab.Mentions(`"destination"`)(v, script[first+1:])
}

// ImportsBindings says whether a script imports a binding, which a broker refuses if it lacks one end.
func ImportsBindings(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(`"destination"`)(v, script)
}

// ImportsStream says whether a script imports a stream.
func ImportsStream(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(`"stream"`)(v, script)
}

// meetsNewQueue says whether a client may declare a queue that its broker has only just heard of, or
// in the midst of a fault.
func meetsNewQueue(v lab.Values, script []lab.Action) bool {
	if wasRun(v, script, atOnce, nil) {
		return false
	}
	script = orOwn(script)
	delay, tick := v.Time("delay"), v.Time("tick")
	soon := v.Time("from") < 2*tick+10*delay || v.Int("producers") > v.Int("brokers")
	ordered := slices.ContainsFunc([]string{"producer", "-queue", "-exchange", "bind", orderImport}, func(word string) bool { return lab.Mentions(word)(v, script) })
	return soon || ordered || isUneven(v, script) || tick <= tickDelays*delay || script[0].At < 25*delay
}

func lacksConfirms(v lab.Values, _ []lab.Action) bool { return !v.Bool("confirms") }

// delaysConsumers says whether a consumer may take long to subscribe.
func delaysConsumers(v lab.Values, script []lab.Action) bool {
	if wasRun(v, script, twoHalves, splits) || wasRun(v, script, quorumHalves, splits) {
		return false
	}
	return isUneven(v, script) || lab.Mentions("cut")(v, script) || lab.Mentions("duplicate")(v, script) || !v.Bool("recovery") || v.Time("delay") > 100*sim.Millisecond
}

// weighsSides says whether a side of several brokers may have to know its clients for autoheal.
func weighsSides(v lab.Values, script []lab.Action) bool {
	return v.Choice("partitions") == "autoheal" && v.Int("brokers") > 2 && !wasRun(v, script, twoHalves, splits)
}

// PublishesLongName says whether a visitor may publish with an exchange or a key of more than AMQP's 255 bytes.
func PublishesLongName(_ lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		_, names, _ := strings.Cut(a.Do, " "+orderPublish+" ")
		return len(names) > 255
	})
}

// mayRunDry says whether there may come a time when no client has a timer running.
func mayRunDry(v lab.Values, script []lab.Action) bool {
	return !v.Bool("recovery") || v.Time("heartbeat") == 0 || lab.Mentions("producer")(v, script) && lab.Mentions("consumer")(v, script)
}

// lacksCopies says whether a message may go with a connection, or with a broker's memory.
func lacksCopies(v lab.Values) bool { return !v.Bool("confirms") || !v.Bool("persistent") }

// dropsByOrder says whether a visitor may delete a queue, or import one that has limits.
func dropsByOrder(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("delete-queue")(v, script) || lab.Mentions(orderImport)(v, script)
}

// losesDeadLetters says whether a visitor may take the dead letters' exchange, queue or binding away, or import queues that lack them.
func losesDeadLetters(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(" "+deadExchange)(v, script) || lab.Mentions("dead-letter-exchange")(v, script)
}

// pausesLastBroker says whether a broker may be paused while no other one serves.
func pausesLastBroker(v lab.Values, script []lab.Action) bool {
	faults := slices.DeleteFunc(slices.Clone(script), func(a lab.Action) bool {
		return strings.HasPrefix(a.Do, "resume ") || ofClients(a)
	})
	if len(faults) == 1 && strings.HasPrefix(faults[0].Do, "pause broker/") && !strings.ContainsAny(faults[0].Do, "-,") {
		return v.Choice("partitions") != "ignore" || mayNeverBegin(v, script)
	}
	return lab.Mentions("pause ")(v, faults)
}

// endsUnserved says whether a run may end soon after its last broker has ceased to serve. Where all
// have crashed, the clients' heartbeats keep it going.
func endsUnserved(v lab.Values, script []lab.Action) bool {
	minority, gone := v.Choice("partitions") == "pause-minority", 0
	for _, a := range script {
		switch {
		case strings.HasPrefix(a.Do, "restart broker"), a.Do == "heal":
		case !strings.Contains(a.Do, "broker"):
		case strings.Count(a.Do, "broker") == 1 && strings.Contains(a.Do, "broker/") && !strings.ContainsAny(a.Do, "-,"):
			gone++
		default:
			gone += v.Int("brokers")
		}
	}
	if minority {
		return 2*gone >= v.Int("brokers") && !wasRun(v, script, twoPaused, oneOfTwo)
	}
	return gone >= v.Int("brokers") && (heartbeatOf(v) == 0 || lab.Mentions(" stop")(v, script) || lab.Mentions("crash consumer")(v, script))
}

// forgottenUnseen says whether a broker may have stayed down with messages that were in its memory
// alone: they counted as lying in a queue.
func forgottenUnseen(v lab.Values, script []lab.Action) bool {
	return !v.Bool("persistent") && lab.Mentions("broker")(v, script)
}

// beatsBriefly says whether the heartbeat is below a second: older versions of the labs had none then.
func beatsBriefly(v lab.Values, _ []lab.Action) bool {
	return v.Time("heartbeat") > 0 && v.Time("heartbeat") < sim.Second
}

// ImportsLimits says whether a script imports an operator policy, or a policy that may overrule the
// expiry of a quorum queue or the retention of a stream.
func ImportsLimits(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	return has("operator_policy") || has("policies") && (has("quorum") && has("x-expires") || has("stream"))
}

// importsCorrected reports whether a script imports queues that older versions of the labs served
// in another way: those with a limit, or with a single active consumer.
func importsCorrected(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("max-length")(v, script) || lab.Mentions("single-active-consumer")(v, script)
}

// importsQuorum reports whether a script may import a quorum queue.
var importsQuorum = lab.Mentions("quorum")

// dropsExchange reports whether a script may have an imported exchange go with its last binding,
// of which the disk did not hear in older versions of the labs.
func dropsExchange(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(`"auto_delete":true`)(v, script)
}

// From here to troublesConsumers: the runs in which a consumer may subscribe while it works.
// Older versions did so again if the work ended before the broker's answer.

// losesQueue says whether a visitor may take a consumer's queue from it.
func losesQueue(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(" "+orderConsume+" ")(v, script) || lab.Mentions("delete-queue")(v, script)
}

// ReturnsAtWork says whether work on a message may outlast a consumer's connection, and the making of the next.
func ReturnsAtWork(work sim.Time, v lab.Values, script []lab.Action) bool {
	return outlastsDialling(work, v) && (mayFallSilent(v, script) || slices.ContainsFunc(script, endsConnections))
}

// outlastsDialling says whether work takes as long as it does to connect again.
func outlastsDialling(work sim.Time, v lab.Values) bool {
	const handshakeDelays = 10 // five round trips, TCP's among them
	return work >= redialAfter+handshakeDelays*v.Time("delay")
}

// mayFallSilent says whether a node may be given up at any time, as its packets are lost or late.
func mayFallSilent(v lab.Values, script []lab.Action) bool {
	const timely = 200 * sim.Millisecond // well within the shortest heartbeat
	link := lab.Physics(v)
	return link.Loss > 0 || link.Delay+link.Jitter > timely || lab.Mentions("lose")(v, script) || lab.Mentions("slow")(v, script)
}

// endsConnections says whether an action may end those of a consumer that lives on.
func endsConnections(a lab.Action) bool {
	return endsBroker(a) || strings.HasPrefix(a.Do, "cut ") || strings.HasPrefix(a.Do, "pause ")
}

func endsBroker(a lab.Action) bool {
	return strings.Contains(a.Do, "broker") && (strings.HasPrefix(a.Do, "crash ") || strings.HasSuffix(a.Do, " "+orderStop))
}

// troublesConsumers says whether a consumer of a cluster may lose its broker, or its queue's master, while it works.
func troublesConsumers(v lab.Values, script []lab.Action) bool {
	script = orOwn(script)
	from, tick := v.Time("from"), v.Time("tick")
	if mayFallSilent(v, script) || tick <= tickDelays*(v.Time("delay")+v.Time("jitter")) {
		return true
	}
	faults := slices.DeleteFunc(slices.Clone(script), func(a lab.Action) bool { return !endsConnections(a) })
	meets := slices.ContainsFunc(faults, func(a lab.Action) bool {
		if endsBroker(a) && v.Choice("partitions") == "ignore" {
			return a.At > from
		}
		return script[len(script)-1].At+2*tick > from
	})
	masterless := v.Choice("queue") == "single" || len(faults) > 1
	return meets && (masterless || outlastsDialling(v.Time("work"), v))
}

// isOrWasRun is lab.IsRun for links of any version since recoveryParam.
func isOrWasRun(v lab.Values, script []lab.Action, settings []lab.Setting, actions []lab.Action) bool {
	for _, s := range v.Settings(false) {
		if s == AnswerFirst || s == oldHandover {
			settings = append(slices.Clip(settings), s)
		}
	}
	return lab.IsRun(v, script, settings, actions)
}

// mayAllBeOut says whether there may be a time in which no broker serves. It spares the presets, whose runs were right.
func mayAllBeOut(v lab.Values, script []lab.Action) bool {
	if isOrWasRun(v, script, twoPaused, oneOfTwo) || isOrWasRun(v, script, twoHalves, splits) || isOrWasRun(v, script, quorumHalves, splits) {
		return false
	}
	away := 0
	for _, a := range script {
		verb, who, _ := strings.Cut(a.Do, " ")
		switch {
		case !endsBroker(a) && (verb != "pause" || ofClients(a)):
		case strings.HasPrefix(who, "broker/") && !strings.ContainsAny(who, "-,"):
			away++
		default:
			return true
		}
	}
	late := isOrWasRun(v, script, oneLate, lateMirror("crash broker/0")) || isOrWasRun(v, script, oneLate, lateMirror("send broker/0 stop"))
	return away > 1 && !late || v.Choice("partitions") != "ignore" || mayNeverBegin(v, script)
}

// deletesLog says whether a quorum queue or a stream may be deleted, or expire.
func deletesLog(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	return (v.Choice("queue") == "quorum" || has("quorum") || has("stream")) && (has("delete-queue") || has("expires"))
}

// interruptsBinding says whether a client of queue/rabbitmq may lose its connection while it binds the lab's queues.
func interruptsBinding(v lab.Values, script []lab.Action) bool {
	if v.Choice("exchange") == "default" && !v.Bool("dead") {
		return false
	}
	anyTime := v.Time("late") > 0 || isUneven(v, script)
	for _, a := range script {
		if endsConnections(a) && (anyTime || a.At <= 25*v.Time("delay")+50*sim.Millisecond) {
			return true
		}
		anyTime = anyTime || strings.HasPrefix(a.Do, "restart ")
	}
	return mayFallSilent(v, script)
}

// declaresByHand says whether a script has an order that was dropped if its producer had no channel just then.
func declaresByHand(v lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(declarations, func(d declaration) bool { return lab.Mentions(" "+d.word+" ")(v, script) })
}

// publishesByHand says whether a script orders a message. A producer without confirms dropped it if it had no channel.
func publishesByHand(v lab.Values, script []lab.Action) bool {
	return lab.Mentions(" "+orderMore)(v, script) || lab.Mentions(" "+orderPublish+" ")(v, script)
}

// noticesLate says whether a long tick or heartbeat may move a run's time limit. A lone broker has no tick.
func noticesLate(v lab.Values, script []lab.Action, tick sim.Time) bool {
	p := planOf(v)
	p.cluster.TickMicros = int64(tick)
	// The own script of queue/rabbitmq ends before that of the mirrors.
	return p.grace() > messages.Grace && lab.ActsAfter(orOwn(script), sim.Time(p.messages)*(p.every+p.work)+p.spare()-p.grace())
}
