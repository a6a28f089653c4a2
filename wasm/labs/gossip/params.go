package gossip

import (
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The parameters that several gossip labs have. A lab gives its own defaults.

func nodesParam(normal, most int64) lab.Param {
	return lab.IntParam("n", normal, 2, most, lab.Text{En: "Nodes", Zh: "节点数"},
		lab.Text{En: "How many nodes there are.", Zh: "网络中一共有多少个节点。"})
}

// maxFanout bounds the fan-out of the labs with stores, and of gossip/multicast.
const maxFanout = 8

func fanoutParam(normal, most int64) lab.Param {
	return lab.IntParam("fanout", normal, 1, most, lab.Text{En: "Fan-out", Zh: "扇出"},
		lab.Text{En: "How many partners a node chooses in each period.", Zh: "每个节点每个周期选择几个伙伴。"})
}

func periodParam(normal sim.Time) lab.Param {
	return lab.PeriodParam("period", normal, 60*sim.Second, lab.Text{En: "Period", Zh: "周期"},
		lab.Text{En: "How long a node waits from one contact to the next.", Zh: "节点两次联系伙伴之间隔多久。"})
}

// linkParams are lab.LinkParams, with a help for jitter which says that cycles have none.
func linkParams(delay, jitter sim.Time, loss sim.PPM) []lab.Param {
	all := lab.LinkParams(delay, jitter, loss)
	for i := range all {
		if all[i].Name == "jitter" {
			all[i].Help = lab.Text{En: "Each packet takes up to this much longer, by chance; in cycles there is none.",
				Zh: "每个数据包会随机多走一段时间，最多这么久；同步时钟下没有抖动。"}
		}
	}
	return all
}

var (
	pushOption     = lab.Option{Value: "push", Label: lab.Text{En: "push", Zh: "推"}}
	pullOption     = lab.Option{Value: "pull", Label: lab.Text{En: "pull", Zh: "拉"}}
	pushPullOption = lab.Option{Value: "push-pull", Label: lab.Text{En: "push-pull", Zh: "推拉"}}
)

var modes = map[string]gossip.Mode{"push": gossip.Push, "pull": gossip.Pull, "push-pull": gossip.PushPull}

// modeParam is who sends to whom in a population.
func modeParam(choices ...lab.Option) lab.Param {
	return lab.Param{Name: "mode", Kind: lab.Choice, Choices: choices,
		Label: lab.Text{En: "Mode", Zh: "方式"},
		Help: lab.Text{En: "Push: those who know tell others. Pull: everybody asks. Push-pull: those who spread it tell, and the others ask.",
			Zh: "推：知道的人去说；拉：人人去问；推拉：正在传播的去说，其余的去问。"}}
}

func clockParam() lab.Param {
	return lab.Param{Name: "clock", Kind: lab.Choice,
		Label: lab.Text{En: "Clock", Zh: "时钟"},
		Help: lab.Text{En: "Each node in its own time, or all together in cycles, as in the paper's experiments.",
			Zh: "每个节点按自己的节奏行动，或者像论文的实验那样所有节点按轮同步行动。"},
		Choices: []lab.Option{
			{Value: "async", Label: lab.Text{En: "each its own", Zh: "各走各的"}},
			{Value: "cycles", Label: lab.Text{En: "cycles", Zh: "同步轮次"}},
		}}
}

// tooWide is what is wrong with a fan-out greater than the number of others.
func tooWide(fanout, nodes int) error {
	return lab.Say("fanout=%d, but a node has only %d others to talk to", "扇出 fanout=%d，可是除了自己只有 %d 个节点", fanout, nodes-1)
}

// link is the physics of a run: with cycles, a fixed delay of which three fit
// well into a period.
func link(v lab.Values) (sim.Link, error) {
	l := lab.Physics(v)
	if v.Choice("clock") == "cycles" {
		l.Jitter = 0
		legs := 3
		if l.Reorder > 0 {
			legs *= 2
		}
		return l, fits(l.Delay, v.Time("period"), legs)
	}
	return l, nil
}

// fits says what is wrong with a delay, if so many messages one after the
// other do not fit well into a period.
func fits(delay, period sim.Time, legs int) error {
	if most := period / sim.Time(legs+1); delay > most {
		return lab.Say("delay=%v is too long for cycles of %v: %d messages one after the other must fit into each; choose at most %v",
			"延迟 delay=%v 太长：一轮只有 %v，要放得下前后 %d 条消息；请取 %v 以内", delay, period, legs, most)
	}
	return nil
}
