package kafka

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// The checks that several labs make. Each asks the history, or the logs.

// checkKept: what was acknowledged is in its partition's log, at its offset.
func (w *cluster) checkKept() lab.Check {
	claim := lab.Text{En: "Every record that was acknowledged is still in its partition's log.", Zh: "凡是确认过的记录，都还在分区的日志里。"}
	if w.unconfirmed() {
		claim = lab.Text{En: "Every record that counts as sent is in its partition's log.", Zh: "凡是算作已发出的记录，都在分区的日志里。"}
	}
	if retention := w.plan.settings.RetentionMicros; w.compacts() || w.limitsSize() || retention > 0 && retention < int64(usualRetention) {
		claim = lab.Say("%s Those that the cleanup policy removes do not count.", "%s按清理策略删除的不算在内。", claim)
	}
	return lab.Check{Name: "kept", Kind: lab.Finally, Claim: claim,
		Holds: func() bool { return w.survey().lost == 0 },
		Detail: func() lab.Text {
			s := w.survey()
			if s.lost == 0 {
				if s.held != nil {
					return lab.Say("%d of %s that "+lab.Plural(w.history.Acked, "counts", "count")+" as sent "+lab.Plural(s.there, "is", "are")+" there", "%[2]s 条算作已发出的记录中，%[1]d 条都在", lab.Count(s.there), lab.Counted(w.history.Acked, "record"))
				}
				if s.replaced > 0 {
					return lab.Say("%d acknowledged records are there; compaction replaced %d more by newer records with the same key", "%d 条已确认的记录都在，另有 %d 条让位给了同键的新记录", lab.Count(s.there), lab.Count(s.replaced))
				}
				if s.deleted > 0 && w.limitsSize() {
					return lab.Say("acknowledged records that are there: %d; deleted as retention by size or time asks: %d", "%d 条已确认的记录都在，另有 %d 条按保留大小或保留时间删除了", lab.Count(s.there), lab.Count(s.deleted))
				}
				if s.deleted > 0 {
					return lab.Say("%d acknowledged records are there, %d were deleted as too old, as retention asks", "%d 条已确认的记录都在，另有 %d 条超过保留时间，按设置删除了", lab.Count(s.there), lab.Count(s.deleted))
				}
				return lab.Say("%d of %d acknowledged records "+lab.Plural(s.there, "is", "are")+" there", "%[2]d 条已确认的记录中，%[1]d 条都在", lab.Count(s.there), lab.Count(w.history.Acked))
			}
			if s.held != nil {
				return lab.Say("%d of %s that "+lab.Plural(w.history.Acked, "counts", "count")+" as sent "+lab.Plural(s.lost, "is", "are")+" in no leader's log, the first is #%d", "%[2]s 条算作已发出的记录中，有 %[1]d 条不在主副本的日志里，第一条是 #%[3]d", lab.Count(s.lost), lab.Counted(w.history.Acked, "record"), s.firstLost)
			}
			if s.away == s.lost { // a broker that comes back may still have them
				return lab.Say("%d of %d acknowledged records "+lab.Plural(s.lost, "is", "are")+" out of reach, the first is #%d: their partitions have no leader", "%[2]d 条已确认的记录中，有 %[1]d 条读不到，第一条是 #%[3]d：它们的分区没有主副本", lab.Count(s.lost), lab.Count(w.history.Acked), s.firstLost)
			}
			return lab.Say("%d of %d acknowledged records "+lab.Plural(s.lost, "is", "are")+" lost, the first is #%d", "%[2]d 条已确认的记录丢了 %[1]d 条，第一条是 #%[3]d", lab.Count(s.lost), lab.Count(w.history.Acked), s.firstLost)
		}}
}

// checkStays: what a consumer has read is not taken back.
func (w *cluster) checkStays() lab.Check {
	c := lab.None("read-stays", lab.Finally, lab.Text{En: "What a consumer has read stays in the log.", Zh: "消费者读到过的记录，会一直留在日志里。"},
		"records read and then gone: %d", "读过又消失的记录：%d 条", func() int { return len(w.survey().vanished) }).
		Naming(func() string { return lab.Numbers(w.survey().vanished) })
	found := c.Detail
	c.Detail = func() lab.Text {
		if s := w.survey(); s.vanishedAway > 0 && s.vanishedAway == len(s.vanished) { // a broker that comes back may still have them
			return lab.Say("records read and now out of reach: %d (%s); their partitions have no leader", "读过、现在却读不到的记录：%d 条（%s）；它们的分区没有主副本", lab.Count(s.vanishedAway), lab.Numbers(s.vanished))
		}
		return found()
	}
	return c
}

