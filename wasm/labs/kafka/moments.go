package kafka

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// clusterMoments are those of every lab with Kafka's brokers.
var clusterMoments = []lab.Moment{
	{Note: noteAppended, Words: lab.Text{En: "The first record is in the log, on the disk of {node}.", Zh: "第一条记录写进了 {node} 磁盘上的日志。"}},
	{Note: noteRead},
	{Note: noteRebalanced, Every: true, Words: lab.Text{En: "The group's consumers have shared the partitions out.", Zh: "消费者组分好了分区，每个分区归组里的一个消费者。"}},
	{Note: noteLeads, Every: true, Crashed: true, Slower: 2},
	{Note: noteTruncated, Every: true, Slower: 2},
	{Note: noteRefused},
	{Note: noteRepeated},
	{Note: noteAbortedTxn},
	{Note: noteStarted},
	{Note: noteBroken},
}

// cachedMoments are for a lab in which the end of a log may be in memory only.
var cachedMoments = reworded(noteAppended, lab.Text{En: "The first record is in the log of {node}.", Zh: "第一条记录写进了 {node} 的日志。"})

// sharedOut are the cluster's moments for a lab that comes before groups and partitions
// are explained: words says in its own terms that they are shared out.
func sharedOut(words lab.Text) []lab.Moment { return reworded(noteRebalanced, words) }

// reworded are the cluster's moments, with other words for one of them.
func reworded(note uint16, words lab.Text) []lab.Moment {
	moments := slices.Clone(clusterMoments)
	for i := range moments {
		if moments[i].Note == note {
			moments[i].Words = words
		}
	}
	return moments
}

// quiet passes over a group whose last consumer is gone: nobody shares anything out.
func (w *cluster) quiet(e *sim.Event) bool {
	return e.Kind == sim.KindNote && e.Code == noteRebalanced && w.history.members == 0
}
