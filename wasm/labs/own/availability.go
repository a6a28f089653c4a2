package own

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// availability is Maelstrom's rule on answers: a share of the requests has to succeed.
// Unlike the check "answered" it takes an error for no success, and may let some stay unanswered.
type availability struct {
	share  sim.PPM
	judged int   // requests that are over, but for those that a fault excuses
	missed fault // those of them that have not succeeded
}

// wantsAnswers reports whether there is the check "answered". For programs outside, a share takes its place.
func (w *world) wantsAnswers() bool { return w.availability == nil || w.plan.programs == nil }

// told hears of a request that is over.
func (a *availability) told(w *world, o *op) {
	if o.fate != answered && w.excused(o) || o.fate == answered && w.clients.second { // second reads would pad the share
		return
	}
	a.judged++
	if o.fate != answered {
		a.missed.show(o, w.outcome(o))
	}
}

// checks is the claim that the share is reached; none for a share of 0.
func (a *availability) checks() []lab.Check {
	if a.share == 0 {
		return nil
	}
	return []lab.Check{{Name: "available", Kind: lab.Finally,
		Claim: lab.Say("Of the requests to nodes that are up, %v succeed.", "发给运行中节点的请求，有 %v 成功。", a.share),
		Holds: func() bool {
			return a.judged > 0 && int64(a.judged-a.missed.count)*int64(sim.Certain) >= int64(a.share)*int64(a.judged)
		},
		Detail: func() lab.Text {
			if a.judged == 0 {
				return lab.Text{En: "not judged: no request has succeeded, and none has failed without a fault", Zh: "无法判定：没有请求成功，也没有请求在无故障时失败"}
			}
			if a.missed.count == 0 {
				return lab.Text{}
			}
			all := lab.Say("; requests without success: %d of %d", "；%[2]d 个请求里有 %[1]d 个没成功", lab.Count(a.missed.count), lab.Count(a.judged))
			return joined(a.missed.first, all)
		}}}
}
