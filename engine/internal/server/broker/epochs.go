package broker

import (
	"math"
	"slices"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
)

// NoEpoch is an unknown leader epoch. A client that sends it is not checked.
const NoEpoch = -1

var (
	errFencedEpoch    = kerr.New(kerr.FencedLeaderEpoch, "the client's leader epoch is older")
	errUnknownEpoch   = kerr.New(kerr.UnknownLeaderEpoch, "the client's leader epoch is newer")
	errUnknownReplica = kerr.New(kerr.NotLeaderOrFollower, "not a replica of the partition")
)

// EpochStart is the first offset of a leader epoch.
type EpochStart struct {
	Epoch  int32
	Offset int64
}

// Lead makes the broker the only replica of an open partition, and its leader in the last of the
// epochs, which must not be empty. It must be called before the partition gets a request.
func (b *Broker) Lead(id request.Partition, epochs []EpochStart) {
	b.mu.Lock()
	defer b.mu.Unlock()
	h := b.partitions[id]
	h.replicas = soleLeader(epochs)
	h.SetLeaderEpoch(epochs[len(epochs)-1].Epoch)
}

// soleLeader implements Replicas and Leadership for a partition without followers.
type soleLeader []EpochStart

func (soleLeader) End() int64               { return math.MaxInt64 }
func (soleLeader) Enough() bool             { return true }
func (soleLeader) CheckProduce(int16) error { return nil }

// Source: Partition.checkCurrentLeaderEpoch, 4.1.0.
func (s soleLeader) CheckFetch(leaderEpoch int32) error {
	switch current := s[len(s)-1].Epoch; {
	case leaderEpoch == NoEpoch || leaderEpoch == current:
		return nil
	case leaderEpoch < current:
		return errFencedEpoch
	}
	return errUnknownEpoch
}

func (s soleLeader) at(offset int64) int32 {
	for _, e := range slices.Backward(s) {
		if e.Offset <= offset {
			return e.Epoch
		}
	}
	return NoEpoch
}

// unknownReplica is the error for a follower's fetch from a broker that is not a replica.
//
// Source: Partition.followerReplicaOrThrow, 4.1.0.
func unknownReplica(leaderEpoch int32) error {
	if leaderEpoch == NoEpoch {
		return errUnknownReplica
	}
	return errUnknownEpoch
}
