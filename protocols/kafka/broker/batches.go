package broker

import "grapevine/protocols/kafka/batch"

// Walks over whole batches, as a log or a leader gives them.

// endOf is the offset behind whole batches.
func endOf(batches []byte) (next int64) {
	for len(batches) > 0 {
		h, size, err := batch.Peek(batches)
		if err != nil || size > len(batches) {
			break
		}
		next, batches = h.Next(), batches[size:]
	}
	return next
}

// withRecords drops the batches without records, in place, for programs outside. Our
// compaction leaves such batches where Kafka's leaves none. kafka-go panics at two in a
// row, and kafkajs, when it gets no others, asks for the same offset for ever.
func withRecords(batches []byte) []byte {
	kept := batches[:0]
	for len(batches) > 0 {
		h, size, err := batch.Peek(batches)
		if err != nil || size > len(batches) {
			return append(kept, batches...)
		}
		if h.Records > 0 {
			kept = append(kept, batches[:size]...)
		}
		batches = batches[size:]
	}
	return kept
}

// countRecords counts the records of whole batches.
func countRecords(batches []byte) int32 {
	count := int32(0)
	for len(batches) > 0 {
		h, size, err := batch.Peek(batches)
		if err != nil || size > len(batches) {
			break
		}
		count += h.Records
		batches = batches[size:]
	}
	return count
}
