package world

import (
	"go.starlark.net/starlark"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/kerr"
)

const (
	groupName      = "workshop"
	maxPollRecords = 3
)

// Commit is a call of consumer.commit that has taken effect.
type Commit struct {
	Offset int64
	Line   int
}

// member returns the running process's consumer. A new one joins the group at once, so that a
// program can seek before its first poll.
func (k *Kafka) member() *step.Consumer {
	if k.consumer == nil {
		consumer, err := k.cluster.NewConsumer(event.ConsumerStarted{
			Name:     "program",
			Group:    groupName,
			IsMember: true,
			Topic:    OrdersTopic,
		})
		must(err)
		must(consumer.PollGroup())
		k.consumer = consumer
	}
	return k.consumer
}

// committed returns the group's offset, or -1.
func (k *Kafka) committed() int64 {
	if k.cluster.Coordinator() == nil {
		return -1
	}
	return k.cluster.Coordinator().Committed(groupName, k.orders).Offset
}

// loseConsumer ends the consumer with its process, if it has one.
func (k *Kafka) loseConsumer() {
	if k.consumer != nil {
		k.consumer.Member.Crash()
		k.expireSession()
	}
}

// freezeConsumer makes way for the consumer of a second copy. thaw closes that one.
func (k *Kafka) freezeConsumer() (thaw func()) {
	frozen := k.member()
	frozen.Member.SetFrozen(true)
	k.expireSession()
	return func() {
		must(k.member().Leave())
		frozen.Member.SetFrozen(false)
		k.consumer = frozen
	}
}

// expireSession waits until the coordinator has removed the silent consumer from its group.
func (k *Kafka) expireSession() {
	must(k.cluster.Wait(k.consumer.Settings.SessionTimeoutMs + 1))
	k.consumer = nil
}

func (r *Run) poll(arguments) (starlark.Value, error) {
	records := r.fetch()
	if len(records) > 0 {
		r.noteProgress()
		r.tell("Returns {0}.", "ได้ {0}", List[Record](records))
		return listOf(records), nil
	}
	if err := r.noteEmptyPoll(); err != nil {
		return nil, err
	}
	r.tell("Returns no records: the position, {0}, is at the end of the log.",
		"ไม่ได้ record เพราะ position {0} อยู่ท้าย log แล้ว", r.Kafka.consumer.Positions[r.Kafka.orders])
	return listOf(records), nil
}

func (r *Run) fetch() (records []Record) {
	k := &r.Kafka
	isNew := k.consumer == nil
	consumer := k.member()
	generation := consumer.Member.Generation
	must(consumer.PollGroup())
	position := consumer.Positions[k.orders]
	switch {
	case consumer.Member.Generation != generation:
		r.note("The program gets its partition back, and continues at offset {0}.",
			"โปรแกรมได้ partition คืน แล้วอ่านต่อที่ offset {0}", position)
	case isNew && k.committed() >= 0:
		r.note("The new consumer begins at the committed offset, {0}.",
			"consumer ตัวใหม่เริ่มอ่านที่ committed offset คือ {0}", position)
	}

	polled, count := consumer.Fetch(k.orders, maxPollRecords)
	consumer.Process(count, false)
	if polled.Fetch.Offset != position {
		r.note("Offset {0} is beyond the log, so the consumer goes back to offset {1}.",
			"offset {0} เลยท้าย log ไปแล้ว consumer จึงกลับไปที่ offset {1}", position, polled.Fetch.Offset)
	}
	for fetched := range polled.Fetch.Records(polled.Position) {
		if !fetched.IsMarker {
			records = append(records, Record{Offset: fetched.Offset, Order: k.decode(fetched.Value)})
		}
	}
	return records
}

func (r *Run) seek(args arguments) (starlark.Value, error) {
	offset := args.integer(0)
	r.Kafka.member().SeekTo(r.Kafka.orders, offset)
	r.tell("Moves the position to offset {0}.", "ย้าย position ไปที่ offset {0}", offset)
	return starlark.None, nil
}

func (r *Run) commitOffset(args arguments) (starlark.Value, error) {
	k := &r.Kafka
	consumer := k.member()
	offset := consumer.Positions[k.orders]
	hasOffset := args[0] != starlark.None
	if hasOffset {
		offset = args.integer(0)
	}
	before := k.committed()
	outcome := consumer.CommitOffset(k.orders, offset)
	must(k.cluster.Coordinator().Err())
	switch {
	case outcome != kerr.None:
		r.tell("Returns False and commits nothing, because the program has lost the partition.",
			"commit ไม่ได้และคืน False เพราะโปรแกรมเสีย partition ไปแล้ว")
		return starlark.False, nil
	case hasOffset:
		r.tell("Commits offset {0}.", "commit offset {0}", offset)
	default:
		r.tell("Commits offset {0}, where the next poll would begin.",
			"commit offset {0} ซึ่งเป็นจุดเริ่มของ poll ครั้งถัดไป", offset)
	}
	commit := Commit{Offset: offset, Line: r.process.line}
	k.Commits = append(k.Commits, commit)
	r.about(commit)
	if offset != before {
		r.noteLastingWork()
	}
	return starlark.True, nil
}
