package broker

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

// produceRules returns what a topic's settings ask of a new batch.
func (b *Broker) produceRules(s *meta.Settings) partition.ProduceRules {
	c := &b.cfg
	rules := partition.ProduceRules{CorrectMaxTimestamp: c.AsKafka, Renumber: c.AsKafka,
		Decompress: c.Codec.Produced, LogAppendTime: s.LogAppendTime,
		TimestampBeforeMaxMs: s.TimestampBeforeMaxMs, TimestampAfterMaxMs: s.TimestampAfterMaxMs}
	rules.Codec, rules.Convert = targetCodec(s.Compression)
	return rules
}

// targetCodec returns the codec that compression.type names, or false to keep the producer's.
//
// Source: BrokerCompressionType.targetCompression, 4.1.0.
func targetCodec(compressionType string) (batch.Codec, bool) {
	for c := batch.CodecGzip; c.Known(); c++ {
		if c.String() == compressionType {
			return c, true
		}
	}
	return batch.CodecNone, compressionType == "uncompressed"
}
