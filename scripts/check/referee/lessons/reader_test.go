package lessons

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// A fetch waits in real time, which is stretched so that a busy machine gives the same results.
const (
	stretch    = 8
	timeToPark = 500 * time.Millisecond
	timeToWake = 2 * time.Second
)

const noLimit = math.MaxInt32

// readResult is Kafka's answer to one read.
type readResult struct {
	code          int16
	data          []byte // it may end inside a batch
	highWatermark int64
	lastStable    int64
	aborted       []kmsg.FetchResponseTopicPartitionAbortedTransaction // only under read_committed
	timedOut      bool
	err           error // there was no answer
}

// parkedFetch is a fetch whose response has not been collected.
type parkedFetch struct {
	step       step
	deadlineMs int64
	offset     int64
	maxBytes   int32
	result     <-chan readResult
}

func (p *player) fetch() {
	if p.collectFetch(); p.parked != nil || !p.up {
		p.unsupported("a fetch while another waits, or the broker is down")
	}
	p.option("--from", "") // a broker answers every consumer alike
	offset := int64(p.count(0))
	maxBytes := int32(number(p.t, p.option("--max-bytes", strconv.Itoa(noLimit))))
	if p.step.options["--min-bytes"] == "" && p.step.options["--max-wait"] == "" {
		p.fetched = p.readOn(p.target.read(offset, maxBytes), offset, maxBytes)
		p.addFetched(p.step, p.fetched)
	} else {
		minBytes := int32(number(p.t, p.option("--min-bytes", "1")))
		maxWait := p.durationOption("--max-wait", "500ms")
		p.fetched = fetched{err: pending}
		p.parked = &parkedFetch{p.step, p.step.NowMs + maxWait.Milliseconds(), offset, maxBytes,
			as[*broker](p).startFetch(offset, minBytes, maxBytes, stretch*maxWait)}
		p.awaitFetch(time.After(timeToPark))
	}
	p.lastError = &p.fetched.err
}

// collectFetch gives the broker time to answer a fetch that the script may have woken.
func (p *player) collectFetch() {
	if p.parked != nil {
		p.awaitFetch(time.After(timeToWake))
	}
}

func (p *player) awaitFetch(giveUp <-chan time.Time) {
	select {
	case r := <-p.parked.result:
		p.fetched = p.readOn(r, p.parked.offset, p.parked.maxBytes)
		p.fetched.wait = waitEnd(r.timedOut)
		p.addFetched(p.parked.step, p.fetched)
		p.parked = nil
	case <-giveUp:
	}
}

// readOn decodes a response with franz-go. Kafka reads one segment at a time, so a fetch without
// a size limit is repeated up to that response's high watermark, as a consumer would repeat it.
func (p *player) readOn(r readResult, offset int64, maxBytes int32) fetched {
	f := fetched{next: offset}
	for end := r.highWatermark; ; r = p.target.read(f.next, noLimit) {
		must(p.t, r.err)
		decoded, next := r.decode(f.next)
		must(p.t, decoded.Err)
		for _, one := range decoded.Records {
			f.records = append(f.records, record{one.Offset, textOf(one.Key), textOf(one.Value)})
		}
		done := next == f.next || next >= end || maxBytes != noLimit
		if f.err, f.next, f.requests = errorName(r.code), next, f.requests+1; done {
			return f
		}
	}
}

// decode returns the records from an offset on, without those that the response lists as aborted,
// and the offset to fetch next.
func (r readResult) decode(offset int64) (kgo.FetchPartition, int64) {
	return kgo.ProcessFetchPartition(
		kgo.ProcessFetchPartitionOpts{Offset: offset, IsolationLevel: kgo.ReadCommitted()},
		&kmsg.FetchResponseTopicPartition{RecordBatches: r.data, AbortedTransactions: r.aborted},
		kgo.DefaultDecompressor(), nil)
}

func textOf(data []byte) *string {
	if data == nil {
		return nil
	}
	return new(string(data))
}

// consumer is an application that reads the log. Its commits are in Kafka.
type consumer struct {
	name              string
	position          int64
	polled, processed []record
	lost, repeated    int
}

func (c *consumer) hasProcessed(r record) bool {
	return slices.ContainsFunc(c.processed, func(other record) bool {
		return other.Offset == r.Offset
	})
}

