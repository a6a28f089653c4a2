package kafka

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// For the labs' Corrections: which runs each of them may have changed.

// waitsOrLeaves reports whether a run with one broker may differ from what it was up to Grapevine 1.7:
// its clients wait longer (slow_links.go), or a consumer leaves whom a fault may have cost its group.
func waitsOrLeaves(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	leaves := slices.ContainsFunc(script, func(a lab.Action) bool { return strings.HasSuffix(a.Do, " leave") })
	faults := slices.ContainsFunc(script, func(a lab.Action) bool { return !strings.HasPrefix(a.Do, "send ") })
	return beyond(link, nearClients) > 0 || leaves && (faults || v.Ratio("loss") > 0)
}

// correctedCluster is waitsOrLeaves for labs with several brokers, whose timeouts for one another have grown too.
func correctedCluster(v lab.Values, script []lab.Action) bool {
	return waitsOrLeaves(v, script) || v.Int("brokers") > 1 && beyond(lab.Physics(v), nearBrokers) > 0
}

// reorderedBeyond reports whether timeouts that suit this delay have grown for the many packets that a link reorders.
func reorderedBeyond(link sim.Link, near sim.Time) bool {
	return link.Reorder > messages.FewReordered && beyond(link, near) > 0
}

// Reordered is the Touches for runs with one broker whose timeouts have grown because their link reorders packets.
func Reordered(v lab.Values, _ []lab.Action) bool {
	return reorderedBeyond(lab.Physics(v), nearClients)
}

// reorderedCluster is Reordered for labs with several brokers.
func reorderedCluster(v lab.Values, script []lab.Action) bool {
	return Reordered(v, script) || v.Int("brokers") > 1 && reorderedBeyond(lab.Physics(v), nearBrokers)
}

// longWork reports whether a run whose consumers work so long on a record may differ from what it
// was: neither its end nor a rebalance waited for that work.
func longWork(each sim.Time) bool { return each > quickWork }

// longOrUncommitted is the same for labs whose consumers may never commit: such a run ended
// before they read again.
func longOrUncommitted(v lab.Values, _ []lab.Action) bool {
	return longWork(v.Time("work")) || commitOf(v) == commitNever
}

// owedCommits reports whether a run may have ended while a group owed commits, and so before it
// read those records again. Not so if the network is good, and no more happens than that consumers
// restart, or crash while every partition still has work to come: before busy.
func owedCommits(v lab.Values, script []lab.Action, busy sim.Time) bool {
	link := lab.Physics(v)
	return link.Loss > 0 || link.Delay+link.Jitter > 100*sim.Millisecond || slices.ContainsFunc(script, func(a lab.Action) bool {
		verb, who, _ := strings.Cut(a.Do, " ")
		reads := strings.Contains(who, "consumer") || strings.Contains(who, "pull")
		return !reads || verb != "restart" && (verb != "crash" || a.At >= busy)
	})
}

// forgotten reports whether a group may have forgotten a member that still ran. A static one stopped
// for good if it joined anew before its last commit had come.
func forgotten(v lab.Values, script []lab.Action) bool {
	return owedCommits(v, script, sim.Forever) || bulky(v, script)
}

// Recommitted is the Touches for runs in which a member may have repeated a commit of a generation that
// it had lost. That takes two mishaps: its group forgets it, and then the commit gets no answer.
func Recommitted(v lab.Values, script []lab.Action) bool {
	link, mishaps := lab.Physics(v), 0
	if link.Delay+link.Jitter > 100*sim.Millisecond {
		mishaps++
	}
	for _, a := range script {
		switch verb, who, _ := strings.Cut(a.Do, " "); {
		case verb == "slow", verb == "lose":
			return true
		case verb == "cut", verb == "pause", verb == "crash" && strings.Contains(who, "broker"):
			mishaps++
		}
	}
	return link.Loss > 0 || mishaps > 1
}

// stalled reports whether a run may have ended while losses held up a consumer.
func stalled(v lab.Values, _ []lab.Action) bool { return lab.Physics(v).Loss > 0 }

// stalledByScript is the same for the losses and delays of a script.
func stalledByScript(_ lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		return strings.HasPrefix(a.Do, "lose ") || strings.HasPrefix(a.Do, "slow ") && !strings.HasPrefix(a.Do, "slow disk ")
	})
}

