package broker

import (
	"fmt"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/partition"
)

// A marker decides all of its producer's records since the previous one. So if a log loses a marker
// that the coordinator has finished with, the producer's next marker would decide those records,
// and an abort would take committed ones. A start therefore looks for the decision in the
// coordinator's log, and writes the marker again.

// orphan is a transaction that is open in a partition, but not in the coordinator.
type orphan struct {
	partition.ProducerState
	in *Partition

	// continues is set if the coordinator knows the producer, which can then write another marker.
	continues bool
}

func (p *Partition) hasOpenTransaction() bool {
	return p.Log.LastStableOffset() < p.Log.HighWatermark()
}

// findOrphans returns the open transactions that the coordinator is not going to end.
func (b *Broker) findOrphans() (orphans []orphan) {
	current := map[int64]txn.Description{} // by producer id
	if c := b.transactions.Load(); c != nil {
		all, _ := c.List() // it has warned
		for _, d := range all {
			current[d.Producer.ID] = d
		}
	}
	for _, p := range b.Partitions() {
		if !p.hasOpenTransaction() {
			continue
		}
		for _, s := range p.Log.Producers() {
			d, known := current[s.ID]
			if s.TransactionStart >= 0 && !isCurrent(d, p, s.Epoch) {
				orphans = append(orphans, orphan{s, p, known})
			}
		}
	}
	return orphans
}

// isCurrent reports whether d can be the transaction that is open in p with this epoch. A decision
// may raise the epoch by one.
func isCurrent(d txn.Description, p *Partition, epoch int16) bool {
	raised := int(d.Producer.Epoch) - int(epoch)
	return slices.Contains(d.Partitions, p.name()) &&
		(raised <= 0 || raised == 1 && d.State != txn.Ongoing)
}

// restoreMarkers writes the lost markers again. It returns the orphans whose outcome is unknown.
func (b *Broker) restoreMarkers() (undecided []orphan, _ error) {
	c, orphans := b.transactions.Load(), b.findOrphans()
	if c == nil || len(orphans) == 0 {
		return orphans, nil
	}
	decisions, err := c.decisionsFor(orphans)
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", TransactionsTopic, err)
	}
	for i, o := range orphans {
		candidates := decisions[i]
		differs := func(m txn.Marker) bool { return m.Commit != candidates[0].Commit }
		if len(candidates) == 0 || slices.ContainsFunc(candidates, differs) {
			undecided = append(undecided, o)
			continue
		}
		if err := c.writeDurably(candidates[:1])[0].Err; err != nil {
			return nil, fmt.Errorf("partition %s: writing a lost marker again: %w", o.in.Name(), err)
		}
		kind := kafkafmt.Abort
		if candidates[0].Commit {
			kind = kafkafmt.Commit
		}
		b.warn("%s: the transaction that begins at offset %d had lost its %s marker, which is written "+
			"again", o.in.Name(), o.TransactionStart, kind)
	}
	return undecided, nil
}

// decisionsFor returns, for each orphan, a marker for each stored decision that can be its own.
func (c *TxnCoordinator) decisionsFor(orphans []orphan) ([][]txn.Marker, error) {
	decisions := make([][]txn.Marker, len(orphans))
	err := c.log.replay(func(e logEntry, belongs func(string) bool) {
		stored, ok := kafkafmt.ParseTransaction(e.key, e.value)
		if !ok || e.batch.IsTransactional() || !belongs(stored.ID) {
			return
		}
		d := txn.DescriptionOf(stored)
		if d.State != txn.PrepareCommit && d.State != txn.PrepareAbort {
			return
		}
		for i, o := range orphans {
			if d.Producer.ID == o.ID && slices.Contains(d.Partitions, o.in.name()) && o.fits(stored) {
				decisions[i] = append(decisions[i], txn.Marker{ID: d.ID, Producer: d.Producer,
					CoordinatorEpoch: c.log.partitionOf(d.ID).Epochs().Latest(),
					Commit:           d.State == txn.PrepareCommit, Partition: o.in.name()})
			}
		}
	})
	return decisions, err
}

// fits reports whether a decision of the orphan's producer can be the one that ended it.
func (o orphan) fits(decision kafkafmt.Transaction) bool {
	if decision.ClientVersion >= int16(txn.V2) { // it is stored with the next epoch
		return int(decision.ProducerEpoch) == int(o.Epoch)+1
	}
	// Under V1, a producer's transactions share their epoch, so only the time tells them apart.
	return decision.ProducerEpoch == o.Epoch && decision.UpdatedMs > o.LastTimestampMs
}

// refuseUndecided fails if a shortened log may have lost a marker whose producer can go on. With
// relaxed syncing, a power cut leaves such transactions, and the operator has accepted that.
func (b *Broker) refuseUndecided(undecided []orphan) error {
	for _, o := range undecided {
		if !o.continues || !b.root.shortened[o.in.Name()] ||
			!syncsEachBatch(b.cfg.Metadata.Topic(TransactionsTopic).Settings()) {
			continue
		}
		accepted := path.Join(b.cfg.dir(o.in.Partition), kafkafmt.AcceptedFile)
		if _, err := b.cfg.FS.Stat(accepted); err == nil {
			continue
		}
		return fmt.Errorf("partition %s: the transaction that begins at offset %d has lost its marker, "+
			"and the coordinator's log does not show its outcome; restore the partition from a backup, "+
			"or accept that the producer's next commit or abort decides its records with %s",
			o.in.Name(), o.TransactionStart, repairhint.Create(accepted))
	}
	return nil
}

// warnOfHangingTransactions reports the open transactions that no marker will end.
func (b *Broker) warnOfHangingTransactions() {
	for _, o := range b.findOrphans() {
		b.warn("%s: a transaction hangs, and read_committed stops at its offset %d: the "+
			"coordinator does not know it; end it with kafka-transactions abort --topic %s "+
			"--partition %d --start-offset %[2]d", o.in.Name(), o.TransactionStart, o.in.Topic.Name,
			o.in.Index)
	}
}