// selectConsumer makes the consumer that --from names the current one, until restore is called.
func (p *player) selectConsumer() (restore func()) {
	name := p.option("--from", "")
	if name == "" {
		return func() {}
	}
	current := p.consumer
	p.consumer = p.consumers[name]
	return func() { p.consumer = current }
}

func (p *player) consume() {
	restore := p.selectConsumer()
	defer restore()
	if p.step.name == "consumer" {
		p.startConsumer(p.step.args[0])
	} else if p.consumer == nil {
		p.startConsumer("reader")
	}
	switch c := p.consumer; p.step.name {
	case "poll":
		p.poll(c)
	case "process":
		n := min(p.count(noLimit), len(c.polled))
		for _, r := range c.polled[:n] {
			if c.hasProcessed(r) {
				c.repeated++
			}
			c.processed = append(c.processed, r)
		}
		c.polled = c.polled[n:]
	case "seek":
		c.position = int64(p.count(0))
	case "commit":
		as[*broker](p).commit(c.name, c.position)
	}
	p.addConsumer(p.step, p.consumer.position, p.target.committed(p.consumer.name))
}

func (p *player) startConsumer(name string) {
	if p.consumers[name] == nil {
		p.consumers[name] = &consumer{name: name}
	}
	c, committed := p.consumers[name], p.target.committed(name)
	for _, r := range c.polled {
		if r.Offset < committed && !c.hasProcessed(r) {
			c.lost++
		}
	}
	if p.consumer, c.polled, c.position = c, nil, committed; committed < 0 {
		c.position = p.state().start
	}
}

func (p *player) poll(c *consumer) {
	r := p.target.read(c.position, noLimit)
	if r.code == kerr.OffsetOutOfRange.Code { // auto.offset.reset=earliest
		c.position = p.state().start
		r = p.target.read(c.position, noLimit)
	}
	f := p.readOn(r, c.position, noLimit)
	if n := p.count(noLimit); n <= len(f.records) {
		f.records, f.next = f.records[:n], f.records[n-1].Offset+1
	}
	c.polled, c.position = append(c.polled, f.records...), f.next
	p.fetched, p.lastError = f, &p.fetched.err
	p.addFetched(p.step, f)
}

func (p *player) expect() {
	restore := p.selectConsumer()
	defer restore()
	p.collectFetch()
	for _, e := range p.step.expectations() {
		p.facts.Add(e.key, p.observe(e.name))
	}
}

// observe returns what Kafka's answers say about an expectation's subject.
func (p *player) observe(name string) any {
	switch name {
	case "log-start":
		return p.state().start
	case "log-end":
		return p.state().end
	case "high-watermark":
		return p.state().highWatermark
	case "segments":
		return len(p.state().segments)
	case "log":
		return p.spell("values", p.readAll())
	case "last-stable", "readable", "aborted", "markers":
		return p.observeTransactions(name)
	case "error":
		if p.lastError == nil {
			p.unsupported("expect error in a partition that no request has reached")
		}
		return *p.lastError
	case "verdict":
		return p.produced.verdict
	case "base-offset":
		return p.produced.baseOffset
	case "keys", "values", "offsets":
		return p.spell(name, p.fetched.records)
	case "processed":
		return p.spell("values", p.consumer.processed)
	case "position":
		return p.consumer.position
	case "committed":
		return p.target.committed(p.consumer.name)
	case "lost":
		return p.consumer.lost
	case "repeated":
		return p.consumer.repeated
	}
	p.unsupported("expect " + name)
	return nil
}

func (p *player) readAll() []record {
	start := p.state().start
	return p.readOn(p.target.read(start, noLimit), start, noLimit).records
}

// spell lists the records' keys, values or offsets. Our parser gives them the canonical spelling
// that it gives to an expectation.
func (p *player) spell(field string, records []record) string {
	var items []string
	for _, r := range records {
		items = append(items, map[string]string{"keys": quote(r.Key), "values": quote(r.Value),
			"offsets": strconv.FormatInt(r.Offset, 10)}[field])
	}
	steps, err := parse("expect " + field + "=" + strings.Join(items, ","))
	must(p.t, err)
	return steps[0].expectations()[0].want
}
