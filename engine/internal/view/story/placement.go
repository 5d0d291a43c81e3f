package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

// maxPlacedKeys is how many keys of a send the table placements lists.
const maxPlacedKeys = 8

// keyIn is a key in a topic.
type keyIn struct {
	topic *model.Topic
	key   string
}

// placement is where a key's hash led when its topic had count partitions.
type placement struct {
	count     int
	partition *partition
}

// placementNarrator explains how a producer has chosen the partitions of its records, and keeps the
// table placements.
type placementNarrator struct {
	model  *model.Model
	words  wording
	tables *tables

	queued         []event.Record      // the records that are about to be sent
	isPartitioning bool                // the producer has chosen their partitions, and not the script
	homes          map[keyIn]*record   // the last record of each key that reached a broker
	placements     map[keyIn]placement // where each key went last, whether or not it arrived
}

func newPlacementNarrator(c *common) *placementNarrator {
	return &placementNarrator{
		model:      c.model,
		words:      c.words,
		tables:     c.tables,
		homes:      map[keyIn]*record{},
		placements: map[keyIn]placement{},
	}
}

func (n *placementNarrator) recordsQueued(queued event.RecordsQueued) {
	n.isPartitioning = queued.Partitioned
	n.queued = queued.Records
}

// show lists how the records of a new send got their partitions. Records with the same key are
// listed once, and so are those without a key.
func (n *placementNarrator) show(e *entry) {
	queued := n.queued
	n.queued = nil
	if len(queued) == 0 || len(queued) != len(e.records) {
		return // the story is full, or a demo has made the batches
	}
	records := slices.Clone(e.records) // sorted by id, they are in the order of queued
	slices.SortFunc(records, func(a, b *record) int { return a.ID - b.ID })
	topic := records[0].partition.Topic
	var keys jsonenc.Array
	seen := map[any]bool{}
	for i, r := range records {
		var key, hash, before any
		if r.Key != nil {
			key = string(r.Key)
		}
		if seen[key] {
			continue
		}
		by := "turn"
		if !n.isPartitioning {
			by = "sender"
		} else if r.Key != nil {
			by = "hash"
			hash = queued[i].Hash
			at := keyIn{topic, string(r.Key)}
			now := placement{len(topic.Partitions), r.partition}
			if old, ok := n.placements[at]; ok && old.count != now.count {
				before = jsonenc.Object{"count", old.count, "partition", old.partition.id}
			}
			n.placements[at] = now
		}
		seen[key] = true
		if len(seen) <= maxPlacedKeys {
			keys.Add(jsonenc.Object{
				"record", r.id,
				"by", by,
				"hash", hash,
				"partition", r.partition.id,
				"before", before,
			})
		}
	}
	if n.model.IsPartitioned() {
		n.tables.add(e, row{"placements", "last"},
			"actor", e.from.id,
			"count", len(topic.Partitions),
			"keys", keys,
			"total", len(seen))
	}
}

