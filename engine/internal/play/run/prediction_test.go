package run_test

import (
	"fmt"
	"slices"
	"strings"
)

// The model predicts a scenario from the rules in the manual. It uses no package of the engine: its
// log is a list of batches, and a batch's size is arithmetic.

type modelProducer struct {
	id      int // -1 without idempotence
	nextSeq map[*model]int
	turn    map[string]int // by topic: where the next records without a key go
}

// javaPartitions has where the Java client puts a key, among 1, 2 and 3 partitions.
var javaPartitions = map[string][]int{"a": {0, 0, 1}, "b": {0, 0, 2}, "d": {0, 1, 2}}

type modelBatch struct {
	log           *model
	producer, seq int
	values        []string // of 4 bytes, and unique in the scenario
	keyBytes      int
}

func (b *modelBatch) size() int { return 61 + 11*len(b.values) + b.keyBytes }

type stored struct {
	*modelBatch
	offset int
}

// model is one partition.
type model struct {
	topic            string
	index            int
	fsync, snapshots bool
	segmentBytes     int

	segments [][]stored
	synced   int              // bytes of the last segment
	tail     int              // unreadable bytes after its last batch
	windows  map[int][]stored // by producer id, oldest first
}

func (m *model) active() []stored { return m.segments[len(m.segments)-1] }

func sizeOf(batches []stored) (size int) {
	for _, b := range batches {
		size += b.size()
	}
	return size
}

func (m *model) values() (all []string) {
	for _, b := range slices.Concat(m.segments...) {
		all = append(all, b.values...)
	}
	return all
}

func (m *model) roll() {
	if len(m.active()) > 0 {
		m.segments, m.synced = append(m.segments, nil), 0
	}
}

// shorten keeps the first size bytes of the last segment.
func (m *model) shorten(size int) {
	batches := m.active()
	for sizeOf(batches) > size {
		batches = batches[:len(batches)-1]
	}
	m.segments[len(m.segments)-1], m.tail, m.synced = batches, size-sizeOf(batches), size
}

func (m *model) crash(keep int) {
	m.shorten(min(m.synced+keep, sizeOf(m.active())+m.tail))
}

func (m *model) restart(truncate bool) {
	if truncate {
		m.tail = 0
	}
	m.synced, m.windows = sizeOf(m.active())+m.tail, map[int][]stored{}
	from := 0
	for i, segment := range m.segments {
		if len(segment) > 0 && !m.snapshots {
			from = i
		}
	}
	for _, b := range slices.Concat(m.segments[from:]...) {
		m.remember(b)
	}
}

func (m *model) remember(b stored) {
	window := append(m.windows[b.producer], b)
	m.windows[b.producer] = window[max(0, len(window)-5):]
}

// judge returns an error or the base offset that a batch gets, and whether it is new.
func (m *model) judge(b *modelBatch) (err string, offset int, isNew bool) {
	if b.producer >= 0 {
		expected := 0
		if m.snapshots { // an unknown producer may start anywhere
			expected = b.seq
		}
		for _, old := range m.windows[b.producer] {
			if old.modelBatch == b {
				return "NONE", old.offset, false
			}
			expected = old.seq + len(old.values)
		}
		if b.seq != expected {
			return "OUT_OF_ORDER_SEQUENCE_NUMBER", -1, false
		}
	}
	if m.tail > 0 {
		return "KAFKA_STORAGE_ERROR", -1, false
	}
	return "NONE", len(m.values()), true
}

// modelResult is the broker's result for a batch.
type modelResult struct {
	err    string
	offset int
}

// produce returns the results of one request with a fault such as "--drop ack". The broker writes
// all its batches before it syncs any, and a crash follows the first that passes the stage.
func produce(batches []*modelBatch, fault string) (results []modelResult, crashes bool) {
	stage, crashes := strings.CutPrefix(fault, "--crash-after ")
	var written []*model
	for _, b := range batches {
		m := b.log
		err, offset, isNew := m.judge(b)
		if fault == "--drop request" || crashes && stage != "answer" {
			results = append(results, modelResult{"LOST", -1})
		} else {
			results = append(results, modelResult{err, offset})
		}
		if !isNew || fault == "--drop request" || stage == "receive" || stage == "assign" ||
			stage == "page-cache" && written != nil {
			continue
		}
		if sizeOf(m.active())+b.size() > m.segmentBytes {
			m.roll()
		}
		m.segments[len(m.segments)-1] = append(m.active(), stored{b, offset})
		m.remember(stored{b, offset})
		written = append(written, m)
	}
	for i, m := range written {
		if m.fsync && (!crashes || stage == "answer" || stage != "page-cache" && i == 0) {
			m.synced = sizeOf(m.active())
		}
	}
	return results, crashes
}

// options returns the options that name the partition, without those that are the default.
func (m *model) options() (text string) {
	if m.topic != "orders" {
		text = " --topic " + m.topic
	}
	if m.index > 0 {
		text += fmt.Sprint(" --partition ", m.index)
	}
	return text
}

// expectations returns the lines that check the whole log against the model.
func (m *model) expectations() []string {
	var offsets []string
	for i := range m.values() {
		offsets = append(offsets, fmt.Sprint(i))
	}
	return []string{"fetch 0" + m.options(), fmt.Sprintf("expect values=%s offsets=%s segments=%d%s",
		strings.Join(m.values(), ","), strings.Join(offsets, ","), len(m.segments), m.options())}
}
