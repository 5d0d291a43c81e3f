package report

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// The headlines about consumers that do not keep up.

// regroupMs is how long a trend still reflects the members before a rebalance.
const regroupMs = 3000

type pace struct {
	model.Backlogs
	hasRegrouped bool // within regroupMs
}

// shortfall is the rates at which a group last fell behind.
type shortfall struct {
	group          *model.Group
	load, capacity int64
}

func (h *Headlines) noteShortfall(g *model.Group) {
	if !h.isBehind(g) || h.model.NowMs-h.regroupedMs <= regroupMs {
		return
	}
	load := h.loadOn(g.Topics)
	if _, capacity := workersOf(g); capacity > 0 && load > capacity {
		h.shortfall = shortfall{g, load, capacity}
	}
}

// nameOf avoids a bare name, which reads as a typo: "cooks keeps up".
func (h *Headlines) nameOf(g *model.Group) string {
	switch {
	case !slices.Contains(h.model.Groups, g): // a consumer on its own
		return g.Name
	case len(h.model.Groups) > 1:
		return "group " + g.Name
	}
	return h.say("the group", "group")
}

func (h *Headlines) risingLag(now pace) (none Headline) {
	for _, c := range h.model.Consumers {
		if g := c.Group; now.Trend(g, model.PartitionsOf(g.Topics)) == model.Rising {
			if why := h.whyBehind(g, now); why != "" {
				return h.headline("The lag is growing:|{0}.", "lag เพิ่มขึ้นเรื่อย ๆ:|{0}", why)
			}
		}
	}
	return none
}

// whyBehind returns "" if the cause has just gone, which the trend takes a moment to show.
func (h *Headlines) whyBehind(g *model.Group, now pace) string {
	for _, l := range g.Listed {
		if l.Member.Ended() || l.Member.Frozen {
			return h.say("{0} is silent, and the group waits for it until session.timeout.ms is over",
				"{0} เงียบไป และ group ต้องรอจนครบ session.timeout.ms", l.Member.Name)
		}
	}
	working, capacity := workersOf(g)
	switch load := h.loadOn(g.Topics); {
	case g.State == group.PreparingRebalance || g.State == group.CompletingRebalance:
		return h.say("{0} is rebalancing, which waits for every member to poll again",
			"{0} กำลัง rebalance ซึ่งต้องรอให้ member ทุกตัว poll อีกครั้ง", h.nameOf(g))
	case working == nil:
		return h.say("no consumer of {0} is reading",
			"ไม่มี consumer ของ {0} อ่านอยู่เลย", h.nameOf(g))
	case capacity != event.AtOnce && load > capacity:
		return h.say("{0}/s arrive, and {1} handles only {2}/s{3}",
			"เข้ามาวินาทีละ {0} แต่ {1} ทำได้แค่วินาทีละ {2}{3}",
			syntax.RateText(load), h.nameOf(g), syntax.RateText(capacity), h.idleMember(g))
	case now.hasRegrouped:
		return ""
	}
	for _, c := range working {
		for _, p := range c.Placed() {
			if !p.Leader.Up || !h.knowsLeader(event.ConsumerRole, c.Name, p) {
				return h.say("{0} has yet to find the new leader of {1}",
					"{0} ยังหา leader ใหม่ของ {1} ไม่เจอ", c.Name, p.ShortName())
			}
		}
	}
	for _, c := range working {
		if now.Trend(g, c.Placed()) == model.Rising {
			return h.say("{0} does not keep up with its {1:partition}, which no other member may read",
				"{0} ทำ {1} partition ของตัวเองไม่ทัน และ member อื่นช่วยอ่านไม่ได้", c.Name, len(c.Placed()))
		}
	}
	return ""
}

