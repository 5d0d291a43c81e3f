package evidence

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// This file has the lines about a consumer's polls, processing and commits.

// A poll gets lines of its own if it has this many records, or if they take this long.
const (
	bigPollRecords = 20
	slowPollMs     = 5000
)

// poll is the one whose records the application is working on.
type poll struct {
	readRanges
	startMs     int64
	isAnnounced bool
}

// readRanges counts records, and has their lowest and highest offset in each partition.
type readRanges struct {
	count  int
	ranges []offsetRange
}

func (r *readRanges) add(read model.Read) {
	r.count++
	partition := read.Record.Partition.Name
	for i := range r.ranges {
		known := &r.ranges[i]
		if known.partition == partition {
			known.first = min(known.first, read.Offset)
			known.last = max(known.last, read.Offset)
			return
		}
	}
	r.ranges = append(r.ranges, offsetRange{partition, read.Offset, read.Offset})
}

func (r *readRanges) reset() {
	r.count = 0
	r.ranges = r.ranges[:0]
}

func (c *consumerLog) rangesText(r readRanges) string {
	var items []string
	for _, offsets := range r.ranges {
		items = append(items, c.rangeText(offsets))
	}
	slices.Sort(items)
	return list(items)
}

var (
	bigPoll      = message{"poll() returned {0:record}: {1}.", "poll() ได้ {0} record: {1}"}
	pollFinished = message{
		"The last poll's {0:record} took {1}.",
		"ใช้เวลา {1} กับ {0} record ของ poll ล่าสุด"}
	processedRecords = message{"Processed {0:record}: {1}.", "ประมวลผล {0} record: {1}"}
	committedOffsets = message{"Committed: {0}.", "commit แล้ว: {0}"}
	atOffset         = message{"{0} at {1}", "{0} ที่ {1}"}
)

// polled takes one partition's part of a poll.
func (c *consumerLog) polled() {
	c.poll.startMs = c.logs.nowMs
	for _, read := range c.consumer.Polled[c.poll.count:] {
		c.poll.add(read)
	}
	if c.poll.count >= bigPollRecords && c.logs.nowMs >= c.nextBigPollMs {
		c.logs.onBurstEnd = c.announcePoll
	}
}

func (c *consumerLog) announcePoll() {
	c.poll.isAnnounced = true
	c.nextBigPollMs = c.logs.nowMs + periodMs
	c.applicationInfo(bigPoll, c.poll.count, c.rangesText(c.poll.readRanges))
}

func (c *consumerLog) countProcessed() {
	for _, work := range c.consumer.Done {
		c.processed.add(work.Read)
	}
	c.markDue()
	c.endPollIfDone()
}

func (c *consumerLog) endPollIfDone() {
	if len(c.consumer.Polled) > 0 {
		return
	}
	tookMs := c.logs.nowMs - c.poll.startMs
	isSlow := tookMs > slowPollMs
	if isSlow || c.poll.isAnnounced && tookMs > 0 {
		c.writeWork()
		c.applicationInfo(pollFinished, c.poll.count, duration(tookMs))
	}
	if isSlow {
		c.nextBigPollMs = 0
	}
	c.poll.reset()
	c.poll.isAnnounced = false
}

// processingException stands for whatever the application's own code throws.
const processingException = "RuntimeException"

var (
	failedAndRetrying = message{
		"Could not process {0} offset {1} (value {2}, attempt {3}). Seeking back to retry it.",
		"ประมวลผล {0} offset {1} ไม่ได้ (value {2}, ครั้งที่ {3}) จึง seek กลับไปลองใหม่"}
	failedAndSkipping = message{
		"Could not process {0} offset {1} (value {2}). Skipping it.",
		"ประมวลผล {0} offset {1} ไม่ได้ (value {2}) จึงข้ามไป"}
	failedAndForwarding = message{
		"Could not process {0} offset {1} (value {2}). Sending it to the dead-letter topic.",
		"ประมวลผล {0} offset {1} ไม่ได้ (value {2}) จึงส่งไปที่ dead-letter topic"}
)

func (c *consumerLog) processingFailed(partition string, e event.ProcessingFailed) {
	kind := lineKind{level: Error, errorName: processingException, subject: partition}
	kind.isApplication = true
	switch {
	case e.Policy == event.DeadLetterOnError:
		kind.template = failedAndForwarding
	case e.Policy == event.RetryOnError && e.Position == e.Offset:
		kind.template = failedAndRetrying
	default:
		kind.template = failedAndSkipping
	}
	value := literal.QuoteShort(c.consumer.Released[0].Record.Value)
	c.fold(kind, partition, e.Offset, value, e.Attempt)
	c.endPollIfDone()
}

func (c *consumerLog) committed(e event.Committed) {
	switch {
	case e.Consumer != c.run.Consumer: // the last commit of a closed run can outlast it
	case e.Outcome == kerr.None:
		c.noteCommit(e.Commit)
	default:
		c.commitFailed(e)
	}
}

func (c *consumerLog) noteCommit(commit event.Commit) {
	samePartitions := slices.Equal(commit.Partitions, c.lastCommit.Partitions)
	if samePartitions && slices.Equal(commit.Offsets, c.lastCommit.Offsets) {
		return
	}
	c.lastCommit = commit
	c.hasNewCommit = true
	c.markDue()
}

func (c *consumerLog) commitText(commit event.Commit) string {
	var items []string
	for i, partition := range commit.Partitions {
		items = append(items, c.say(atOffset, partition, commit.Offsets[i]))
	}
	return list(items)
}

func (c *consumerLog) writeWork() {
	var parts []string
	if c.processed.count > 0 {
		parts = append(parts, c.say(processedRecords, c.processed.count, c.rangesText(c.processed)))
	}
	if c.hasNewCommit {
		parts = append(parts, c.say(committedOffsets, c.commitText(c.lastCommit)))
	}
	if parts != nil {
		c.writeSummary(parts)
	}
	c.processed.reset()
	c.hasNewCommit = false
}
