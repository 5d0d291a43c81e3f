package run

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// query is one name of an expect command, as a question to the model.
type query struct {
	rules   expectRules
	model   *model.Model
	last    *results
	command *command
	at      *model.Log // the command's target
	want    syntax.Value
	name    string // its Subject

	list       syntax.List
	limit      int   // a longer list differs from the expected one in any case
	omitted    int   // the items beyond the limit
	operations int64 // the batches that it has looked at
}

// values adds those of some records to the list, up to the limit, and returns the list.
func (q *query) values(all []*model.Record) string {
	for ; len(all) > 0 && q.list.Len() <= q.limit; all = all[1:] {
		q.list.Add(literal.Quote(all[0].Value))
	}
	q.omitted += len(all)
	return q.list.String()
}

// length returns that of the list that answer has returned, as if it had no limit.
func (q *query) length(list string) int {
	listed := len(items(list, len(list)))
	q.operations += int64(listed)
	return listed + q.omitted
}

// selects reports whether an expectation about several partitions covers this one.
func (q *query) selects(p *model.Partition) bool {
	c, named := q.command, q.at.Partition
	return p == named || !c.Has("--partition") && (p.Topic == named.Topic || !c.Has("--topic"))
}

// selectsRecord also covers a record that has failed before it got a partition.
func (q *query) selectsRecord(r *model.Record) bool {
	if r.Partition == nil {
		return !q.command.Has("--partition") && q.selects(r.Topic.Partitions[0])
	}
	return q.selects(r.Partition)
}

// value returns what the expectation compares, in canonical form, or why there is nothing.
func (q *query) value() (text string, why unknown, err error) {
	text, why, err = q.answer()
	if q.want.IsCount() {
		text = strconv.Itoa(q.length(text))
	}
	return text, why, err
}

// answer is like value, but returns the list itself for a count.
func (q *query) answer() (text string, why unknown, err error) {
	if syntax.IsOfConsumer(q.name) {
		text, why = q.ofConsumer()
		return text, why, nil
	}
	switch l, p := q.at, q.at.Partition; q.name {
	case "log-start":
		text, err = itoa(l.Start), l.Err()
	case "log-end":
		text, err = itoa(l.End), l.Err()
	case "high-watermark":
		text, err = itoa(l.HighWatermark), l.Err()
	case "last-stable":
		text, err = itoa(l.LastStable), l.Err()
	case "segments":
		text = strconv.Itoa(len(l.Files()))
	case "log", "readable", "aborted", "markers":
		text, err = q.ofLog(), l.Err()
	case "acknowledged", "acknowledged-lost", "duplicated", "failed", "reordered":
		text, err = q.ofSends()
	case "slowest-ack":
		text, why = q.slowestAck()
	case "sms":
		text = q.values(q.model.SMS)
	case "leader":
		text = p.LeaderName()
	case "coordinator":
		text = q.model.CoordinatorName()
	case "leader-epoch":
		text = itoa(int64(p.Epoch))
	case "isr":
		text = p.ISR.String()
	case "elr":
		text = p.ELR.String()
	case "txn-state":
		current := q.model.Producer("")
		if why.notTransactional = current == nil || current.TransactionalID == ""; why == (unknown{}) {
			text = string(q.model.Transaction(current.TransactionalID).State)
		}
	case "bytes-read", "batch-bytes", "index-entries":
		if q.last.lookup == nil {
			return "", unknown{needs: "lookup"}, nil
		}
		text = itoa(lookupValue(*q.last.lookup, q.name))
	default:
		if q.last.isOfCallbacks(q.name) {
			text, why = q.ofCallbacks()
			break
		}
		text, why = q.last.actual(q.name, func(p string) bool { return q.selects(q.model.Partition(p)) })
	}
	return text, why, err
}

// ofLog lists a log's markers, or all its values, or the readable or the aborted ones.
func (q *query) ofLog() string {
	for _, b := range q.at.Live() {
		switch q.operations++; {
		case q.name == "markers" && b.Marker() != "" && q.list.Len() > q.limit:
			q.omitted++
		case q.name == "markers" && b.Marker() != "":
			q.list.Add(b.Marker())
		case q.name == "log" && b.Marker() == "", q.name == "readable" && b.Hidden() == model.Visible,
			q.name == "aborted" && b.Hidden() == model.InAborted:
			q.values(b.From(q.at.Start))
		}
	}
	return q.list.String()
}

// ofSends lists the values with some fate, in the order of the sends.
func (q *query) ofSends() (string, error) {
	copies, reordered := map[*model.Batch]int{}, map[*model.Batch]bool{}
	for _, p := range q.model.Partitions {
		if q.name == "acknowledged" || q.name == "failed" || !q.selects(p) {
			continue
		}
		found, err := p.Survivors()
		if err != nil {
			return "", err
		}
		if maps.Copy(copies, found); q.name == "reordered" {
			maps.Copy(reordered, p.Reordered())
		}
		q.spendOnLogs(p)
	}
	add := func(b *model.Batch, records []*model.Record) {
		switch {
		case q.name == "duplicated":
			for range copies[b] - 1 {
				q.values(records)
			}
		case q.name == "failed" && records[0].Failed(), q.name == "reordered" && reordered[b],
			strings.HasPrefix(q.name, "acknowledged") && records[0].Acknowledged() && copies[b] == 0:
			q.values(records)
		}
	}
	q.rules.eachSent(q, add)
	return q.list.String(), nil
}

