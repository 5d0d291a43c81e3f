package report

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// The headlines about causes that no error and no total reveals.

func isRebalancing(g *model.Group) bool {
	return g.State == group.PreparingRebalance || g.State == group.CompletingRebalance
}

// rebalance names the member that holds up a group which has been reading.
func (h *Headlines) rebalance() (none Headline) {
	for _, g := range h.model.Groups {
		if !isRebalancing(g) || g.Owners == nil {
			continue
		}
		why := h.awaitedMember(g, nil)
		if why != "" {
			return Headline{
				Lead: h.say("The group “{0}” is rebalancing:", "group {0} กำลัง rebalance:", g.Name),
				Rest: h.say("{0}.", "{0}", why),
			}
		}
	}
	return none
}

// lateMember says why a rebalance waits for running members. It names the one with the most work.
func (h *Headlines) lateMember(awaited []*model.Run) string {
	workOf := func(r *model.Run) int { return len(h.model.Consumer(r.Name).Polled) }
	late := slices.MaxFunc(awaited, func(a, b *model.Run) int { return workOf(a) - workOf(b) })
	say := func(en, th string) string { return h.say(en, th, late.Name, workOf(late)) }
	switch {
	case workOf(late) > 0:
		return say("the rebalance waits for consumer {0}, which has {1:record} to process before "+
			"its next poll",
			"rebalance ต้องรอ consumer {0} ซึ่งยังต้องประมวลผลอีก {1} record ก่อนจะ poll ครั้งถัดไป")
	case late.State == event.Stable:
		return say("the rebalance waits for consumer {0} to hear of it through a heartbeat, and "+
			"join again",
			"rebalance ต้องรอให้ consumer {0} รู้ข่าวผ่าน heartbeat แล้ว join ใหม่")
	}
	return say("the rebalance waits for consumer {0}", "rebalance ต้องรอ consumer {0}")
}

// zombieReader reports a consumer that fetches from a leader which has been replaced.
func (h *Headlines) zombieReader() (none Headline) {
	for _, c := range h.model.Consumers {
		if c.Ended() || c.Frozen {
			continue
		}
		client := event.Actor{Role: event.ConsumerRole, Name: c.Name}
		for _, p := range c.Placed() {
			believed := h.model.Broker(h.leaders[route{client, p}])
			if believed == nil || p.Leaderless || p.Replicas[believed.ID].Role() != model.Zombie {
				continue
			}
			return Headline{
				Lead: h.say("Consumer {0} fetches from a zombie leader:",
					"consumer {0} ยัง fetch จาก leader ที่เป็น zombie:", c.Name),
				Rest: h.say("broker {0} does not know that broker {1} leads {2} now, so it returns "+
					"neither the new records nor an error.",
					"broker {0} ไม่รู้ว่า broker {1} เป็น leader ของ {2} แล้ว จึงไม่ส่งทั้ง record ใหม่และ error",
					believed.Name, p.Leader.Name, p.ShortName()),
			}
		}
	}
	return none
}

// undiscoveredPartition reports the new partitions that have records, and are in no assignment yet.
func (h *Headlines) undiscoveredPartition() (none Headline) {
	for _, g := range h.groups() {
		var unread int64
		names, count := h.partitionNames(func(p *model.Partition) bool {
			if !slices.Contains(g.Topics, p.Topic) || !g.IsNew(p) || !isUndiscovered(g, p) {
				return false
			}
			unread += g.Backlog(p)
			return g.Backlog(p) > 0
		})
		if count == 0 {
			continue
		}
		lead := h.say("The new partition {0} has {1:unread record}:",
			"partition ใหม่ {0} มี {1} record ที่ยังไม่ได้อ่าน:", names, unread)
		if count > 1 {
			lead = h.say("{0} are new, and have {1} unread records:",
				"{0} เพิ่งเพิ่มเข้ามา และมี {1} record ที่ยังไม่ได้อ่าน:", names, unread)
		}
		return Headline{lead, h.say(
			"{0} finds {1} only when it refreshes its metadata (metadata.max.age.ms).",
			"{0} จะเห็นก็ต่อเมื่อขอ metadata รอบใหม่ (metadata.max.age.ms)",
			h.nameOf(g), inflect(count, "it", "them"))}
	}
	return none
}

