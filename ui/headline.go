package ui

import (
	"math"
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// Subjects says what a preset is about, where that is not its lab's first check. A key
// is a lab and one of its presets; its value names a check, or measures, or a check and
// then measures. A measure's name begins with "=".
var Subjects = map[string]string{
	"gossip/exchange push":        "all-equal =traffic",
	"gossip/exchange pull":        "all-equal =traffic",
	"gossip/exchange push-pull":   "all-equal =traffic",
	"gossip/exchange digest":      "all-equal =traffic",
	"gossip/exchange conflicts":   "all-equal =settled",
	"gossip/anti-entropy full":    "all-equal =bytes",
	"gossip/anti-entropy merkle":  "all-equal =bytes",
	"gossip/membership thousand":  "=suspected",
	"rpc/call slow-function":      "returns =t_call",
	"rpc/call far-server":         "returns =t_call",
	"rpc/call stream":             "returns =messages",
	"rpc/registry failover":       "=elsewhere =failed",
	"rpc/registry slow-turns":     "=t_call",
	"rpc/registry slow-least":     "=t_call",
	"rpc/registry hash":           "users-stay",
	"rpc/codec protobuf":          "=protobuf",
	"rpc/codec thrift":            "=thrift",
	"rpc/codec hessian":           "=hessian",
	"rpc/codec json":              "=json",
	"rpc/codec large":             "=hessian =json",
	"rpc/transport doubled":       "never-twice",
	"rpc/thrift json":             "=json_call =json_answer",
	"rpc/thrift http":             "=binary_call =binary_answer",
	"rpc/dubbo failfast":          "=unjust",
	"rpc/dubbo failsafe":          "=ignored",
	"rpc/dubbo failback":          "=calls =elsewhere",
	"rpc/dubbo least":             "=t_call",
	"queue/kafka compacted":       "kept",
	"queue/kafka singly":          "=packets =bytes",
	"queue/kafka batches":         "=packets =bytes",
	"queue/idempotence committed": "only-committed",
	"queue/rabbitmq restart":      "kept =again",
	"queue/zeromq blocks":         "read =blocked",
	"queue/zeromq hangs":          "exits",
}

// preset is the one that is being played as it is, nil for any other run.
func (m *Model) preset() *api.Preset {
	if lab := m.lab(); lab != nil {
		for i := range lab.Presets {
			if lab.Presets[i].Run.Link() == m.Status.Link {
				return &lab.Presets[i]
			}
		}
	}
	return nil
}

// subject is what the run is about, in the words of Subjects.
func (m *Model) subject() []string {
	if p := m.preset(); p != nil {
		return strings.Fields(Subjects[p.Run.Lab+" "+p.ID])
	}
	return nil
}

// failure is the place of the failed check that the verdict tells of, -1 if none has
// failed: the one that the run is about, or else the first.
func (m *Model) failure() int {
	first := -1
	for i, c := range m.Status.Checks {
		switch {
		case c.State != "failed":
		case slices.Contains(m.subject(), c.Name):
			return i
		case first < 0:
			first = i
		}
	}
	return first
}

// verdict is what a run has shown, and the claim that does not hold. A failure goes
// before what the run is about, and that before the lab's first check.
func (m *Model) verdict() (found string, broken *api.Text) {
	checks := m.Status.Checks
	if i := m.failure(); i >= 0 {
		return m.finding(&checks[i]), &checks[i].Claim
	}
	if len(checks) == 0 || !m.Status.Finished {
		return "", nil
	}
	var figures []string
	for _, name := range m.subject() {
		for i := range checks {
			if checks[i].Name == name {
				found = m.finding(&checks[i])
			}
		}
		for _, metric := range m.Status.Metrics {
			if "="+metric.Name == name {
				if metric.Unit == "" {
					metric.Value = math.Round(10*metric.Value) / 10 // the panel has the further digits
				}
				figures = append(figures, m.say(metric.Label)+m.say(wColon)+formatMetric(metric, m.Lang))
			}
		}
	}
	if figures != nil {
		text := strings.Join(figures, m.say(wListSep))
		if found != "" && m.Lang != Chinese {
			found += " "
		}
		found += m.say(api.Text{En: text, Zh: text}.Sentence())
	}
	if found == "" {
		found = m.finding(&checks[0])
	}
	return found, nil
}

// finding is what a check has found, or its claim if it tells no more.
func (m *Model) finding(c *api.Check) string {
	if c.Detail.En == "" {
		return m.say(c.Claim)
	}
	return m.say(c.Detail.Sentence())
}
