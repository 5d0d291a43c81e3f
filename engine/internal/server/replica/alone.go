package replica

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
)

// LeadAlone makes the only replica of a log its leader, in the last of the epochs. Without any,
// that is epoch 0. It takes the place of Load and Lead, and writes no checkpoint.
//
// Concurrency: afterwards the replica does not change, so any number of goroutines may ask it.
func (r *Replica) LeadAlone(log *partition.Partition, epochs Epochs) {
	if len(epochs) == 0 {
		epochs = Epochs{{}}
	}
	r.log, r.epochs, r.epoch = log, epochs, epochs.Latest()
	r.leader = &leadership{isr: Of(r.host.ID), followers: make([]progress, 1)}
	log.SetLeaderEpoch(r.epoch)
}

// Reconcile returns the cache brought into line with a log that may come from another broker: with
// the later epochs of its batches, and none that starts above its end. With incomplete, it reads
// the whole log even if the last batch has a known epoch.
func (c Epochs) Reconcile(log *partition.Partition, incomplete bool) Epochs {
	if lastBatchEpoch(log) > max(c.Latest(), 0) || incomplete {
		eachBatch(log, log.Start(), log.LogEnd(), func(b batch.Batch) {
			if b.LeaderEpoch() > c.Latest() {
				c = c.assign(b.LeaderEpoch(), b.BaseOffset())
			}
		})
	}
	return c.assign(c.Latest(), log.LogEnd()) // the log may have lost its tail
}

// lastBatchEpoch returns the leader epoch of the last readable batch, or NoEpoch.
func lastBatchEpoch(log *partition.Partition) int32 {
	epoch, end, bases := int32(NoEpoch), log.LogEnd(), log.Segments()
	note := func(b batch.Batch) { epoch = max(epoch, b.LeaderEpoch(), 0) }
	eachBatch(log, end-1, end, note)
	for i := len(bases) - 1; i >= 0 && epoch < 0; i-- { // compaction has left a gap at the end
		eachBatch(log, bases[i], end, note)
		end = bases[i]
	}
	return epoch
}

// eachBatch visits the batches from one offset up to another. It stops at damage, which the fetch
// that meets it reports.
func eachBatch(log *partition.Partition, from, to int64, visit func(batch.Batch)) {
	var buf []byte
	for from < to {
		if buf, _ = log.Fetch(buf[:0], from, 1<<20, true); len(buf) == 0 {
			return
		}
		for rest := batch.Batch(buf); len(rest) > 0; rest = rest[rest.Size():] {
			visit(rest)
			from = rest.LastOffset() + 1
		}
	}
}
