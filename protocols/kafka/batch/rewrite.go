package batch

import (
	"encoding/binary"

	"grapevine/protocols/kafka/compress"
)

// Recompress appends the batch that b is to dst with its records in another
// codec: what a topic's compression.type does.
func Recompress(dst, b []byte, codec Codec, limits Limits) ([]byte, error) {
	reader := Reader{Limits: limits}
	h, records, err := reader.Unpack(b)
	if err != nil {
		return dst, err
	}
	start := len(dst)
	dst = append(dst, b[:HeaderBytes]...)
	if codec == None {
		dst = append(dst, records...)
	} else {
		var packer compress.Packer
		dst = packer.Pack(dst, codec, records)
	}
	made := dst[start:]
	binary.BigEndian.PutUint32(made[lengthAt:], uint32(len(made)-beforeLength))
	binary.BigEndian.PutUint16(made[attributesAt:], uint16(h.Attributes&^codecMask|Attributes(codec)))
	setCRC(made)
	return dst, nil
}

// Rewrite appends the batch of header h with no records but these, which are
// some of its own, or none: what compaction does. Everything else stays: the
// offsets that the batch takes, its producer and sequence, its codec. But one
// without records is a bare header, as in Kafka: kcat aborts at compressed nothing.
func Rewrite(dst []byte, h Header, records []Record) []byte {
	b := Builder{first: h.FirstTimestamp, latest: h.MaxTimestamp}
	for i := range records {
		r := &records[i]
		b.AddAt(r.OffsetDelta, h.FirstTimestamp+r.TimestampDelta, r.Key, r.Value, r.Headers)
	}
	b.next = h.LastOffsetDelta + 1
	codec := h.Codec()
	if len(records) == 0 {
		codec = None
	}
	start := len(dst)
	dst = b.Append(dst, Options{Codec: codec, ProducerID: h.ProducerID, ProducerEpoch: h.ProducerEpoch, BaseSequence: h.BaseSequence,
		Transactional: h.Transactional(), Control: h.Control(), BaseOffset: h.BaseOffset, LeaderEpoch: h.LeaderEpoch})
	if h.LogAppendTime() {
		SetAppendTime(dst[start:], h.MaxTimestamp)
	}
	return dst
}
