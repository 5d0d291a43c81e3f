package inspector

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
)

const (
	pageSize       = 100 // batches or records
	maxShownBytes  = 4 << 10
	maxLoadedBytes = 16 << 20
	maxTextBytes   = 256 // of a key or a value
	maxHeaders     = 16
)

// page is a visitor that lists the first batches of a walk.
type page struct {
	start        int64 // position in the file at which the walk began
	limit, count int64
	items        [][]byte
	next         int64 // position of the first batch that is not listed
}

func (p *page) Begin(*inspect.File)               {}
func (p *page) Record(batch.Batch, *batch.Record) {}
func (p *page) Gap(string, int64, int64, int64)   {}
func (p *page) Fault(*inspect.Fault)              {}
func (p *page) Note(string, string)               {}
func (p *page) End(*inspect.Sum)                  {}
func (p *page) Stop() bool                        { return p.count > p.limit }
func (p *page) Old(pos int64, head batch.Batch)   { p.Batch(pos, head, nil) }

func (p *page) Batch(pos int64, head batch.Batch, fault error) {
	if p.count == p.limit {
		p.next = p.start + pos
	} else if p.count < p.limit {
		p.items = append(p.items, cli.AppendItems(nil, func(v inspect.Visitor) {
			if head.Magic() == batch.Magic {
				v.Batch(p.start+pos, head, fault)
			} else {
				v.Old(p.start+pos, head)
			}
		}))
	}
	p.count++
}

func (p *page) json() []byte {
	var next any
	if p.Stop() {
		next = p.next
	}
	return cli.AppendObject(nil, "batches", p.items, "next", next)
}

// from returns the bytes of f from pos on.
func from(f File, pos int64) (*io.SectionReader, error) {
	if pos < 0 || pos > f.Size {
		return nil, fmt.Errorf("position %d is outside %s, which has %d bytes", pos, f.Name, f.Size)
	}
	return io.NewSectionReader(&source{File: f, dir: &dir{}}, pos, f.Size-pos), nil
}

// Batches lists the next page of batches from pos on, skipping damage as Report does.
//
// Errors: a position outside the file; a read error.
func Batches(f File, pos int64) ([]byte, error) {
	rest, err := from(f, pos)
	if err != nil {
		return nil, err
	}
	const name = "batches" // not a segment's name, so the offsets may start anywhere
	p := &page{start: pos, limit: pageSize}
	t := &inspect.Target{FS: vfs.SingleFile(name, rest, rest.Size()), Name: name, Label: name}
	if err := inspect.Walk(t, false, p); err != nil {
		return nil, err
	}
	return p.json(), nil
}

// Batch returns the first bytes of the batch at pos with their fields, and its first records. It
// checks no CRC, so that it can show what is left of a damaged batch. Of a torn one it reports how
// many bytes are missing, if its length field is there.
//
// Errors: a position outside the file; a read error.
// Concurrency: see Report.
func Batch(f File, pos int64) ([]byte, error) {
	rest, err := from(f, pos)
	if err != nil {
		return nil, err
	}
	size := rest.Size()
	b := make(batch.Batch, min(size, batch.HeaderSize))
	if _, err := io.ReadFull(rest, b); err != nil {
		return nil, err
	}
	_, problem := batch.StoredSize(b, size)
	var missing int64
	if problem == nil || errors.Is(problem, batch.ErrOldMagic) {
		size = b.Size()
	} else if errors.Is(problem, batch.ErrTorn) && len(b) >= batch.LengthPrefix {
		missing = batch.LengthPrefix + int64(int32(binary.BigEndian.Uint32(b[batch.PosLength:]))) - size
	}
	b = make(batch.Batch, min(size, maxLoadedBytes))
	if _, err := io.ReadFull(io.NewSectionReader(rest, 0, size), b); err != nil {
		return nil, err
	}
	shown := scenario.AppendBatch(nil, f.Name, pos, b[:min(len(b), maxShownBytes)])
	var records [][]byte
	if len(b) >= batch.HeaderSize {
		// A length that fits what was read makes the whole records of a torn batch readable.
		binary.BigEndian.PutUint32(b[batch.PosLength:], uint32(len(b)-batch.LengthPrefix))
		if records, err = firstRecords(b); err != nil && size > maxLoadedBytes {
			err = fmt.Errorf("only the first %d MiB of the batch were read", maxLoadedBytes>>20)
		}
	}
	members := []any{"batch", shown, "size", size, "records", records}
	if missing > 0 {
		members = append(members, "missing", missing)
	}
	if err = cmp.Or(problem, err); err != nil {
		members = append(members, "error", err.Error())
	}
	return cli.AppendObject(nil, members...), nil
}

// firstRecords returns the JSON of the first records of b, and the error that ended them early.
func firstRecords(b batch.Batch) (records [][]byte, _ error) {
	it, err := decoder.Records(b)
	if err != nil {
		return nil, err
	}
	for len(records) < pageSize && it.Next() {
		short, cut := shorten(*it.Record())
		item := cli.AppendItems(nil, func(v inspect.Visitor) { v.Record(b, &short) })
		if cut {
			item = merge(item, cli.AppendObject(nil, "shortened", true,
				"keySize", len(it.Record().Key), "valueSize", len(it.Record().Value)))
		}
		records = append(records, item)
	}
	return records, it.Err()
}

// merge joins two JSON objects that are not empty. It overwrites the first.
func merge(a, b []byte) []byte { return append(append(a[:len(a)-1], ','), b[1:]...) }

// shorten limits a record's key, value and headers, and reports whether that changed it.
func shorten(r batch.Record) (_ batch.Record, cut bool) {
	limit := func(b []byte) []byte {
		if len(b) <= maxTextBytes {
			return b
		}
		n := maxTextBytes
		for n > maxTextBytes-utf8.UTFMax && !utf8.RuneStart(b[n]) { // text must stay valid UTF-8
			n--
		}
		cut = true
		return b[:n]
	}
	var headers []byte
	count := 0
	for key, value := range r.AllHeaders() {
		if count++; count > maxHeaders {
			cut = true
			break
		}
		for _, b := range [][]byte{limit(key), limit(value)} {
			length := int64(len(b))
			if b == nil {
				length = -1
			}
			headers = append(binary.AppendVarint(headers, length), b...)
		}
	}
	r.Key, r.Value, r.RawHeaders = limit(r.Key), limit(r.Value), headers
	return r, cut
}
