package codec

import (
	"slices"

	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
)

func (w *world) checkRead() lab.Check {
	return w.check("read", lab.Text{En: "No order is refused.", Zh: "没有订单被拒收。"},
		lab.Text{En: "every order could be read", Zh: "每份订单都解析成功"}, codec.Denied)
}

func (w *world) checkNothingLost() lab.Check {
	return w.check("nothing-lost", lab.Text{En: "A value that was written is found, if the reader has a field for it.", Zh: "只要读取方有对应字段，写出的值就没有被当作缺失。"},
		lab.Text{En: "nothing was lost", Zh: "什么也没丢"}, codec.Defaulted)
}

func (w *world) checkNothingWrong() lab.Check {
	return w.check("nothing-wrong", lab.Text{En: "No value is read as something that was not meant.", Zh: "没有哪个值被读成别的意思。"},
		lab.Text{En: "every value was meant so", Zh: "每个值的含义都没有变"}, codec.Wrong)
}

// check makes a check that no field is read with this result.
func (w *world) check(name string, claim, good lab.Text, result codec.Result) lab.Check {
	broken := func() int {
		for i := range w.pairs {
			if w.pairs[i].faults[result].count > 0 {
				return i
			}
		}
		return -1
	}
	return lab.Check{Name: name, Kind: lab.Always, Claim: claim,
		Holds: func() bool { return broken() < 0 },
		Detail: func() lab.Text {
			i := broken()
			if i < 0 && !w.anyRead() {
				return lab.Text{En: "no order has arrived", Zh: "没有订单送达"}
			}
			if i < 0 {
				return good
			}
			format, found := nameOf(w.plan.formats[i]), w.pairs[i].faults[result].latest
			return lab.Say("%s: %s", "%s：%s", format, found)
		}}
}

// anyRead says that some server has got an order.
func (w *world) anyRead() bool {
	return slices.ContainsFunc(w.pairs, func(p pair) bool {
		return slices.ContainsFunc(p.orders, func(o order) bool { return o.read })
	})
}