// backlog tells of a group that is behind, and falls no further.
func (h *Headlines) backlog(now pace) (none Headline) {
	for _, c := range h.model.Consumers {
		g, partitions := c.Group, model.PartitionsOf(c.Group.Topics)
		_, capacity := workersOf(g)
		load := h.loadOn(g.Topics)
		switch isBehind := h.isBehind(g); {
		case capacity > load && isBehind &&
			(now.Trend(g, partitions) == model.Falling || now.hasRegrouped && h.shortfall.group == g):
			return h.headline("Catching up:|{0} can handle {1}/s, and {2}/s arrive{3}.",
				"กำลังไล่ทัน|เพราะ {0} ทำได้วินาทีละ {1} และเข้ามาวินาทีละ {2}{3}",
				h.nameOf(g), syntax.RateText(capacity), syntax.RateText(load), h.idleMember(g))
		case capacity == load && load > 0 && isBehind:
			return h.headline("The lag does not drain:|{0} handles just the {1}/s that arrive{2}.",
				"lag ไม่ลดลง|เพราะ {0} ทำได้วินาทีละ {1} เท่ากับที่เข้ามาพอดี{2}",
				h.nameOf(g), syntax.RateText(load), h.idleMember(g))
		}
	}
	return none
}

func (h *Headlines) isBehind(g *model.Group) bool {
	const leastSeconds = 2 // of the load: less than that is work in progress
	backlog := g.Backlog(model.PartitionsOf(g.Topics)...)
	return backlog > 1 && backlog*event.RateScale > leastSeconds*h.loadOn(g.Topics)
}

func (h *Headlines) keepingUp() (none Headline) {
	c := h.model.Consumer("")
	if c == nil || h.isBehind(c.Group) {
		return none
	}
	load := h.loadOn(c.Group.Topics)
	switch _, capacity := workersOf(c.Group); {
	case capacity > load && h.shortfall.group == c.Group:
		return h.headline(
			"The lag grew while {1}/s arrived and {0} handled {2}/s;|it keeps up now, with "+
				"{3}/s arriving and room for {4}/s.",
			"lag เพิ่มตอนที่เข้ามาวินาทีละ {1} แต่ {0} ทำได้แค่ {2}|ตอนนี้ทำทันแล้ว เพราะเข้ามา {3} และทำได้ {4}",
			h.nameOf(c.Group), syntax.RateText(h.shortfall.load), syntax.RateText(h.shortfall.capacity),
			syntax.RateText(load), syntax.RateText(capacity))
	case load > 0 && capacity >= load:
		return h.headline(
			"Writes are flowing, and {0} keeps up:|{1}/s arrive, and it can handle {2}/s{3}.",
			"เขียนได้ตามปกติ และ {0} ทำทัน|เพราะเข้ามาวินาทีละ {1} และทำได้วินาทีละ {2}{3}",
			h.nameOf(c.Group), syntax.RateText(load), syntax.RateText(capacity), h.idleMember(c.Group))
	}
	return none
}

// workersOf returns the consumers that read a partition, and their rates together.
func workersOf(g *model.Group) (working []*model.Consumer, capacity int64) {
	for _, c := range g.Consumers {
		if !c.Ended() && !c.Frozen && (!c.IsMember || len(c.Owned) > 0) {
			working, capacity = append(working, c), capacity+c.Settings.Rate
		}
	}
	isInstant := func(c *model.Consumer) bool { return c.Settings.Rate == event.AtOnce }
	if slices.ContainsFunc(working, isInstant) {
		capacity = event.AtOnce
	}
	return working, capacity
}

func (h *Headlines) idleMember(g *model.Group) string {
	for _, c := range g.Consumers {
		if !c.Ended() && c.Idle() {
			return h.say("; no partition is left for {0}", " ส่วน {0} ไม่มี partition ให้อ่าน", c.Name)
		}
	}
	return ""
}

func (h *Headlines) loadOn(topics []*model.Topic) (rate int64) {
	for _, p := range h.model.Producers {
		rate += p.LoadOn(topics)
	}
	return rate
}
