package replica

import (
	"slices"
	"strconv"
)

// NoEpoch stands for an epoch or an offset that is not known.
const NoEpoch = -1

// EpochStart is the first offset of a leader epoch.
type EpochStart struct {
	Epoch  int32
	Offset int64
}

// String returns "EPOCH@OFFSET".
func (e EpochStart) String() string {
	return strconv.Itoa(int(e.Epoch)) + "@" + strconv.FormatInt(e.Offset, 10)
}

// Epochs is the leader epoch cache. Both epochs and offsets ascend. Its methods return a new value
// and leave the old one as it is.
//
// Source: LeaderEpochFileCache, 4.1.0.
type Epochs []EpochStart

// Latest returns the last epoch, or NoEpoch.
func (c Epochs) Latest() int32 {
	if len(c) == 0 {
		return NoEpoch
	}
	return c[len(c)-1].Epoch
}

// At returns the epoch in which an offset was or will be written, or NoEpoch.
func (c Epochs) At(offset int64) int32 {
	for _, e := range slices.Backward(c) {
		if e.Offset <= offset {
			return e.Epoch
		}
	}
	return NoEpoch
}

// assign records that an epoch includes offset. That evicts the entries that contradict it.
func (c Epochs) assign(epoch int32, offset int64) Epochs {
	if epoch < 0 || epoch == c.Latest() && offset >= c[len(c)-1].Offset {
		return c
	}
	for len(c) > 0 && (c.Latest() >= epoch || c[len(c)-1].Offset >= offset) {
		c = c[:len(c)-1]
	}
	return append(slices.Clip(c), EpochStart{epoch, offset})
}

// Raise returns the cache with one more epoch, which starts at offset. Without any entry, the
// offsets before it are of epoch 0.
func (c Epochs) Raise(offset int64) Epochs {
	if len(c) == 0 {
		c = Epochs{{}}
	}
	return c.assign(c.Latest()+1, offset)
}

// below drops the epochs that start at end or later.
func (c Epochs) below(end int64) Epochs {
	for len(c) > 0 && c[len(c)-1].Offset >= end {
		c = c[:len(c)-1]
	}
	return c
}

// from drops the epochs that end before start, and moves the one that covers start up to it.
func (c Epochs) from(start int64) Epochs {
	for len(c) > 1 && c[1].Offset <= start {
		c = c[1:]
	}
	if len(c) > 0 && c[0].Offset < start {
		c = slices.Clone(c)
		c[0].Offset = start
	}
	return c
}

// End returns the largest known epoch up to the given one, and the offset at which it ends. If none
// is that old, it returns the given epoch and the first known offset. For NoEpoch or an epoch above
// the latest, both results are NoEpoch.
func (c Epochs) End(epoch int32, logEnd int64) (int32, int64) {
	if epoch == NoEpoch || epoch > c.Latest() {
		return NoEpoch, NoEpoch
	}
	found := epoch
	for _, e := range c {
		if e.Epoch > epoch {
			return found, e.Offset
		}
		found = e.Epoch
	}
	return found, logEnd
}
