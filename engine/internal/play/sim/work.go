package sim

import (
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs/crashfs"
)

// A short script can keep the brokers busy for long, so the cluster meters it in two ways. Work
// counts bytes. Operations count what takes time however few bytes it moves.

// The Work of checking one waiting request.
const produceWork, fetchWork = 64, 4 << 10

// An operation takes about as long as parsing one record. These take several.
const (
	fileOperations  = 12 // a call of a file system, with the engine's work around it
	batchOperations = 4  // reading a batch
	cleanOperations = 6  // compacting a record
	pollOperations  = 2  // a broker checking one partition's high watermark

	replicaFetchOperations = 50 // a follower's request, the response and their events

	HeartbeatOperations = 8    // a member's heartbeat
	MemberOperations    = 20   // a member in an event
	WriteOperations     = 200  // a member's request that the coordinator may have to store
	restartOperations   = 2000 // a restart of the coordinator
)

// waitedBytes is how many bytes of a fetch that has waited count as an operation. Thousands of such
// fetches can end together, and their results are all in memory then.
const waitedBytes = 3

// Work estimates the bytes sent, read and copied so far.
func (c *Cluster) Work() int64 { return c.work }

// Operations counts the records, batches, leader epochs, partitions and file system calls that the
// brokers have handled so far, weighted by their cost.
func (c *Cluster) Operations() int64 {
	sum := c.operations
	for _, n := range c.nodes {
		sum += operationsOf(n.disk) + operationsOf(n.crashedDisk)
	}
	return sum
}

// Spend adds the operations of a caller that handles many records and prints few.
func (c *Cluster) Spend(operations int64) { c.operations += operations }

func operationsOf(disk *crashfs.FS) int64 {
	if disk == nil {
		return 0
	}
	return fileOperations * int64(disk.Calls())
}

// spendCompaction counts the records that a cleaner pass has indexed and filtered.
func (c *Cluster) spendCompaction(r partition.CompactionReport) {
	c.operations += cleanOperations * (r.Kept + r.Superseded + r.Keyless + r.Tombstones +
		r.Aborted + r.Markers)
}

// Abandon ends the work in progress early, for a caller that has exceeded a limit of its own.
func (c *Cluster) Abandon() { c.abandoned = true }

// Cancelled reports whether Config.Done is closed.
func (c *Cluster) Cancelled() bool {
	select {
	case <-c.cfg.Done:
		return true
	default:
		return false
	}
}

// Exhausted reports whether the cluster is abandoned or cancelled, or has exceeded a limit.
func (c *Cluster) Exhausted() bool {
	return c.abandoned || c.Cancelled() || c.cfg.MaxWork > 0 && c.work > c.cfg.MaxWork ||
		c.cfg.MaxOperations > 0 && c.Operations() > c.cfg.MaxOperations
}

// Unmetered runs an observer's reads without counting them as Work or Operations.
func (c *Cluster) Unmetered(read func()) {
	work, operations := c.work, c.Operations()
	read()
	c.work = work
	c.operations -= c.Operations() - operations
}
