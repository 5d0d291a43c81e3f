package inspect

import (
	"errors"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
)

// Records are decoded from a whole batch in memory, up to these stored sizes. By default a broker
// accepts 1 MiB.
const (
	maxCheckedBytes = 16 << 20
	maxListedBytes  = 64 << 20
)

// decoded is the outcome of decoding a batch's records.
type decoded struct {
	fault     *kerr.Error
	skipped   string // why the records were not decoded
	unordered bool   // offset deltas repeat or leave the batch, which brokers accept
}

// decode decodes the records of the current good batch, and reports them to v unless it is nil.
// A read error is left in r.err.
func (r *reader) decode(decoder Decoder, v Visitor) (d decoded) {
	codec, size, limit := r.head.Codec(), r.end-r.pos, int64(maxCheckedBytes)
	if v != nil {
		limit = maxListedBytes
	}
	switch {
	case !codec.Known():
		return decoded{skipped: "unknown " + codec.String()}
	case codec != batch.CodecNone && decoder == nil:
		return decoded{skipped: "this build has no " + codec.String() + " decoder; use the klog command"}
	case size > limit:
		return decoded{skipped: fmt.Sprintf("the batch is larger than %d MiB", limit>>20)}
	}
	b := r.load(limit)
	if b == nil {
		return d
	}
	var it batch.Iter
	var err error
	if codec == batch.CodecNone {
		it = b.Records()
	} else if it, err = decoder.Records(b); errors.Is(err, batch.ErrTooLarge) {
		return decoded{skipped: err.Error()}
	} else if err != nil {
		return decoded{fault: asFault(err).In("", r.pos)}
	}
	previous := int32(-1)
	for it.Next() {
		delta := it.Record().OffsetDelta
		d.unordered, previous = d.unordered || delta <= previous, delta
		if v != nil && !v.Stop() {
			r.record = *it.Record() // a copy, so that the iterator stays on the stack
			v.Record(b, &r.record)
		}
	}
	d.unordered = d.unordered || previous > b.LastOffsetDelta()
	if err := it.Err(); err != nil && codec == batch.CodecNone {
		d.fault = asFault(err).In("", r.pos)
	} else if err != nil {
		d.fault = batch.ErrInvalidRecord.WithMsg("in the decompressed batch").WithCause(err).In("", r.pos)
	}
	return d
}

// load returns the whole current batch, or nil after a read error.
func (r *reader) load(limit int64) batch.Batch {
	if b := r.scan.Buffered(); b != nil {
		return b
	}
	size := r.end - r.pos
	if int64(cap(r.buf)) < size {
		r.buf = make([]byte, min(4*size, limit, r.f.Size))
	}
	if _, err := r.log.ReadAt(r.buf[:size], r.pos); err != nil {
		r.err = doing("reading ", r.f, err)
		return nil
	}
	return r.buf[:size]
}

func asFault(err error) *kerr.Error {
	if e, ok := errors.AsType[*kerr.Error](err); ok {
		return e
	}
	return kerr.New(kerr.KafkaStorageError, "unreadable").WithCause(err)
}
