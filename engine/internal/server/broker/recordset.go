package broker

import (
	"cmp"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
)

// This file finds the batch in a record set, which is what a Produce request has for one partition.

// The errors of a record set that has no batch where one should start.
var (
	errNotABatch  = batch.ErrCorrupt.WithMsg("a batch in the request has an invalid length or magic")
	errAfterBatch = batch.ErrCorrupt.WithMsg("the bytes after the batch cannot start another")
)

// CheckFirstBatch returns the error that every partition of a request gets because of one record
// set, or nil.
//
// Source: RequestUtils.hasTransactionalRecords and KafkaApis.handleProduceRequest, 4.1.0.
func CheckFirstBatch(records []byte, transactionalID *string) error {
	size, err := firstBatchSize(records)
	if err != nil {
		return errNotABatch
	}
	b := batch.Batch(records)
	if size > 0 && b.Magic() == batch.Magic && b.IsTransactional() && transactionalID == nil {
		return ErrNoTransactionalID
	}
	return nil
}

// OneBatch returns the first batch of a record set, or all of it if no whole batch comes first. The
// error is nil if batch.ParseProduced takes that batch, and at most an incomplete one follows it.
//
// Source: ProduceRequest.validateRecords and UnifiedLog.trimInvalidBytes, 4.1.0.
func OneBatch(records []byte) (first []byte, err error) {
	size, err := firstBatchSize(records)
	if err != nil {
		return records, err
	}
	first = records[:cmp.Or(size, len(records))]
	if size > 0 && batch.Batch(first).Magic() == batch.Magic {
		if next, err := firstBatchSize(records[size:]); err != nil {
			return first, errAfterBatch.In("", int64(size))
		} else if next > 0 {
			return first, batch.ErrManyBatches.In("", int64(size))
		}
	}
	_, err = batch.ParseProduced(first)
	return first, err
}

// firstBatchSize returns 0 for data that ends inside its first batch, and an error if no batch can
// start like that.
//
// Source: ByteBufferLogInputStream.nextBatchSize, 4.1.0.
func firstBatchSize(data []byte) (int, error) {
	const minLength = 14 // in any format
	b := batch.Batch(data)
	switch {
	case len(b) < batch.LengthPrefix:
		return 0, nil
	case b.Length() < minLength:
		return 0, batch.ErrCorrupt.At(batch.PosLength, "length", strconv.Itoa(int(b.Length())),
			"at least "+strconv.Itoa(batch.MinLength))
	case len(b) > batch.PosMagic && uint8(b.Magic()) > batch.Magic:
		return 0, batch.ErrCorrupt.At(batch.PosMagic, "magic", strconv.Itoa(int(b.Magic())),
			strconv.Itoa(batch.Magic))
	case b.Size() > int64(len(b)):
		return 0, nil
	}
	return int(b.Size()), nil
}

// checkFirstBatches refuses all entries of a request if one of them fails CheckFirstBatch.
func (b *Broker) checkFirstBatches(req *request.Produce) {
	var refusal error
	for i := range req.Entries {
		if e := &req.Entries[i]; e.Err == nil {
			refusal = cmp.Or(refusal, CheckFirstBatch(e.Records, req.TransactionalID))
		}
	}
	if refusal == nil {
		return
	}
	for i := range req.Entries {
		e, err := &req.Entries[i], refusal
		if _, own := firstBatchSize(e.Records); own != nil && refusal == errNotABatch {
			err = own // which names the field
		}
		e.Err = request.Refuse(b.sink(nil), err)
	}
}
