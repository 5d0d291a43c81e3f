package cluster

import (
	"slices"
	"time"
)

// The expectations that follow each record from its send to a group.

// noteHandled records that a group has processed or dead-lettered a record, unless it had already.
func (r *record) noteHandled(group string, atMs int64) {
	if !r.isHandledBy(group) {
		r.handledMs[group] = atMs
	}
}

func (r *record) isHandledBy(group string) bool {
	_, ok := r.handledMs[group]
	return ok
}

// sentTo returns the records of a group's topics that an expect line covers, in the order of their
// sends.
func (p *player) sentTo(group string, s step) (records []*record) {
	topics := p.topicsReadBy(group)
	for _, r := range p.records {
		if slices.Contains(topics, r.Topic) && p.covers(s, r) {
			records = append(records, r)
		}
	}
	return records
}

func (p *player) topicsReadBy(group string) (topics []string) {
	for _, c := range p.consumers {
		if c.group == group && !slices.Contains(topics, c.topic) {
			topics = append(topics, c.topic)
		}
	}
	return topics
}

func (p *player) handled(s step) any {
	var values []string
	group := p.asked(s).group
	for _, r := range p.sentTo(group, s) {
		if r.isHandledBy(group) {
			values = append(values, encode(r.Value))
		}
	}
	return values
}

// outOfOrder lists the records that a group first processed after a later one with the same key.
func (p *player) outOfOrder(s step) any {
	type topicKey struct{ topic, key string }
	var values []string
	group := p.asked(s).group
	seen := map[*record]bool{}
	newest := map[topicKey]int64{}
	for _, w := range p.processed {
		r := p.stamped(w.timestamp)
		if w.by.group != group || r.Key == nil || seen[r] {
			continue
		}
		seen[r] = true
		key := topicKey{r.Topic, string(r.Key)}
		if r.Timestamp < newest[key] && p.covers(s, r) {
			values = append(values, encode(r.Value))
		}
		newest[key] = max(newest[key], r.Timestamp)
	}
	return values
}

// maxLatency returns the longest real time from a send until the group first handled the record.
// An acknowledged record that it has not handled counts until now.
func (p *player) maxLatency(s step) any {
	var longestMs int64
	group := p.asked(s).group
	for _, r := range p.sentTo(group, s) {
		switch {
		case r.isHandledBy(group):
			longestMs = max(longestMs, r.handledMs[group]-r.sentMs)
		case r.acknowledged():
			longestMs = max(longestMs, time.Now().UnixMilli()-r.sentMs)
		}
	}
	return longestMs
}
