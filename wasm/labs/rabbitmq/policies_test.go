package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestMisspeltPolicyIsRefusedInFilesAndKeptInLinks(t *testing.T) {
	const file = `{"policies":[{"name":"misspelt","pattern":"","apply-to":"queue","definition":{"ha-mode":"al"}}]}`
	p := opened(t, &Exchanges, "", "1s send broker/0 import "+file)
	playTo(p, 2*sim.Second)
	if !strings.Contains(exported(t, p), "misspelt") {
		t.Error("the link's import was left out")
	}
	if _, err := p.World.Import([]byte(file)); err == nil || !strings.Contains(err.Error(), "apply-to") {
		t.Errorf("the file's error is %v, expected one that names apply-to", err)
	}
}

func TestOlderLinksWithPoliciesGetANotice(t *testing.T) {
	for _, run := range []lab.Run{{Lab: &Exchanges, Version: 13}, {Lab: &Mirrors, Version: 21}} {
		if !run.Repeats() {
			t.Errorf("%s gets a notice without a policy", run.Lab.ID)
		}
		run.Script = []lab.Action{{At: sim.Second, Do: `send broker/0 import {"policies":[{"name":"p","definition":{"max-age":"1D"}}]}`}}
		if run.Repeats() {
			t.Errorf("%s gets no notice with a policy", run.Lab.ID)
		}
	}
}
