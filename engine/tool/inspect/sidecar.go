package inspect

import (
	"errors"
	"fmt"
	"io"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
)

// sidecar checks a file that is neither a log nor one of its two indexes, and reports whether
// it is free of faults.
func (w *walker) sidecar(f *File) bool {
	if slices.Contains(uncheckedNames, f.format) {
		owner := "Kafka"
		if slices.Contains(serveNames, f.format) {
			owner = "klog serve"
		}
		w.routine(f.Label, "%s state file, not checked", owner)
		return true
	}
	if f.format == kafkafmt.LogStartSuffix {
		w.noteLogStart(f)
		return true
	}
	var summary string
	err := w.t.read(f, func(r *io.SectionReader) (err error) {
		summary, err = w.decodeSidecar(f, r)
		return err
	})
	switch {
	case err == nil:
		w.routine(f.Label, "%s", summary)
	case errors.Is(err, kafkafmt.ErrVersion):
		w.note(f.Label, "%v", err)
	default:
		e := asFault(err)
		pos := max(e.Pos, 0)
		fault := faultOf(e, f.Label, pos, max(f.Size-pos, 0))
		if f.format == metadataName && f.Size == 0 && errors.Is(err, kafkafmt.ErrDamaged) {
			fault.Reason += ", so Kafka does not start; " + metadataRepair
		} else if path.Base(f.name) == logStartsName {
			fault.Reason += "; without this file, Kafka serves deleted records again"
		}
		w.fault(fault)
		return false
	}
	return true
}

// read opens a regular file for the duration of use, and updates its size.
func (t *Target) read(f *File, use func(*io.SectionReader) error) error {
	if !f.regular {
		return labelled(segment.ErrNotAFile.WithMsg("not a regular file"), f.Label)
	}
	file, err := t.FS.Open(f.name)
	if err != nil {
		return err
	}
	defer file.Close()
	if f.Size, err = file.Size(); err != nil {
		return err
	}
	return use(io.NewSectionReader(file, 0, f.Size))
}

func (w *walker) decodeSidecar(f *File, r *io.SectionReader) (summary string, err error) {
	var count, beyond int64
	entry := func(kind string, fields ...Field) {
		if count++; w.t.Entries {
			w.detail(kind, f.Label, fields...)
		}
	}
	switch f.format {
	case snapshotSuffix:
		summary = "producer snapshot, crc ok, producers"
		previous := int64(-1)
		err = kafkafmt.ReadSnapshot(r, func(p kafkafmt.Producer) {
			if count > 0 && p.ID == previous {
				count-- // our own snapshots list each batch of a producer's window
			}
			previous = p.ID
			entry("producerState", Field{"producerId", p.ID}, Field{"producerEpoch", p.Epoch},
				Field{"lastSequence", p.LastSequence}, Field{"lastOffset", p.LastOffset},
				Field{"offsetDelta", p.OffsetDelta}, Field{"timestamp", p.Timestamp},
				Field{"coordinatorEpoch", p.CoordinatorEpoch},
				Field{"currentTxnFirstOffset", p.TxnFirstOffset})
		})
		if f.Base > w.logEnd {
			w.note(f.Label, "snapshot beyond the log end %d, so the log may have lost its tail; "+
				"klog recover sets it aside", w.logEnd)
		}
	case txnIndexSuffix:
		summary = "transaction index, aborted transactions"
		err = kafkafmt.ReadTxnIndex(r, f.Base, func(txn kafkafmt.AbortedTxn) {
			entry("abortedTxn", Field{"producerId", txn.ProducerID},
				Field{"firstOffset", txn.FirstOffset}, Field{"lastOffset", txn.LastOffset},
				Field{"lastStableOffset", txn.LastStableOffset})
			if txn.LastOffset >= f.limit {
				beyond++
			}
		})
		if err == nil && beyond > 0 {
			err = kafkafmt.ErrDamaged.WithMsg("aborted transaction past the end of the segment").
				In("", (count-beyond)*kafkafmt.AbortedTxnSize)
		}
	case kafkafmt.TopicsFile:
		summary = "klog serve state file, settings not checked, topics"
		err = kafkafmt.ReadTopicsFile(r, func(string, [16]byte, []string) bool { count++; return true })
	case kafkafmt.PartitionsFile:
		names, err := kafkafmt.ReadPartitionsFile(r)
		return fmt.Sprint("klog serve's list of partitions, entries ", len(names)), err
	case kafkafmt.ShortenedFile:
		return "the log has lost its last records, so klog serve lowers any commit beyond its end", nil
	case leaderEpochsName:
		summary = "leader epochs"
		err = kafkafmt.ReadLeaderEpochs(r, func(epoch, start int64) {
			if entry("leaderEpoch", Field{"epoch", epoch}, Field{"startOffset", start}); start > w.logEnd {
				beyond++
			}
		})
		if beyond > 0 {
			w.note(f.Label, "epochs beyond the log end, which Kafka drops on startup: %d", beyond)
		}
	case offsetsSuffix:
		summary = "offset checkpoint, partitions"
		err = kafkafmt.ReadOffsetCheckpoint(r, func(topic string, index, offset int64) {
			entry("checkpoint", Field{"topic", topic}, Field{"partition", index}, Field{"offset", offset})
		})
	case metadataName:
		id, err := kafkafmt.ReadTopicID(r)
		return "topic id " + id, err
	case kafkafmt.ManifestFile:
		return "klog serve's list of segments", w.checkManifest(f, r)
	case incompleteName:
		err = kafkafmt.ErrDamaged.WithMsg("a salvage into this directory did not finish")
	}
	return fmt.Sprintf("%s %d", summary, count), err
}
