package kafkaapi

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

const epochsFile = "leader-epoch-checkpoint"

// epochs are the leader epochs of a partition. Both epochs and offsets ascend.
type epochs []broker.EpochStart

func (e epochs) latest() int32 {
	if len(e) == 0 {
		return broker.NoEpoch
	}
	return e[len(e)-1].Epoch
}

// startingAt adds an epoch, and drops those that start at or after its offset.
func (e epochs) startingAt(epoch int32, offset int64) epochs {
	for len(e) > 0 && e[len(e)-1].Offset >= offset {
		e = e[:len(e)-1]
	}
	return append(slices.Clip(e), broker.EpochStart{Epoch: epoch, Offset: offset})
}

// leadPartition opens or creates a partition, and becomes its leader.
func (b *Broker) leadPartition(name string, id request.Partition) (*partition.Partition, error) {
	log, err := b.openPartition(name, id)
	if err != nil {
		return nil, err
	}
	found, err := b.loadEpochs(name, log)
	if err != nil {
		return nil, errors.Join(err, b.core.ClosePartition(id))
	}
	b.core.Lead(id, found)
	b.warnOfLostTail(name, log)
	return log, nil
}

// loadEpochs returns the leader epochs of a partition. There are no elections here, so that is
// epoch 0 unless the partition was copied in. Then the broker continues in the highest epoch of its
// checkpoint and its log, and keeps the checkpoint up to date, because it outlasts the batches.
//
// Errors: the file system's, in reading the checkpoint.
func (b *Broker) loadEpochs(name string, log *partition.Partition) (epochs, error) {
	file := path.Join(b.cfg.Dir, name, epochsFile)
	data, err := vfs.ReadFile(b.cfg.FS, file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var saved epochs
	r := io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
	damage := kafkafmt.ReadLeaderEpochs(r, func(epoch, offset int64) {
		saved = append(saved, broker.EpochStart{Epoch: int32(epoch), Offset: offset})
	})
	found := saved
	if lastBatchEpoch(log) > max(saved.latest(), 0) || damage != nil {
		eachBatch(log, log.Start(), log.LogEnd(), func(h batch.Batch) {
			if h.LeaderEpoch() > found.latest() {
				found = found.startingAt(h.LeaderEpoch(), h.BaseOffset())
			}
		})
	}
	if len(found) == 0 {
		return epochs{{}}, nil
	}
	if found[len(found)-1].Offset > log.LogEnd() { // the log has lost its tail
		found = found.startingAt(found.latest(), log.LogEnd())
	}
	if damage != nil || !slices.Equal(found, saved) {
		var lines []string
		for _, e := range found {
			lines = append(lines, fmt.Sprint(e.Epoch, e.Offset))
		}
		if err := atomicfile.Write(b.cfg.FS, file, kafkafmt.EncodeCheckpoint(lines)); err != nil {
			b.warn("%s: saving its leader epochs: %v", name, err) // the next start tries again
		}
	}
	return found, nil
}

// lastBatchEpoch returns the leader epoch of the last readable batch, or broker.NoEpoch.
func lastBatchEpoch(log *partition.Partition) int32 {
	epoch, end, bases := int32(broker.NoEpoch), log.LogEnd(), log.Segments()
	note := func(h batch.Batch) { epoch = max(epoch, h.LeaderEpoch(), 0) }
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
