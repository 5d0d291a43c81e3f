package run

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/view/model"
)

// query is one name of an expect command, as a question to the model.
type query struct {
	model   *model.Model
	last    *results
	command *command
	at      *model.Log // the command's target
	name    string

	list       syntax.List
	limit      int   // a longer list differs from the expected one in any case
	operations int64 // the batches that it has looked at
}

// values adds those of some records to the list, up to the limit, and returns the list.
func (q *query) values(all []*model.Record) string {
	for i := 0; i < len(all) && q.list.Len() <= q.limit; i++ {
		q.list.Add(syntax.Quote(all[i].Value))
	}
	return q.list.String()
}

// selects reports whether an expectation about several partitions covers this one.
func (q *query) selects(p *model.Partition) bool {
	c, named := q.command, q.at.Partition
	return p == named || !c.Has("--partition") && (p.Topic == named.Topic || !c.Has("--topic"))
}

// answer returns the value in canonical form, or why there is none.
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
	case "acknowledged", "acknowledged-lost", "duplicated":
		text, err = q.ofSends()
	case "sms":
		text = q.values(q.model.SMS)
	case "leader":
		text = p.Leader.Name
	case "leader-epoch":
		text = itoa(int64(p.Epoch))
	case "isr":
		text = p.ISR.String()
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
		text, why = q.last.actual(q.name, func(p string) bool { return q.selects(q.model.Partition(p)) })
	}
	return text, why, err
}

// ofLog lists a log's markers, or all its values, or the readable or the aborted ones.
func (q *query) ofLog() string {
	for _, b := range q.at.Live() {
		switch q.operations++; {
		case q.list.Len() > q.limit:
		case q.name == "markers" && b.Marker() != "":
			q.list.Add(b.Marker())
		case q.name == "log" && b.Marker() == "", q.name == "readable" && b.Hidden() == model.Visible,
			q.name == "aborted" && b.Hidden() == model.InAborted:
			q.values(b.From(q.at.Start))
		}
	}
	return q.list.String()
}

// ofSends lists the values for acknowledged, acknowledged-lost or duplicated, in the order of the
// sends.
func (q *query) ofSends() (string, error) {
	copies := map[*model.Batch]int{}
	for _, p := range q.model.Partitions {
		if q.name != "acknowledged" && q.selects(p) {
			found, err := p.Survivors()
			if err != nil {
				return "", err
			}
			maps.Copy(copies, found)
			for _, l := range p.Candidates() {
				q.operations += int64(p.Appends() + len(l.Live()))
			}
		}
	}
	for _, b := range q.model.Batches() {
		switch q.operations++; {
		case !q.selects(b.Partition):
		case q.name == "duplicated":
			for range copies[b] - 1 {
				q.values(b.Records)
			}
		case b.Acknowledged && copies[b] == 0:
			q.values(b.Records)
		}
	}
	return q.list.String(), nil
}

// ofConsumer answers for a consumer or, with --group, for a whole group.
func (q *query) ofConsumer() (text string, why unknown) {
	c, p := q.model.Consumer(q.command.Get("--from").Text), q.at.Partition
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
	case "lost":
		return itoa(totals.Lost), why
	case "repeated":
		return itoa(totals.Repeated), why
	case "committed":
		return itoa(g.Committed(p)), why
	case "position":
		if c.Owns(p) {
			return itoa(c.Position(p)), why
		} else if c.IsMember {
			return "", unknown{notOwner: c.Name}
		}
		return "", unknown{needs: "poll --topic " + p.Topic.Name}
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