// sentVisitor takes records of one batch. The batch is nil if they have not been sent in one.
type sentVisitor func(b *model.Batch, records []*model.Record)

// eachBatch visits the selected records by the batch, for producers whose batches each belong to
// one send.
func (q *query) eachBatch(visit sentVisitor) {
	for _, b := range q.model.Batches() {
		q.operations++
		if q.selects(b.Partition) {
			visit(b, b.Records)
		}
	}
}

// eachRecord visits the selected records one by one, for producers whose batches mix many sends.
func (q *query) eachRecord(visit sentVisitor) {
	all := q.model.Records()
	for i, r := range all {
		q.operations++
		if q.selectsRecord(r) {
			visit(r.Batch, all[i:i+1])
		}
	}
}

func (q *query) spendOnLogs(p *model.Partition) {
	for _, l := range p.Candidates() {
		q.operations += int64(p.Appends() + len(l.Live()) + p.Sends.Sent)
	}
}

func (q *query) slowestAck() (string, unknown) {
	slowestMs, why := int64(0), unknown{awaits: errNoAck}
	for _, p := range q.model.Partitions {
		if q.selects(p) && p.Sends.Acknowledged > 0 {
			slowestMs, why = max(slowestMs, p.Sends.SlowestAckMs), unknown{}
		}
	}
	return narration.Duration(slowestMs), why
}

// skipped lists what a group has passed unprocessed, in the order of the sends.
func (q *query) skipped(g *model.Group) string {
	var all []*model.Record
	for _, p := range model.PartitionsOf(g.Topics) {
		if q.selects(p) {
			all = append(all, g.Skipped(p)...)
			q.spendOnLogs(p)
		}
	}
	slices.SortFunc(all, func(a, b *model.Record) int { return a.ID - b.ID })
	return q.values(all)
}

// ofConsumer answers for a consumer or, with --group, for a whole group.
func (q *query) ofConsumer() (text string, why unknown) {
	c, p := q.model.Consumer(q.command.Get("--from").Text), q.at.Partition
	if c == nil && q.command.Has("--group") { // a reset has created it
		c = &model.Consumer{Run: &model.Run{}}
	}
	if c == nil {
		return "", unknown{needs: "consumer"}
	}
	g, totals := c.Group, &c.Totals
	if named := q.command.Get("--group"); named.Given() {
		g = q.model.Group(named.Text)
		totals = &g.Totals
	}
	switch q.name {
	case "processed":
		return q.values(totals.Processed), why
	case "skipped":
		return q.skipped(g), why
	case "handled":
		return q.handled(g), why
	case "out-of-order":
		return q.outOfOrder(g), why
	case "max-latency":
		return q.maxLatency(g), why
	case "lost":
		if q.command.Has("--group") {
			return itoa(g.Lost()), why
		}
		return itoa(c.Lost()), why
	case "repeated":
		return itoa(totals.Repeated), why
	case "committed":
		return itoa(g.Committed(p)), why
	case "position":
		if c.Owns(p) {
			return itoa(c.Position(p)), why
		}
		return "", q.rules.noPosition(c, p)
	case "group-state":
		return string(g.State), why
	case "generation":
		if q.command.Has("--from") { // what the member believes
			return itoa(int64(c.Generation)), why
		}
		return itoa(int64(g.Generation)), why
	case "members", "idle":
		return q.ofMembers(g), why
	}
	return q.ofPartitions(c, g), why
}

func (q *query) ofMembers(g *model.Group) string {
	idle := 0
	for _, l := range g.Members() {
		if q.list.Add(l.Member.Name); l.Member.Idle() && !l.IsStale() {
			idle++
		}
	}
	if q.name == "idle" {
		return strconv.Itoa(idle)
	}
	return q.list.String()
}

// ofPartitions lists the assigned or the revoked partitions, or sums up the lag.
func (q *query) ofPartitions(c *model.Consumer, g *model.Group) string {
	var indexes []int64
	lag := int64(0)
	for _, p := range q.model.Partitions {
		if q.selects(p) && q.counts(p, c, g) {
			indexes, lag = append(indexes, int64(p.Index)), lag+g.Lag(p)
		}
	}
	if q.name == "lag" {
		return itoa(lag)
	}
	slices.Sort(indexes)
	return strings.Join(namesOf(indexes, itoa), ",")
}

func (q *query) counts(p *model.Partition, c *model.Consumer, g *model.Group) bool {
	switch isNamed := q.command.Has("--from"); {
	case q.name == "revoked":
		return slices.ContainsFunc(q.last.revoked, func(e event.MemberEvent) bool {
			by := q.model.Run(e.Member)
			return by.Group == g && (by == c.Run || !isNamed) && slices.Contains(e.Partitions, p.Name)
		})
	case q.name == "lag" && !isNamed:
		return slices.Contains(g.Topics, p.Topic)
	case q.command.Has("--group"):
		return slices.ContainsFunc(g.Consumers,
			func(m *model.Consumer) bool { return m.IsMember && !m.Frozen && m.Owns(p) })
	case c.IsMember:
		return c.Owns(p)
	}
	return c.Position(p) >= 0
}