// checkLed: in the end, every partition has a leader.
func (w *cluster) checkLed() lab.Check {
	c := lab.None("led", lab.Finally, lab.Text{En: "In the end every partition has a leader.", Zh: "最后每个分区都有主副本。"},
		"partitions without a leader: %d", "没有主副本的分区：%d 个", func() int { return len(w.survey().leaderless) }).
		Naming(func() string { return lab.Some(w.survey().leaderless) })
	found := c.Detail
	c.Detail = func() lab.Text {
		switch {
		case w.made(0):
			return found()
		case !w.open():
			return lab.Say("%s; the topic is not made: the programs begin when all brokers have joined the cluster", "%s；主题还没有创建：程序要等所有代理都加入集群才开始", found())
		case w.outside == nil && w.replicas() > 1 && w.mostInTouch() < w.replicas():
			return lab.Say("%s; the topic is not made: in this lab its %d replicas need as many brokers that run and reach one another", "%s；主题还没有创建：在这个实验里，%d 个副本需要同样多台运行中、能互相联系的代理", found(), w.replicas())
		}
		return lab.Say("%s; the topic is not made", "%s；主题还没有创建", found())
	}
	return c
}

// checkCopies: no record is in the log twice. Consumers find that out; what they have not read
// when the run ends, the logs say.
func (w *cluster) checkCopies() lab.Check {
	c := w.history.CheckCopies()
	noneRead, found := c.Holds, c.Detail
	left := func() []int {
		if w.outside != nil || !w.net.TimeIsUp(w.plan.end) && !w.over() { // at the bridge a run has no end
			return nil
		}
		return w.survey().copies
	}
	c.Holds = func() bool { return noneRead() && left() == nil }
	c.Detail = func() lab.Text {
		if copies := left(); noneRead() && copies != nil {
			return lab.Say("records in the log at a second offset: %d (%s)", "在日志里另一个偏移量又出现的记录：%d 条（%s）", lab.Count(len(copies)), lab.Numbers(copies))
		}
		return found()
	}
	return c
}

// checkAllRead: every group reads every record that was acknowledged, and of
// which the producer knows where it is.
func (w *cluster) checkAllRead() lab.Check {
	return w.history.CheckAllRead(func(r *messages.Message) bool { return r.Offset >= 0 })
}

// checkACopyEach: every subscriber, each a group of its own, reads every record that
// was acknowledged, and of which the producer knows where it is.
func (w *cluster) checkACopyEach() lab.Check {
	missed := func(subscriber int) []int {
		return w.history.Where(func(m *messages.Message) bool {
			return m.Fate == messages.Acked && m.Offset >= 0 && m.ReadBy[subscriber] == 0
		})
	}
	return lab.Check{Name: "all-read", Kind: lab.Finally,
		Claim: lab.Text{En: "Every subscriber works on every record that was acknowledged.", Zh: "凡是确认过的记录，每个订阅者都处理了。"},
		Holds: func() bool {
			for i := range w.history.Groups {
				if len(missed(i)) > 0 {
					return false
				}
			}
			return true
		},
		Detail: func() lab.Text {
			var en, zh []string
			for i := range w.history.Groups {
				if numbers := missed(i); len(numbers) > 0 {
					said := lab.Say("consumer/%d has missed %d "+lab.Plural(len(numbers), "record", "records")+": %s", "consumer/%d 错过了 %d 条记录：%s", i, lab.Count(len(numbers)), lab.Numbers(numbers))
					en, zh = append(en, said.En), append(zh, said.Zh)
				}
			}
			if w.history.Acked == 0 {
				return lab.Text{En: "no record was acknowledged", Zh: "没有记录得到确认"}
			}
			if len(en) == 0 {
				return lab.Say(lab.Plural(w.history.Acked, "subscribers: %d; each has worked on %d record", "subscribers: %d; each has worked on all %d records"),
					"%d 个订阅者，每个都处理了全部 %d 条记录", len(w.history.Groups), lab.Count(w.history.Acked))
			}
			return lab.Text{En: strings.Join(en, "; "), Zh: strings.Join(zh, "；")}
		}}
}

// checkWatermark: consumers see nothing that the in-sync replicas do not have.
func (w *cluster) checkWatermark() lab.Check {
	return lab.None("below-watermark", lab.Always, lab.Text{En: "No consumer reads beyond the high watermark.", Zh: "没有消费者读到高水位之后的记录。"},
		"records read too early: %d", "过早读到的记录：%d 条", func() int { return w.history.beyond }).
		Naming(func() string { return lab.Numbers([]int{w.history.firstBeyond}) })
}

