package resend

import (
	"bytes"
	"errors"
	"hash/crc32"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
)

const recordValue = `{"item":"khao soi","qty":2,"baht":130,"note":"extra noodles"}`

// player makes the moves of a story.
type player struct {
	story  *Story
	node   *sim.Replica
	client *step.Producer

	batches     []batch.Batch // as the producer sends them
	records     int           // in them
	sent, heard Traffic
}

func newPlayer(s Setup) (*player, error) {
	steps, err := s.steps()
	if err != nil {
		return nil, err
	}
	c := step.New(sim.Config{NowMs: sim.StartMs,
		Settings: meta.Settings{SegmentBytes: s.SegmentBytes}})
	t := &player{story: &Story{Setup: s, Steps: steps}, node: c.Leader(),
		client: c.NewProducer("", partition.AcksLeader, s.Idempotent)}
	return t, t.node.Start()
}

// window gives what the broker remembers of the producer.
func (t *player) window() []string {
	w, _ := t.node.Log().Window(ProducerID)
	return w.Ranges()
}

// next makes the producer's next batch.
func (t *player) next() error {
	records := make([]batch.NewRecord, 2-len(t.batches)%2)
	for i := range records {
		r := &records[i]
		r.Timestamp, r.Value = sim.StartMs, []byte(recordValue)
		r.Key = []byte("order" + strconv.Itoa(100 + t.records)[1:]) // keys of one size
		t.records++
	}
	b, err := t.client.NextBatch(t.node.Partition, records)
	if err != nil {
		return err
	}
	t.batches = append(t.batches, b)
	t.story.Batches = append(t.story.Batches, Batch{FirstSeq: b.BaseSequence(),
		LastSeq: b.LastSequence(), Records: len(records), Bytes: b.Size()})
	return nil
}

// move makes the move of the step under way, and holds what came of it against what the package
// says.
func (t *player) move(step *Step) (err error) {
	end := t.node.Log().LogEnd()
	step.Before = t.window()
	t.sent.Bytes, t.heard.Bytes = 0, 0
	if step.Kind != Restart {
		err = t.send(step)
	} else if err = t.node.Stop(); err == nil {
		err = t.node.Start()
	}
	if err != nil {
		return err
	}
	step.Sent, step.Heard, step.Window = t.sent, t.heard, t.window()
	step.LogEnd, step.Segments = t.node.Log().LogEnd(), len(t.node.Log().Segments())
	wrong, err := t.count(step, end)
	if wrong == "" {
		wrong = step.wrong(step.LogEnd > end)
	}
	if err == nil && wrong != "" {
		err = errors.New(wrong)
	}
	return err
}

// send has the producer send a batch and hear what reaches it.
func (t *player) send(step *Step) error {
	if step.Kind != Again {
		if err := t.next(); err != nil {
			return err
		}
		step.Batch = len(t.batches)
	}
	sent := &t.story.Batches[step.Batch-1]
	step.FirstSeq, step.LastSeq = sent.FirstSeq, sent.LastSeq
	b := t.client.Adopt(t.batches[step.Batch-1], partition.AcksLeader)
	r, err := t.client.SendBatch(b, partition.AcksLeader,
		sim.Faults{DropRequest: step.Kind == LoseRequest, DropAck: step.Kind == LoseAck})
	if err != nil {
		return err
	}
	t.sent.add(r.Frame)
	t.heard.add(r.Response)
	step.Served = r.State == event.Done
	step.Code, step.Base = int16(r.Result.Code), r.Result.BaseOffset
	step.Verdict, step.Expected, step.Got = r.Judged.Verdict, r.Judged.Expected, r.Judged.Got
	step.Evicted = r.Evicted
	return nil
}

func (t *Traffic) add(b []byte) {
	t.Bytes += int64(len(b))
	t.Sum = crc32.Update(t.Sum, crc32.MakeTable(crc32.Castagnoli), b)
}

// count reads the whole log and counts the copies of each batch that was sent: its records' bytes
// are in no other. It gives what the log denies: end is where it ended before the step.
func (t *player) count(s *Step, end int64) (wrong string, err error) {
	was := 0
	if s.Batch > 0 {
		was = t.story.Batches[s.Batch-1].Copies
	}
	for i := range t.story.Batches {
		t.story.Batches[i].Copies = 0
	}
	log, err := t.node.Batches()
	if err != nil {
		return "", err
	}
	for _, b := range log {
		if !t.found(b[batch.HeaderSize:]) {
			return "the log contains a batch that was never sent", nil
		}
	}
	if s.Batch > 0 {
		sent := &t.story.Batches[s.Batch-1]
		end += int64((sent.Copies - was) * sent.Records)
	}
	if end != s.LogEnd {
		return "the log end offset does not match the batches written", nil
	}
	return "", nil
}

// found counts a copy of the batch with these records; false when nobody sent them.
func (t *player) found(records []byte) bool {
	for i, sent := range t.batches {
		if bytes.Equal(sent[batch.HeaderSize:], records) {
			t.story.Batches[i].Copies++
			return true
		}
	}
	return false
}

// wrong gives what this step denies of what the package and the lessons say of every step;
// written tells whether the log has grown.
func (s *Step) wrong(written bool) string {
	isSent, isHeard := s.Kind != Restart, s.Kind == Send || s.Kind == Again
	if isSent != (s.Sent.Bytes > 0) || isHeard != (s.Heard.Bytes > 0) ||
		s.Served != (isSent && s.Kind != LoseRequest) {
		return "unexpected or missing request or response for this move"
	}
	verdict, code := "", kerr.None
	switch {
	case s.FirstSeq == batch.NoSequence || !s.Served:
		if written != s.Served {
			verdict = "none"
		}
	case written:
		verdict = producer.Append.String()
	case s.Base >= 0:
		verdict = producer.Duplicate.String()
	default:
		verdict, code = producer.OutOfOrder.String(), kerr.OutOfOrderSequenceNumber
	}
	if s.Verdict != verdict || s.Code != int16(code) {
		return "the response does not match the verdict"
	}
	return ""
}
