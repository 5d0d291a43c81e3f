package run

import (
	"slices"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// The expectations that follow each record from its send to a group.

// sentTo returns the selected records of a group's topics, in the order of the sends.
func (q *query) sentTo(g *model.Group) (records []*model.Record) {
	for _, r := range q.model.Records() {
		q.operations++
		if slices.Contains(g.Topics, r.Topic) && q.selectsRecord(r) {
			records = append(records, r)
		}
	}
	return records
}

func (q *query) handled(g *model.Group) string {
	isLeft := func(r *model.Record) bool { return !g.HasHandled(r) }
	return q.values(slices.DeleteFunc(q.sentTo(g), isLeft))
}

func (q *query) outOfOrder(g *model.Group) string {
	q.operations += int64(len(g.OutOfOrder))
	isElsewhere := func(r *model.Record) bool { return !q.selectsRecord(r) }
	return q.values(slices.DeleteFunc(slices.Clone(g.OutOfOrder), isElsewhere))
}

func (q *query) maxLatency(g *model.Group) string {
	var longestMs int64
	for _, r := range q.sentTo(g) {
		longestMs = max(longestMs, g.LatencyMs(r, q.model.NowMs))
	}
	return narration.Duration(longestMs)
}
