package rabbitmq

import (
	"testing"

	"grapevine/wasm/sim"
)

// The broker has #0 from 500 ms on. Its transaction is ended at 1,660 ms.
func TestWhyAMessageWaitsForTheEndOfItsTransaction(t *testing.T) {
	const belongs = " / #0 belongs to a transaction whose "
	for _, c := range []struct {
		settings, script string
		at               sim.Time
		want             string
	}{
		{"", "0s heal", 1680 * sim.Millisecond, belongs + "tx.commit has had no answer"},
		{" rollbacks=1", "0s heal", 1680 * sim.Millisecond, belongs + "tx.rollback has had no answer"},
		{"", "1500ms crash broker/0", 2 * sim.Second, belongs + "tx.commit has had no answer / broker/0 crashes"},
	} {
		p := opened(t, &Exchanges, "exchange=default transactions=all together=4"+c.settings, c.script)
		past := recalled(p, c.at)
		said := inLine(past.WhyMessage(0))
		if said != c.want {
			t.Errorf("%s\nexpected\n%s", said, c.want)
		}
	}
}
