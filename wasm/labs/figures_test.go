package labs

import "testing"

func TestAShareOfNothingIsNotMeasured(t *testing.T) {
	wantTold(t, [][2]string{
		{"gossip/backup\n1s crash gossiper", "residue=NaN"},
		{"gossip/rumor\n1s crash gossiper", "residue=NaN"},
		{"gossip/exchange\n1s crash gossiper", "residue=NaN"},
		{"gossip/multicast\n0s crash member", "residue=NaN"},
		{"gossip/trees\n0s crash node", "reached=NaN"},
		{"rpc/registry\n0s crash server", "busiest=NaN"},
		{"rpc/io model=loop\n0s crash loop", "overhead_loop=NaN"},
		{"gossip/spread", "residue=0"},
	})
}