// isUndiscovered reports whether a group reads a partition's topic without knowing the partition.
// In the consumer protocol the coordinator assigns, and it knows.
func isUndiscovered(g *model.Group, p *model.Partition) bool {
	reader := readerOf(g, p.Topic.Partitions[0])
	if reader == nil || g.UsesConsumerProtocol || slices.Contains(g.Started(), p) {
		return false
	}
	return !reader.Owns(p) && g.Owners[p.Name] == nil
}

// hotPartition returns the partition that has three quarters of a group's backlog, if it also gets
// at least twice as many records as any other. Otherwise it returns nil.
func (h *Headlines) hotPartition(g *model.Group, now moment) *model.Partition {
	if pace, _ := h.paceOf(g, now); pace.Processed == 0 {
		return nil // an even load would pile up just the same
	}
	all := g.Started()
	total := g.Backlog(all...)
	i := slices.IndexFunc(all, func(p *model.Partition) bool { return 4*g.Backlog(p) >= 3*total })
	if i < 0 || total < 2 || len(all[i].Topic.Partitions) == 1 {
		return nil
	}
	hot := all[i]
	traffic := now.Arrived
	if traffic(hot) == 0 { // the records came earlier, so the whole logs are compared
		traffic = (*model.Partition).HighWatermark
	}
	for _, other := range hot.Topic.Partitions {
		if other != hot && 2*traffic(other) > traffic(hot) {
			return nil
		}
	}
	return hot
}

// hotShare returns a clause about a group's hot partition, or "" if it has none.
func (h *Headlines) hotShare(g *model.Group, now moment) string {
	hot := h.hotPartition(g, now)
	if hot == nil {
		return ""
	}
	return h.say("; the hot partition {0} has {1} of the {2} unprocessed records",
		" โดยงานค้าง {1} จาก {2} record อยู่ที่ {0} ซึ่งเป็น hot partition",
		hot.ShortName(), g.Backlog(hot), g.Backlog(g.Started()...))
}

// idleRetention reports the logs that are past a retention limit, and have only an active segment.
func (h *Headlines) idleRetention(nowMs int64) (none Headline) {
	for _, p := range h.model.Partitions {
		setting, isAllExpired := exceededRetention(p, nowMs)
		if setting == "" {
			continue
		}
		names, count := h.partitionNames(func(other *model.Partition) bool {
			exceeded, isAll := exceededRetention(other, nowMs)
			return exceeded == setting && isAll == isAllExpired
		})
		why := h.say("retention deletes only whole segments, and the old records share the active "+
			"segment with newer ones.",
			"retention ลบได้ทีละทั้ง segment และ record เก่ายังอยู่ใน active segment เดียวกับ record ใหม่")
		if isAllExpired {
			why = h.say("they stay until a retention check finds them (log.retention.check.interval.ms).",
				"ต้องรอให้ถึงรอบตรวจ retention ก่อน (log.retention.check.interval.ms)")
		}
		return Headline{
			Lead: h.say("{0} {2} records beyond {1}:", "{0} ยังเก็บ record ไว้เกิน {1}:",
				names, setting, inflect(count, "keeps", "keep")),
			Rest: why,
		}
	}
	return none
}

// exceededRetention returns the limit that a partition's only segment is past, or "".
func exceededRetention(p *model.Partition, nowMs int64) (setting string, isAllExpired bool) {
	l := p.Leader
	limits := &p.Topic.Settings
	if !limits.Deletes || len(l.Segments) != 1 || len(l.Batches) == 0 {
		return "", false
	}
	isExpired := func(b *model.Stored) bool {
		newest := b.Batch.Records[len(b.Batch.Records)-1]
		return limits.Retention.Ms >= 0 && nowMs-newest.SentMs > limits.Retention.Ms
	}
	switch {
	case isExpired(l.Batches[0]):
		setting = "retention.ms"
	case limits.Retention.Bytes > 0 && l.Active().Size > limits.Retention.Bytes:
		setting = "retention.bytes"
	}
	return setting, isExpired(l.Batches[len(l.Batches)-1])
}