// lateRequests reports whether a run may have ended before a producer's last request was written and
// read. Not so if the network is good, and brokers only crash or lose sight of one another.
func lateRequests(v lab.Values, script []lab.Action) bool {
	return lab.Physics(v).Loss > 0 || slices.ContainsFunc(script, func(a lab.Action) bool {
		verb, who, _ := strings.Cut(a.Do, " ")
		return verb == "crash" && strings.HasPrefix(who, "producer") ||
			slices.Contains([]string{"cut", "lose", "slow", "pause"}, verb) && strings.Count(who, "broker") < 2
	})
}

// busyUntil is until when every partition has work to come, in labs whose records go to the
// partitions in turn; 0 if records have keys.
func busyUntil(v lab.Values, work sim.Time) sim.Time {
	if v.Int("keys") > 0 {
		return 0
	}
	records, partitions := v.Int("records"), v.Int("partitions")
	return max(sim.Time(records-partitions)*v.Time("every"), quickFirstJoin+sim.Time(records/partitions)*work)
}

// earlyJoin reports whether a consumer may have been told to join while it was leaving, which it
// ignored. Without faults it has left when its work is done and a few packets have passed.
func earlyJoin(v lab.Values, script []lab.Action, work sim.Time) bool {
	link := lab.Physics(v)
	takes := work + 10*(link.Delay+link.Jitter) + quickFirstJoin + sim.Second
	good := link.Loss == 0 && !slices.ContainsFunc(script, func(a lab.Action) bool { return !strings.HasPrefix(a.Do, "send ") })
	return slices.ContainsFunc(script, func(join lab.Action) bool {
		return strings.HasSuffix(join.Do, " "+orderJoin) && slices.ContainsFunc(script, func(a lab.Action) bool {
			return tellsToLeave(a) && a.At <= join.At && (!good || join.At < a.At+takes)
		})
	})
}

func tellsToLeave(a lab.Action) bool {
	return strings.HasSuffix(a.Do, " "+orderClose) || strings.HasSuffix(a.Do, " "+orderLeave)
}

// earlyJoins is earlyJoin where all consumers work equally long.
func earlyJoins(v lab.Values, script []lab.Action) bool { return earlyJoin(v, script, v.Time("work")) }

// leavesAtOnce reports whether a consumer may have taken further records while it was leaving.
var leavesAtOnce = lab.Mentions(orderLeave)

// leavesBy reports whether a consumer is told to leave by an instant. In older versions, one whose
// time to join was still to come joined all the same.
func leavesBy(script []lab.Action, joins sim.Time) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		return a.At <= joins && tellsToLeave(a)
	})
}

// leavesUnopened is leavesBy where consumers wait until all brokers may lead, which the links, the
// disks and faults can put off for any time.
func leavesUnopened(_ lab.Values, script []lab.Action) bool { return leavesBy(script, sim.Forever) }

// lateCommits is owedCommits where all consumers work equally long.
func lateCommits(v lab.Values, script []lab.Action) bool {
	return owedCommits(v, script, busyUntil(v, v.Time("work")))
}

// lateRepeats reports whether a run may have ended while a group was about to read uncommitted records again.
func lateRepeats(v lab.Values, script []lab.Action) bool {
	if lab.Mentions("crash broker")(v, script) && !lab.Mentions("restart")(v, script) {
		return false
	}
	return forgotten(v, script) || lateCommits(v, script) || commitOf(v) == commitNever
}

// bulky reports whether a run has so many bytes for its links that clients may have given up what
// was still on its way.
func bulky(v lab.Values, _ []lab.Action) bool {
	return fetching(lab.Physics(v), v.Int("producers")*v.Int("records"), v.Int("size"), v.Int("partitions")) > 0
}

// renumbered is the Touches for runs in which an idempotent producer may have given a batch up
// after two minutes, and sent the next ones under new numbers: a fault lasts, or losses are heavy.
// Where the only broker is gone for good, nobody got them.
func renumbered(several bool) func(lab.Values, []lab.Action) bool {
	return func(v lab.Values, script []lab.Action) bool {
		return v.Ratio("loss") >= sim.Certain/5 || slices.ContainsFunc(script, func(a lab.Action) bool {
			verb, who, _ := strings.Cut(a.Do, " ")
			undo, fault := undoes[verb]
			if !fault || strings.HasPrefix(who, "consumer") {
				return false
			}
			end := slices.IndexFunc(script, func(b lab.Action) bool { return b.At >= a.At && (b.Do == undo || b.Do == undo+" "+who) })
			if end < 0 {
				return several || verb == "slow" || verb == "lose"
			}
			return script[end].At > a.At+60*sim.Second
		})
	}
}

