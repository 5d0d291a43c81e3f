package step

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// The functions in this file change the metadata, and inform every running broker at once, even an
// isolated one. A broker that is down learns of a change when it rejoins.

// epochsPerOperation is how many entries of a leader epoch checkpoint count as an operation.
const epochsPerOperation = 3

// Elect makes a replica the leader of its partition: see meta.Partition.Elect.
//
// The replica may be down. A command can elect one broker for several partitions, and the first of
// those elections can trigger a sim.Faults.CrashAfter. The others must still take place.
//
// Errors: meta.ErrOutOfSync; nothing has changed then.
func (c *Cluster) Elect(r *sim.Replica, allowUnclean bool) error {
	var reachable replica.Set
	for _, n := range c.Nodes() {
		if n.Reachable() {
			reachable |= replica.Of(n.ID)
		}
	}
	isUnclean, err := r.Partition.Elect(r.ID, reachable, allowUnclean)
	if err != nil {
		return err
	}
	return errors.Join(c.announceLeader(r, isUnclean), c.Settle())
}

// Rejoin assigns its roles to a restarted broker, after its logs have been recovered. Where it is
// still the leader, a new leader epoch begins: see meta.Partition.Restarted.
func (c *Cluster) Rejoin(n *sim.Node) (err error) {
	if len(c.Nodes()) == 1 {
		return nil
	}
	leadsAny := false
	for _, r := range n.Replicas() {
		leads := r.Partition.Restarted(n.ID)
		if leads {
			leadsAny = true
			err = errors.Join(err, c.announceLeader(r, false))
		} else {
			err = errors.Join(err, r.ApplyRole(r.Partition.Leadership))
		}
	}
	if leadsAny {
		err = errors.Join(err, c.Settle())
	}
	return err
}

// announceLeader reports a new leader epoch, and applies it on the running brokers.
func (c *Cluster) announceLeader(leader *sim.Replica, isUnclean bool) (err error) {
	p := leader.Partition
	offsets, _ := leader.Offsets() // if the log cannot be opened, its restart reports that
	c.Emit(p, event.Elected{
		Leader:  leader.ID,
		Epoch:   p.Epoch,
		Offset:  offsets.End,
		ISR:     p.ISR,
		Unclean: isUnclean,
	})
	if leader.Up() { // sooner or later, each broker writes all the epochs again
		c.Spend(int64(len(c.Nodes())*len(leader.Hosted().Epochs())) / epochsPerOperation)
	}
	for _, n := range c.Nodes() {
		if n.Up() {
			err = errors.Join(err, n.Replica(p).ApplyRole(p.Leadership))
		}
	}
	return err
}

// applyRoles makes a running broker the leader or a follower of each partition.
func applyRoles(n *sim.Node, partitions []*meta.Partition) (err error) {
	for _, p := range partitions {
		err = errors.Join(err, n.Replica(p).ApplyRole(p.Leadership))
	}
	return err
}
