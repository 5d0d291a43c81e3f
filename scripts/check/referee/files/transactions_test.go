package files

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
)

const unalignedLastStable = "last stable offset, which is not a batch's base"

func (p *player) addIfChanged(what, value string) {
	if p.latest[what] != value {
		p.add(what, value)
		p.latest[what] = value
	}
}

func (p *player) observeTransactions() {
	p.addLastStable()
	p.addIfChanged("producer state", describeProducers(p.log.producers()))
	p.addIfChanged("transaction indexes", p.dir.transactionIndexes())
	if active := p.dir.active(); active > p.activeBase {
		p.add("snapshot after a roll", p.snapshot(active))
	}
	p.activeBase = p.dir.active()
}

// addLastStable adds the base offset of the batch at which a read_committed consumer stops.
func (p *player) addLastStable() {
	start, highWatermark, _ := p.log.offsets()
	lastStable, base := p.log.lastStable(), highWatermark
	if lastStable < highWatermark {
		if data, _ := p.log.read(max(lastStable, start)); len(data) > 0 {
			base = batch.Batch(data).BaseOffset()
		}
	}
	if p.add("last stable", base); lastStable != base {
		p.add(unalignedLastStable, lastStable)
	}
}

// describeProducers writes ID/EPOCH/SEQUENCE@OFFSET, the time, the coordinator's epoch, and where
// an open transaction starts.
func describeProducers(all []producerEntry) string {
	var texts []string
	for _, e := range all {
		text := fmt.Sprintf("%d/%d/%d@%d t%d c%d", e.id, e.epoch, e.lastSequence, e.lastOffset,
			e.timestampMs-startMs, e.coordinatorEpoch)
		if e.transactionStart != -1 {
			text += fmt.Sprint(" open ", e.transactionStart)
		}
		texts = append(texts, text)
	}
	return "{" + strings.Join(texts, ", ") + "}"
}

func (p *player) fetch(offset int64, maxBytes int) {
	f, code := p.log.readCommitted(offset, maxBytes)
	if code != 0 {
		p.add("fetch", fmt.Sprint("error ", code))
		return
	}
	p.add("fetch", fmt.Sprintf("%d bytes, %08x", len(f.Bytes), crc32.ChecksumIEEE(f.Bytes)))
	var end int64
	rest := batch.Batch(f.Bytes)
	for len(rest) >= batch.HeaderSize && rest.Size() <= int64(len(rest)) {
		end, rest = rest.LastOffset()+1, rest[rest.Size():]
	}
	lists := map[bool]string{}
	for _, a := range f.Aborted {
		lists[a.FirstOffset < end] += fmt.Sprintf(" %d@%d", a.ProducerID, a.FirstOffset)
	}
	p.add("aborted", "{"+lists[true]+" }")
	p.add("aborted after the fetched batches", "{"+lists[false]+" }")
}

// consume lists the offsets that franz-go delivers under read_committed, from the log start on.
func (p *player) consume() {
	const maxBytes = 300 // a few batches, so that fetches start and end inside transactions
	delivered := []int64{}
	for offset, _, _ := p.log.offsets(); ; {
		f, code := p.log.readCommitted(offset, maxBytes)
		response := &kmsg.FetchResponseTopicPartition{RecordBatches: f.Bytes, ErrorCode: code}
		for _, a := range f.Aborted {
			response.AbortedTransactions = append(response.AbortedTransactions,
				kmsg.FetchResponseTopicPartitionAbortedTransaction{
					ProducerID: a.ProducerID, FirstOffset: a.FirstOffset})
		}
		decoded, next := kgo.ProcessFetchPartition(kgo.ProcessFetchPartitionOpts{Offset: offset,
			IsolationLevel: kgo.ReadCommitted()}, response, kgo.DefaultDecompressor(), nil)
		check(decoded.Err)
		for _, r := range decoded.Records {
			delivered = append(delivered, r.Offset)
		}
		if next == offset {
			p.add("consumed", fmt.Sprint(delivered, " up to ", next))
			return
		}
		offset = next
	}
}

// adoptSnapshots makes our directory Kafka's, whose other files have just been compared.
func (p *player) adoptSnapshots() {
	const prefix = "file "
	for _, file := range p.dir.snapshotFiles() {
		if p.kafka == nil {
			p.add(prefix+filepath.Base(file), hex.EncodeToString(must(os.ReadFile(file))))
		} else {
			check(os.Remove(file))
		}
	}
	for _, fact := range p.kafka {
		if name, ok := strings.CutPrefix(fact.Key, p.key(prefix)); ok {
			check(os.WriteFile(filepath.Join(p.dir.path, name), must(hex.DecodeString(fact.Value)), 0o644))
			p.facts = append(p.facts, fact)
		}
	}
}

// entries decodes data as a sequence of T.
func entries[T any](data []byte) []T {
	all := make([]T, len(data)/binary.Size(new(T)))
	if must(binary.Decode(data, binary.BigEndian, all)) != len(data) {
		panic("a file ends inside an entry")
	}
	return all
}

// transactionIndexes lists each segment's entries. An empty index equals a missing one.
func (d *directory) transactionIndexes() (text string) {
	type entry struct {
		Version                                     int16
		ProducerID, FirstOffset, Marker, LastStable int64
	}
	for _, name := range d.names() {
		if strings.HasSuffix(name, ".txnindex") {
			if data := must(os.ReadFile(filepath.Join(d.path, name))); len(data) > 0 {
				text += fmt.Sprintf("%d:%v ", number(name[:20]), entries[entry](data))
			}
		}
	}
	return "{ " + text + "}"
}

// snapshot describes what Kafka loads from a snapshot: each producer's last entry that is not idle.
func (p *player) snapshot(offset int64) string {
	const headerSize = 10
	type entry struct {
		ID               int64
		Epoch            int16
		LastSequence     int32
		LastOffset       int64
		OffsetDelta      int32
		TimestampMs      int64
		CoordinatorEpoch int32
		TransactionStart int64
	}
	data, err := os.ReadFile(p.dir.file(offset, ".snapshot"))
	if os.IsNotExist(err) {
		return "none"
	}
	last := map[int64]entry{}
	for _, e := range entries[entry](must(data, err)[headerSize:]) {
		if e.TransactionStart >= 0 || p.nowMs-e.TimestampMs < p.expirationMs {
			e.TimestampMs -= startMs
			last[e.ID] = e
		}
	}
	var text strings.Builder
	for _, id := range slices.Sorted(maps.Keys(last)) {
		fmt.Fprint(&text, last[id])
	}
	return "[" + text.String() + "]"
}

// verify runs klog verify, with the log start in the file where klog serve saves it.
func (d *directory) verify() {
	if d.logStart > d.bases()[0] {
		saved := d.file(d.logStart, ".start")
		check(os.WriteFile(saved, nil, 0o644))
		defer os.Remove(saved)
	}
	r := cli.Run([]string{"verify", d.path}, cli.Env{Place: func(string) (vfs.FS, string, error) {
		fsys, name := d.place()
		return fsys, name, nil
	}})
	if r.Exit != cli.ExitDone {
		panic(fmt.Sprintf("klog verify fails:\n%s%s", r.Stdout, r.Stderr))
	}
}