// leadsAgain reports whether a broker that restarted may have come to lead, while a follower still
// waited for a Fetch that the crash had swallowed. Not so if the network is good, and no more befalls
// the brokers than the crash of one: another leads from then on.
func leadsAgain(v lab.Values, script []lab.Action) bool {
	faults := slices.DeleteFunc(slices.Clone(script), func(a lab.Action) bool {
		verb, who, _ := strings.Cut(a.Do, " ")
		client := strings.HasPrefix(who, "consumer") || strings.HasPrefix(who, "producer")
		return client || verb == "restart" || verb == "heal" || verb == "resume"
	})
	one := len(faults) == 1 && strings.HasPrefix(faults[0].Do, "crash broker/") && !strings.ContainsAny(faults[0].Do, "-,")
	link := lab.Physics(v)
	return v.Int("brokers") > 1 && lab.Mentions("restart")(v, script) && len(faults) > 0 && (!one || link.Loss > 0 || beyond(link, nearBrokers) > 0)
}

// crashesAfterTruncation reports whether a broker may have crashed that had cut its log while the disk
// was writing: bytes that were never written survived. Logs are cut after a fault has changed a leader.
func crashesAfterTruncation(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	bad := link.Loss > 0 || beyond(link, nearBrokers) > 0 || bulky(v, script)
	return v.Int("brokers") > 1 && slices.ContainsFunc(script, func(crash lab.Action) bool {
		return strings.HasPrefix(crash.Do, "crash broker") && (bad || slices.ContainsFunc(script, func(a lab.Action) bool {
			return a.At < crash.At && strings.Contains(a.Do, "broker")
		}))
	})
}

// pausedLeads reports whether a run may end with a paused leader that nobody has deposed: it counted as
// a leader. Not so if the network is good, and no more happens than that one of three or more is paused.
func pausedLeads(v lab.Values, script []lab.Action) bool {
	one := len(script) == 1 && strings.HasPrefix(script[0].Do, "pause broker/") && !strings.ContainsAny(script[0].Do, "-,")
	link := lab.Physics(v)
	return lostForGood(script, 0, "pause") && (!one || v.Int("brokers") < maxVoters || link.Loss > 0 || beyond(link, nearBrokers) > 0)
}

// readsInstead reports whether a consumer may have read records in the place of lost ones that it had
// read, and then read them again or seen them go: the checks knew only the first at each offset.
func readsInstead(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	spared := !lab.Mentions("broker")(v, script) && v.Choice("faults") != "random" && link.Loss == 0 && beyond(link, nearBrokers) <= 0 ||
		lab.IsRun(v, script, uncleanPair, oneAfterTheOther) || lab.IsRun(v, script, unsynced, allAtOnce)
	return (v.Bool("unclean") || !v.Bool("sync")) && !spared
}

// slowVotes reports whether controllers may have given elections up while the votes were still on
// their way to a disk, or through the network.
func slowVotes(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	return v.Int("brokers") > 1 && (link.Loss > 0 || lab.Mentions("slow ")(v, script) || lab.Mentions("lose ")(v, script))
}

// busyVoters reports whether votes may have waited for disks that were busy with new segments.
func busyVoters(v lab.Values, script []lab.Action) bool {
	const overhead = 100 // of a record in a batch of its own, at most
	bytes := int64(v.Int("producers")*v.Int("records")) * int64(v.Int("size")+overhead)
	return v.Int("brokers") > 1 && bytes > int64(v.Int("segment")) && lab.Mentions("broker")(v, script)
}

// overtaken reports whether a new leader may have taken batches while an older one still waited at
// the former leader, or a follower may have been fenced as it joined an in-sync set. That takes
// producers that wait long, or more than one fault of the brokers.
func overtaken(v lab.Values, script []lab.Action) bool {
	faults := slices.DeleteFunc(slices.Clone(script), func(a lab.Action) bool {
		verb, who, _ := strings.Cut(a.Do, " ")
		return undoes[verb] == "" || !strings.Contains(who, "broker")
	})
	patient := bulky(v, script) || beyond(lab.Physics(v), nearClients) > 0
	return v.Int("brokers") > 1 && (len(faults) > 1 || len(faults) == 1 && patient)
}

// AnswersLate is the Touches for runs with one broker, whose answer may have reached a consumer that knew
// of a later epoch: the consumer trusted it. The epoch rises with a restart, or when a slow disk has the broker fenced.
func AnswersLate(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	held := lab.Mentions("slow ")(v, script) || lab.Mentions("reorder ")(v, script) || lab.Longest(link)-link.Delay > nearBrokers
	restarts := lab.Mentions("restart broker")(v, script) || lab.Mentions("restart kafka-broker")(v, script)
	return restarts && held || lab.Mentions("slow disk")(v, script)
}

