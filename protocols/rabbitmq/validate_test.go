package rabbitmq

import (
	"strings"
	"testing"
)

func TestValidate(t *testing.T) {
	for _, c := range []struct{ applyTo, definition, says string }{
		{"", `"ha-mode": "all", "ha-sync-mode": "manual", "ha-sync-batch-size": 9`, ""},
		{"queues", `"ha-mode": "exactly", "ha-params": 2, "ha-promote-on-failure": "always"`, ""},
		{"classic_queues", `"ha-mode": "nodes", "ha-params": ["a"], "ha-promote-on-shutdown": "when-synced"`, ""},
		{"quorum_queues", `"delivery-limit": -1`, ""}, // as 4.x exports it
		{"queue", `"ha-mode": "all"`, `apply-to is "queue", expected one of all, queues`},
		{"", ``, "sets nothing"},
		{"", `"ha-mode": "al"`, `ha-mode is "al", expected one of all, exactly, nodes`},
		{"", `"ha-params": 2, "ha-mode": "exact"`, `ha-mode is "exact"`},
		{"", `"ha-params": 2`, "needs an ha-mode"},
		{"", `"ha-sync-mode": "automatic"`, "needs an ha-mode"},
		{"", `"ha-mode": "all", "ha-params": 2`, "ha-params"},
		{"", `"ha-mode": "exactly"`, "ha-params is missing"},
		{"", `"ha-mode": "exactly", "ha-params": "2"`, `ha-params is "2"`},
		{"", `"ha-mode": "exactly", "ha-params": 0`, "ha-params"},
		{"", `"ha-mode": "nodes", "ha-params": []`, "ha-params"},
		{"", `"ha-mode": "nodes", "ha-params": [1]`, "ha-params"},
		{"", `"ha-mode": "all", "ha-sync-mode": "auto"`, "automatic"},
		{"", `"ha-mode": "all", "ha-promote-on-failure": "auto"`, "when-synced"},
		{"", `"ha-mode": "all", "ha-promote-on-shutdown": "auto"`, "when-synced"},
		{"", `"ha-mode": "all", "ha-sync-batch-size": "auto"`, "whole number"},
		{"", `"delivery-limit": "3"`, "whole number"},
	} {
		d, err := ReadDefinitions([]byte(`{"policies": [{"name": "p", "pattern": "", "apply-to": "` + c.applyTo + `", "definition": {` + c.definition + `}}]}`))
		if err != nil {
			t.Fatalf("%s: %v, but links may carry it", c.definition, err)
		}
		if err := d.Validate(); (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s %s: the error is %v, expected %q", c.applyTo, c.definition, err, c.says)
		}
	}
}