// checkInTime: nothing is deleted that a group has not read.
func (w *cluster) checkInTime() lab.Check {
	claim := lab.Text{En: "No record is deleted as too old before it was read.", Zh: "没有记录还没读就因过期被删除。"}
	if w.limitsSize() {
		claim = lab.Text{En: "No record is deleted for its log's size or its age before it was read.", Zh: "没有记录还没读就因日志太大或过期被删除。"}
	}
	return lab.None("read-in-time", lab.Finally, claim,
		"records deleted unread: %d", "没读就删除的记录：%d 条", func() int { return len(w.survey().expired) }).
		Naming(func() string { return lab.Numbers(w.survey().expired) })
}

// checkDisjoint: a partition has one owner in a generation.
func (w *cluster) checkDisjoint() lab.Check {
	return lab.None("one-owner", lab.Always, lab.Text{En: "In a generation, each partition has one owner.", Zh: "在同一代里，每个分区只分给一个消费者。"},
		"partitions with two owners: %d", "同时分给两个消费者的分区：%d 个", func() int { return w.history.shared })
}

// whenNotBegun wraps a lab's first check, whose detail is the verdict. While the programs still wait
// for a broker, the detail says that nothing was sent and names that broker, by preference one that is down.
func (w *cluster) whenNotBegun(c lab.Check) lab.Check {
	found := c.Detail
	c.Detail = func() lab.Text {
		for i, joined := range w.unfenced {
			if node := w.brokerID(i); !joined && !w.net.Up(node) {
				return lab.Say("nothing was sent: the programs begin when all brokers have joined the cluster, and %s is down", "还没有发出任何记录：程序要等所有代理都加入集群才开始，而 %s 停机了", w.net.Name(node))
			}
		}
		if i := slices.Index(w.unfenced, false); i >= 0 {
			return lab.Say("nothing was sent: the programs begin when all brokers have joined the cluster, and %s has not", "还没有发出任何记录：程序要等所有代理都加入集群才开始，而 %s 还没加入", w.net.Name(w.brokerID(i)))
		}
		return found()
	}
	return c
}

// whenCutShort wraps a lab's first check. Where that has no detail, it says that a producer has
// stopped for good, or that no record is acknowledged: the check then proves little.
func (w *cluster) whenCutShort(c lab.Check) lab.Check {
	found, l := c.Detail, &w.history
	c.Detail = func() lab.Text {
		said := found()
		if said.En != "" {
			return said
		}
		for i := range w.plan.producers {
			if s := w.producers.Member(i); s != nil && s.why != nil {
				why := s.whyStopped()
				stopped := lab.Say("%s has stopped after %d of %s: ", "%[1]s 要发 %[3]s 条记录，发了 %[2]d 条就停了：", w.net.Name(w.producerID(i)), lab.Count(l.Made[i]), lab.Counted(w.plan.records, "record"))
				return lab.Text{En: stopped.En + why.En, Zh: stopped.Zh + why.Zh}
			}
		}
		if len(l.All) > 0 && l.Acked+l.Withdrawn == 0 {
			return lab.Say("records sent: %d, and none is acknowledged", "发出了 %d 条记录，没有一条得到确认", lab.Count(len(l.All)))
		}
		return said
	}
	return c
}

// checkCommitted: nobody reads what is taken back. A run does not wait until the coordinator ends
// the transaction of a producer that is gone, so the check tells what was read of it.
func (w *cluster) checkCommitted() lab.Check {
	c := w.history.CheckCommitted()
	found := c.Detail
	c.Detail = func() lab.Text {
		var read []int
		for _, in := range w.inTxn {
			for _, number := range in.records {
				if w.history.All[number].Done > 0 && !in.committing {
					read = append(read, number)
				}
			}
		}
		if said := found(); said.En != "" || read == nil {
			return said
		}
		return lab.Say("records read whose transaction has not ended yet: %d (%s); it may still be taken back", "读到了、事务却还没结束的记录：%d 条（%s）；事务仍可能被中止", lab.Count(len(read)), lab.Numbers(read))
	}
	return c
}

// whenAllRead wraps a lab's first check. Where that has no detail and every group has read all
// records, says gives the detail.
func (w *cluster) whenAllRead(c lab.Check, says func() lab.Text) lab.Check {
	found := c.Detail
	c.Detail = func() lab.Text {
		if said := found(); said.En != "" || w.history.Unread > 0 || w.history.Acked == 0 {
			return said
		}
		return says()
	}
	return c
}

// whenTooFar wraps a lab's first check, and adds why no record is acknowledged over a very long link.
func (w *cluster) whenTooFar(c lab.Check) lab.Check {
	found, why := c.Detail, tooFar(w.plan.link)
	c.Detail = func() lab.Text {
		said := found()
		if said.En == "" || why.En == "" || w.history.Acked+w.history.Withdrawn > 0 {
			return said
		}
		return lab.Say("%s; %s", "%s；%s", said, why)
	}
	return c
}