// replacedAnswers is AnswersLate for labs with several brokers, where any fault can replace a leader.
// It spares the runs on a good network in which no more happens than one crash and a restart.
func replacedAnswers(v lab.Values, script []lab.Action) bool {
	if v.Int("brokers") == 1 {
		return AnswersLate(v, script)
	}
	faults := slices.DeleteFunc(slices.Clone(script), func(a lab.Action) bool { return !sim.IsFault(a.Do) })
	oneCrash := len(faults) == 1 && strings.HasPrefix(faults[0].Do, "crash ")
	link := lab.Physics(v)
	return link.Loss > 0 || lab.Longest(link) > nearBrokers || lab.Mentions("broker")(v, faults) && !oneCrash
}

// Overfills is the Touches for runs in which a producer's buffer may have been full: further records
// failed at once. The parameter count says how many records a producer sends.
func Overfills(count string) func(lab.Values, []lab.Action) bool {
	const overhead = 40 // of a record with its key, at most
	return func(v lab.Values, script []lab.Action) bool {
		return min(v.Int(count)+len(script), maxPending)*(v.Int("size")+overhead) > maxPendingBytes
	}
}

// Outlasts reports whether so many records may have been under way for longer than a client, or the run, waited.
func Outlasts(v lab.Values, records int) bool {
	return atWorst(lab.Physics(v), logBytes(records, v.Int("size"))) > 0
}

// outlasting is Outlasts for the records of all producers.
func outlasting(v lab.Values, _ []lab.Action) bool {
	return Outlasts(v, v.Int("producers")*v.Int("records"))
}

// butForPresets asks touches about the script that queue/kafka-replicas plays, and spares three presets whose runs were right.
func butForPresets(touches func(lab.Values, []lab.Action) bool) func(lab.Values, []lab.Action) bool {
	return func(v lab.Values, script []lab.Action) bool {
		if len(script) == 0 {
			script = replicasScript(v, 1)
		}
		spared := lab.IsRun(v, script, leaderAlone, aheadAndGone) ||
			lab.IsRun(v, script, uncleanPair, oneAfterTheOther) || lab.IsRun(v, script, cleanPair, oneAfterTheOther)
		return touches(v, script) && !spared
	}
}

// lostForGood reports whether a script does one of these to brokers, from an instant on, and never undoes it.
func lostForGood(script []lab.Action, from sim.Time, verbs ...string) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		verb, who, _ := strings.Cut(a.Do, " ")
		return a.At >= from && slices.Contains(verbs, verb) && strings.Contains(who, "broker") && !slices.ContainsFunc(script, func(b lab.Action) bool {
			return b.At > a.At && (b.Do == undoes[verb] || b.Do == undoes[verb]+" "+who)
		})
	})
}

// undoes is the action that ends a fault.
var undoes = map[string]string{"crash": "restart", "pause": "resume", "cut": "heal", "slow": "heal", "lose": "heal"}

// MayBeSlight says whether a script has a fault that may be too slight to explain a timeout.
func MayBeSlight(script []lab.Action) bool {
	return slices.ContainsFunc([]string{"slow ", "lose ", "reorder ", "duplicate ", "cut udp "}, func(verb string) bool {
		return slices.ContainsFunc(script, func(a lab.Action) bool { return strings.HasPrefix(a.Do, verb) })
	})
}

// blamedSlightFault: under any fault a large request timed out while it was still moving.
func blamedSlightFault(v lab.Values, script []lab.Action) bool {
	return outlasting(v, script) && MayBeSlight(script)
}

// expiresAfterRestart reports whether all of a log may have expired while a crash had left its last
// segment empty: retention then deleted that segment's file later, with the records that had come since.
func expiresAfterRestart(v lab.Values, script []lab.Action) bool {
	lengthened := beyond(lab.Physics(v), nearClients) > 0 || bulky(v, script) || outlasting(v, script) // see lengthenTimeouts
	expires := v.Choice("cleanup") == "delete" && (lengthened || v.Time("retention") < length(v)+v.Time("late"))
	return expires && lab.Mentions("restart broker")(v, script)
}

// actsLate reports whether a run's time may have been up before the cluster had recovered from an action.
func actsLate(v lab.Values, script []lab.Action) bool {
	return lab.ActsAfter(script, leastLength(v)-messages.Grace)
}
