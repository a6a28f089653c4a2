package swim

import (
	"cmp"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// metrics are about the latest crash of a member, about suspicion, and the load.
func (g *group) metrics() []lab.Metric {
	t := &g.tally
	return append([]lab.Metric{
		{Name: "suspected", Label: lab.Text{En: "crash to first suspicion", Zh: "从崩溃到首次被怀疑"}, Value: lab.Measured(t.suspected), Unit: "us"},
		{Name: "declared", Label: lab.Text{En: "crash to declared faulty", Zh: "从崩溃到确认故障"}, Value: lab.Measured(t.declared), Unit: "us"},
		{Name: "known", Label: lab.Text{En: "crash to known by all", Zh: "从崩溃到所有成员得知"}, Value: lab.Measured(cmp.Or(t.known, t.unlisted)), Unit: "us"},
		{Name: "suspicions", Label: lab.Text{En: "suspicions", Zh: "怀疑次数"}, Value: float64(t.suspicions)},
		{Name: "refuted", Label: lab.Text{En: "objections", Zh: "反驳次数"}, Value: float64(t.refuted)},
		{Name: "wrong", Label: lab.Text{En: "healthy, and declared faulty", Zh: "健康却被确认故障的次数"}, Value: float64(t.wrong)},
		{Name: "load", Label: lab.Text{En: "packets a member sends in a period", Zh: "每个成员每周期发送的数据包数"}, Value: g.load()},
	}, lab.Traffic(g.net)...)
}

// load shares all packets among the periods in which members have taken part. The present one counts whole.
func (g *group) load() float64 {
	period := sim.Time(g.config.PeriodMicros)
	served := g.tally.served + sim.Time(g.running)*(g.net.Now()/period+1)*period
	if served == 0 {
		return 0
	}
	return float64(g.net.Journal.Count(sim.KindSend)) / (float64(served) / float64(period))
}
