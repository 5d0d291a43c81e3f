package broker

import (
	"errors"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

// PieceBytes is how much of a response is read at a time, apart from the end of a batch. It is
// small enough to stay in the CPU's cache from the read over the CRC to the socket.
const PieceBytes = 256 << 10

// EpochEnd is a leader epoch, and the offset that follows its last record.
type EpochEnd struct {
	Epoch  int32
	Offset int64
}

// FetchBuffers are the memory of Prepare, which reuses and grows them.
type FetchBuffers struct {
	Records []byte // the entries refer to it afterwards
	Scratch []byte
}

// Prepare answers a fetch by Kafka's rules: each entry gets bytes of one segment, below the high
// watermark or the last stable offset and within both limits, and they may end inside a batch. The
// first batch of the response ignores the limits. Aborted may go beyond the records.
//
// It reads about PieceBytes, so a small response is complete. Of a larger one it checks each
// entry's first batch, whose damage is that entry's error, and leaves the bytes in Rest. No entry
// has Records after one that has a Rest.
//
// Source: ReplicaManager.readFromLog and Partition.readRecords, 4.1.0.
func (b *Broker) Prepare(f *Fetch, buffers *FetchBuffers) {
	buffers.Records = buffers.Records[:0]
	used := 0
	for i := range f.Entries {
		e := &f.Entries[i]
		p, log := b.begin(f, e)
		if e.Err == nil && e.LastEpoch >= 0 {
			e.Diverged, e.Err = p.divergence(e.LastEpoch, e.Offset)
		}
		if e.Err == nil && e.Diverged == nil && !p.unpublished(log, e.Offset) {
			limit := min(e.MaxBytes, f.MaxBytes-used)
			readable := limit > 0 && e.Offset < log.End
			end := e.prepare(p, log, buffers, limit, used, f.ReadCommitted)
			if f.ReadCommitted && e.Size() > 0 {
				e.listAborted(p, end)
			}
			e.TooLarge = readable && e.Size() == 0
		}
		switch {
		case e.Err == nil:
			e.setOffsets(p)
			used += e.Size()
		case IsDeleted(e.Err):
			e.Err = request.ErrUnknownTopic
		}
	}
}

// prepare finds an entry's records. The earlier entries have used some bytes of the response. With
// bounded, it returns an offset above the records.
func (e *FetchEntry) prepare(p *Partition, log partition.View, buffers *FetchBuffers,
	limit, used int, bounded bool) (end int64) {
	for {
		e.Rest.partition = p
		if e.Rest.slice, e.Err = log.Slice(e.Offset, limit, used == 0); p.checkRead(e.Err) != nil {
			return 0
		}
		if bounded && e.Rest.Len() > 0 {
			end = e.Rest.slice.OffsetBound()
		}
		// ErrClosed means that the cleaner has just removed the segment, unless Slice returns it too.
		if e.readFirst(buffers, PieceBytes-used); !errors.Is(e.Err, segment.ErrClosed) {
			return end
		}
	}
}

// listAborted lists the aborted transactions from the entry's offset up to end.
func (e *FetchEntry) listAborted(p *Partition, end int64) {
	if e.Aborted, e.Err = p.Log.Aborted(e.Offset, end); e.Err != nil {
		e.Records, e.Rest = nil, Remainder{}
	}
}

// readFirst reads the start of an entry's records. Without room, it only checks the first batch.
func (e *FetchEntry) readFirst(buffers *FetchBuffers, room int) {
	rest := &e.Rest
	rest.offset = e.Offset
	if room <= 0 {
		probe := *rest
		if buffers.Scratch, e.Err = probe.read(buffers.Scratch[:0], 1); e.Err != nil {
			*rest = Remainder{}
		}
		return
	}
	from := len(buffers.Records)
	var err error
	buffers.Records, err = rest.read(buffers.Records, room)
	e.Records = buffers.Records[from:]
	if rest.started = len(e.Records) > 0; !rest.started {
		e.Err = err // damage is reported to the fetch that begins at it
	}
	if err != nil {
		*rest = Remainder{}
	}
}

// divergence compares the epoch of the client's last batch with this log. It returns nil if they
// agree up to offset.
func (p *Partition) divergence(lastEpoch int32, offset int64) (*EpochEnd, error) {
	epoch, end := p.replica.Epochs().End(lastEpoch, p.Log.LogEnd())
	switch {
	case epoch == NoEpoch || offset < p.Log.Start():
		return nil, segment.ErrOffsetOutOfRange
	case epoch < lastEpoch || end < offset:
		return &EpochEnd{epoch, end}, nil
	}
	return nil, nil
}