// explain rewrites the sentence of a send to say why its records go where they go, if the producer
// had a choice.
func (n *placementNarrator) explain(e *entry) {
	if !n.isPartitioning || len(e.records) == 0 {
		return
	}
	first := e.records[0]
	from := e.from.title
	names := n.words.names(e.records)
	topic := first.partition.Topic
	to := n.words.partitionNames(e.partitions)
	count := len(topic.Partitions)
	before := n.homes[keyIn{topic, string(first.Key)}]
	moved, old := n.noteHomes(e.records)
	hasOtherKeys := slices.ContainsFunc(e.records, func(r *record) bool {
		return string(r.Key) != string(first.Key) || (r.Key == nil) != (first.Key == nil)
	})
	if count == 1 {
		return
	}
	e.weight = outcome
	switch {
	case moved != nil:
		e.weight = surprise
		e.text = n.words.say(
			"With {1} partitions, the hash of {2} picks {3} for {0}, no longer {4}.",
			"พอมี {1} partition แล้ว hash ของ {2} พา {0} ไป {3} แทน {4}",
			moved.name, count, shorten(moved.Key), moved.partition.ShortName(),
			old.partition.ShortName())
		e.landing = n.words.say(
			"With {0} partitions, the key {1} moves: {2} lands in {3}, but {4} went to {5}.",
			"พอมี {0} partition แล้ว key {1} ก็เปลี่ยนปลายทาง {2} จึงลง {3} ทั้งที่ {4} ลง {5}",
			count, shorten(moved.Key), moved.name, to, old.name, old.partition.ShortName())
	case hasOtherKeys && slices.ContainsFunc(e.records, func(r *record) bool { return r.Key == nil }):
		e.text = n.words.say(
			"{0} sends {1} to {2}: a key's hash picks a partition, and without a key they take turns.",
			"{0} ส่ง {1} ไปที่ {2} โดยตัวที่มี key ไปตาม hash ส่วนตัวที่ไม่มีจะวนไปทีละ partition",
			from, names, to)
	case hasOtherKeys:
		e.text = n.words.say(
			"{0} sends {1} to {2}: each key's hash picks the partition.",
			"{0} ส่ง {1} ไป {2} ตาม hash ของแต่ละ key",
			from, names, to)
	default:
		n.explainOneKey(e, before)
	}
}

// explainOneKey is explain for records that all have the same key, or none. before is the previous
// record with that key, or nil.
func (n *placementNarrator) explainOneKey(e *entry, before *record) {
	first := e.records[0]
	from := e.from.title
	names := n.words.names(e.records)
	to := n.words.partitionNames(e.partitions)
	lands := plural(len(e.records), "lands", "land")
	switch {
	case first.Key == nil:
		e.text = n.words.say(
			"{0} sends {1} to {2}: without a key, it takes the partitions in turn.",
			"{0} ส่ง {1} ไปที่ {2} เพราะเมื่อไม่มี key จะวนไปทีละ partition",
			from, names, to)
		e.landing = n.words.say(
			"Without a key, the partitions take turns: {0} {2} in {1}.",
			"ไม่มี key จึงวนไปทีละ partition รอบนี้ {0} ลง {1}",
			names, to, lands)
	case before != nil && before.HeldBy(first.partition.leader.ID) > model.HeldDamaged:
		e.landing = n.words.say(
			"Same key, same hash, same partition: {0} {3} behind {2} in {1}.",
			"key เดิมได้ hash เดิมและ partition เดิม {0} จึงต่อท้าย {2} ใน {1}",
			names, to, before.name, lands)
		e.text = n.words.say(
			"{0} sends {1} to {2}, because the same key, {3}, picks the same partition.",
			"{0} ส่ง {1} ไปที่ {2} เพราะ key เดิมคือ {3} ย่อมได้ partition เดิม",
			from, names, to, shorten(first.Key))
	default:
		e.landing = n.words.say(
			"The hash of the key {2} picks {1}, so {0} {3} there.",
			"{0} ลง {1} เพราะ hash ของ key {2} ชี้ไปที่นั่น",
			names, to, shorten(first.Key), lands)
		e.text = n.words.say(
			"{0} sends {1} to {2}, the partition that the hash of the key {3} picks.",
			"{0} ส่ง {1} ไปที่ {2} เพราะ hash ของ key {3} ชี้ไปที่ partition นี้",
			from, names, to, shorten(first.Key))
	}
}

// noteHomes remembers where the records' keys go. It returns the first record whose key went to
// another partition last time, and the record that went there.
func (n *placementNarrator) noteHomes(all []*record) (moved, old *record) {
	for _, r := range all {
		if r.Key == nil {
			continue
		}
		key := keyIn{r.partition.Topic, string(r.Key)}
		home := n.homes[key]
		if moved == nil && home != nil && home.partition != r.partition {
			moved = r
			old = home
		}
		n.homes[key] = r
	}
	return moved, old
}
