package report

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// The headlines about consumers. Their rates are measured, and they say that a group keeps up or
// catches up only if its commits show it: work without a commit may have to be done again.

// leastPaceSeconds is the shortest time over which a rate is worth telling.
const leastPaceSeconds = 3

// groupWatch is what these headlines remember beside the model.
type groupWatch struct {
	paceChangedMs int64 // when a load, a consumer's speed or a group last changed
	overruns      []*overrun

	// The group that last fell behind, and its pace then.
	slowGroup *model.Group
	slowPace  model.Pace
}

// overrun is a consumer's failure to poll in time while it had records of a partition to process.
type overrun struct {
	run       *model.Run
	partition *model.Partition
	offset    int64 // of the first of those records

	times          int   // without a commit of that offset
	repeatedBefore int64 // the group's count at the first time
}

func (o *overrun) isOver() bool {
	return o.run.Ended() || o.run.Group.Committed(o.partition) > o.offset
}

func (h *Headlines) followGroups(e event.Event) {
	switch what := e.What.(type) {
	case event.LoadChanged, event.RateChanged, event.GroupChanged, event.Positioned,
		event.ConsumerKilled, event.ConsumerExited, event.OffsetsReset, event.CoordinatorLoaded:
		h.paceChangedMs = e.TimeMs
	case event.MemberEvent:
		if what.Kind == event.PollTimedOut {
			h.noteOverrun(h.model.Consumer(what.Member.Name))
		}
	}
}

func (h *Headlines) noteOverrun(c *model.Consumer) {
	h.overruns = slices.DeleteFunc(h.overruns, (*overrun).isOver)
	if i := slices.IndexFunc(h.overruns, func(o *overrun) bool { return o.run == c.Run }); i >= 0 {
		h.overruns[i].times++
	} else if len(c.Polled) > 0 {
		next := c.Polled[0]
		h.overruns = append(h.overruns, &overrun{run: c.Run, partition: next.Record.Partition,
			offset: next.Offset, times: 1, repeatedBefore: c.Group.Repeated})
	}
}

// EndSecond must get the backlogs of each second, once nothing more can happen in it.
func (h *Headlines) EndSecond(nowMs int64, backlogs model.Backlogs) {
	now := moment{Backlogs: backlogs, nowMs: nowMs}
	for _, g := range h.groups() {
		pace, isSettled := h.paceOf(g, now)
		isTooSlow := isSettled && pace.Arrived > pace.Processed && pace.Processed > 0
		if isTooSlow && h.isFallingBehind(g, now) {
			h.slowGroup, h.slowPace = g, pace
		}
	}
}

// groups returns those that have a consumer. A consumer on its own counts as a group.
func (h *Headlines) groups() (all []*model.Group) {
	for _, c := range h.model.Consumers {
		if c.Group.Consumers[0] == c {
			all = append(all, c.Group)
		}
	}
	return all
}

// paceOf measures a group since the last change of pace. If that was too recent, the measurement
// reaches back before it, and is not settled.
func (h *Headlines) paceOf(g *model.Group, now moment) (pace model.Pace, isSettled bool) {
	lastSecondMs := now.nowMs - (now.nowMs-h.startMs)%1000
	seconds := int(min((lastSecondMs-h.paceChangedMs)/1000, model.PaceSeconds))
	return now.Pace(g, max(seconds, leastPaceSeconds)), seconds >= leastPaceSeconds
}

// isBehind reports whether a group has more to process than is normal for work in progress.
func isBehind(g *model.Group, pace model.Pace) bool {
	const normalSeconds = 2 // of arrivals
	backlog := min(pace.Backlog, g.Backlog(g.Started()...))
	return backlog > 1 && backlog*int64(pace.Seconds) > normalSeconds*pace.Arrived
}

// isFallingBehind reports whether both a group's backlog and its lag are rising. The lag drops at
// each commit, so a rise over either the short or the long span counts.
func (h *Headlines) isFallingBehind(g *model.Group, now moment) bool {
	recent, _ := h.paceOf(g, now)
	whole := now.Pace(g, model.PaceSeconds)
	return now.Trend(g, g.Started()) == model.Rising &&
		(recent.Arrived > recent.Committed || whole.Arrived > whole.Committed)
}

// nameOf avoids a bare name, which reads as a typo: "cooks keeps up".
func (h *Headlines) nameOf(g *model.Group) string {
	switch {
	case !slices.Contains(h.model.Groups, g): // a consumer on its own
		return "consumer " + g.Name
	case len(h.model.Groups) > 1:
		return h.say("the group “{0}”", "group {0}", g.Name)
	}
	return h.say("the group", "group")
}

// rates compares what arrives with what a group processes.
func (h *Headlines) rates(g *model.Group, pace model.Pace) string {
	seconds := int64(pace.Seconds)
	return h.say("{0}/s arrive, and {1} processes {2}/s",
		"มี record เข้ามาวินาทีละ {0} ตัว และ {1} ทำได้วินาทีละ {2} ตัว",
		oneDecimal(pace.Arrived, seconds), h.nameOf(g), oneDecimal(pace.Processed, seconds))
}

func (h *Headlines) pollOverrun() (none Headline) {
	i := slices.IndexFunc(h.overruns, func(o *overrun) bool { return !o.isOver() })
	if i < 0 {
		return none
	}
	o := h.overruns[i]
	say := func(en, th string) string {
		return h.say(en, th, o.run.Name, h.roughly(o.run.Settings.MaxPollIntervalMs), o.times)
	}
	if o.times > 1 && o.run.Group.Repeated > o.repeatedBefore {
		return Headline{
			Lead: say("Consumer {0} is stuck in a loop:", "consumer {0} วนทำงานเดิมไม่จบ:"),
			Rest: say("it has overrun max.poll.interval.ms {2} times. Each time it loses its place in "+
				"the group before it commits, and the work starts again.",
				"ทำงานเกิน max.poll.interval.ms มา {2} รอบ ทุกรอบหลุดจาก group ก่อนจะได้ commit จึงต้องเริ่มทำใหม่"),
		}
	}
	return Headline{
		Lead: say("Consumer {0} overran max.poll.interval.ms:",
			"consumer {0} ทำงานเกิน max.poll.interval.ms:"),
		Rest: say("it did not poll for {1}, and lost its place in the group before it committed.",
			"ไม่ได้ poll นาน {1} จึงหลุดจาก group ก่อนจะได้ commit"),
	}
}

func (h *Headlines) risingLag(now moment) (none Headline) {
	for _, g := range h.groups() {
		if !h.isFallingBehind(g, now) {
			continue
		}
		pace, isSettled := h.paceOf(g, now)
		why := cmp.Or(h.whyUnread(g), h.whyHalted(g, pace), h.hotMember(g, now))
		if why == "" && isSettled && pace.Arrived > pace.Processed {
			why = h.rates(g, pace) + cmp.Or(h.hotShare(g, now), h.idleMember(g))
		}
		if why != "" { // or else the cause has just gone, which the trend takes a moment to show
			return Headline{h.say("The lag is growing:", "lag เพิ่มขึ้นเรื่อย ๆ:"), h.say("{0}.", "{0}", why)}
		}
	}
	return none
}

// readerOf returns the running consumer that reads a partition for a group, or nil.
func readerOf(g *model.Group, p *model.Partition) *model.Consumer {
	for _, c := range g.Consumers {
		if !c.Ended() && !c.Frozen && c.Position(p) >= 0 {
			return c
		}
	}
	return nil
}

// whyUnread says why nobody reads a partition in which a group has a backlog. It returns "" if all
// of those have a reader.
func (h *Headlines) whyUnread(g *model.Group) string {
	for _, p := range g.Started() {
		c := readerOf(g, p)
		switch {
		case g.Backlog(p) == 0:
		case c == nil:
			return h.whyNoReader(g, p)
		case len(c.Polled) == 0 && (p.LacksLeader() || !h.knowsLeader(event.ConsumerRole, c.Name, p)):
			return h.say("consumer {0} has yet to find the new leader of {1}",
				"consumer {0} ยังหา leader ใหม่ของ {1} ไม่เจอ", c.Name, p.ShortName())
		}
	}
	return ""
}

// whyHalted names the member that holds up the rebalance of a group which processes nothing. It
// returns "" for any other group.
func (h *Headlines) whyHalted(g *model.Group, pace model.Pace) string {
	if pace.Processed > 0 {
		return ""
	}
	return h.awaitedMember(g, nil)
}

// awaitedMember names a member that holds up a group's rebalance, or that has gone silent while it
// owns p, which may be nil. It returns "" if there is no such member.
func (h *Headlines) awaitedMember(g *model.Group, p *model.Partition) string {
	awaited := g.Awaited()
	for _, l := range g.Listed {
		isNeeded := slices.Contains(awaited, l.Member) ||
			p != nil && slices.Contains(l.Partitions, p.Name)
		if isNeeded && isSilent(l.Member) {
			return h.silentMember(l.Member)
		}
	}
	if awaited == nil {
		return ""
	}
	return h.lateMember(awaited)
}

func (h *Headlines) silentMember(r *model.Run) string {
	if r.IsAway() {
		return h.say("the static member {0} has left, and the group keeps its place until {1} is over",
			"static member {0} ออกไปแล้ว แต่ group เก็บที่ไว้ให้จนครบ {1}", r.Name, sessionSetting(r.Group))
	}
	return h.say("consumer {0} is silent, and the group waits for it until {1} is over",
		"consumer {0} เงียบไป และ group ต้องรอจนครบ {1}", r.Name, sessionSetting(r.Group))
}

func (h *Headlines) whyNoReader(g *model.Group, p *model.Partition) string {
	if why := h.awaitedMember(g, p); why != "" {
		return why
	}
	for _, move := range g.Moves() {
		if move.Partition == p.Name {
			return h.whyNotMoved(move)
		}
	}
	unread, _ := h.partitionNames(func(other *model.Partition) bool {
		return slices.Contains(g.Started(), other) && g.Backlog(other) > 0 && readerOf(g, other) == nil
	})
	if !slices.Contains(h.model.Groups, g) {
		return h.say("consumer {0} is not reading {1}", "consumer {0} ไม่ได้อ่าน {1} อยู่",
			g.Name, unread)
	}
	if !slices.ContainsFunc(g.Consumers, func(c *model.Consumer) bool { return !c.Ended() }) {
		return h.say("no member of {0} is running", "{0} ไม่เหลือ member ที่ทำงานอยู่", h.nameOf(g))
	}
	return h.say("no member of {0} is reading {1}", "ไม่มี member ของ {0} อ่าน {1} อยู่",
		h.nameOf(g), unread)
}

// hotMember names a member that falls behind while another one has partitions but no work.
func (h *Headlines) hotMember(g *model.Group, now moment) string {
	hasTime := func(c *model.Consumer) bool {
		return !c.Ended() && len(c.Placed()) > 0 && g.Backlog(c.Placed()...) == 0
	}
	if !slices.ContainsFunc(g.Consumers, hasTime) {
		return ""
	}
	hot := h.hotPartition(g, now)
	if hot != nil && readerOf(g, hot) != nil {
		return h.say("consumer {0} falls behind, and no other member may help{1}",
			"consumer {0} ทำไม่ทัน และ member อื่นช่วยอ่านไม่ได้{1}",
			readerOf(g, hot).Name, h.hotShare(g, now))
	}
	for _, c := range g.Consumers {
		if g.UsesConsumerProtocol && !g.Lists(c.Run) {
			continue // it only believes in its partitions
		}
		if own := c.Placed(); !c.Ended() && !hasTime(c) && now.Trend(g, own) == model.Rising {
			return h.say(
				"consumer {0} falls behind, and no other member may read the {1:partition} that it owns",
				"consumer {0} ทำ {1} partition ของตัวเองไม่ทัน และ member อื่นช่วยอ่านไม่ได้", c.Name, len(own))
		}
	}
	return ""
}

func (h *Headlines) idleMember(g *model.Group) string {
	for _, c := range g.Consumers {
		if !c.Ended() && c.Idle() {
			return h.say("; no partition is left for {0}", " ส่วน {0} ไม่มี partition ให้อ่าน", c.Name)
		}
	}
	return ""
}

// formingGroup tells of a group that has had no members, and is in its first rebalance.
func (h *Headlines) formingGroup() (none Headline) {
	for _, g := range h.model.Groups {
		if !isRebalancing(g) || g.Owners != nil {
			continue
		}
		why := cmp.Or(h.awaitedMember(g, nil),
			h.say("it first waits for more members to join (group.initial.rebalance.delay.ms)",
				"ต้องรอเผื่อมี member เข้ามาเพิ่มก่อน (group.initial.rebalance.delay.ms)"))
		return Headline{
			Lead: h.say("The group “{0}” is not reading yet:", "group {0} ยังไม่เริ่มอ่าน:", g.Name),
			Rest: h.say("{0}.", "{0}", why),
		}
	}
	return none
}

// backlog tells of a group whose work or whose commits are behind, and fall no further.
func (h *Headlines) backlog(now moment) (none Headline) {
	for _, g := range h.groups() {
		pace, _ := h.paceOf(g, now)
		if isBehind(g, pace) {
			return h.behind(g, now)
		}
		overdue := min(pace.Overdue, g.TotalLag()) // it may have committed within this second
		if pace.Seconds == model.PaceSeconds && overdue > g.Backlog(g.Started()...) {
			return Headline{
				Lead: h.say("The commits of {0} are behind:", "commit ของ {0} ตามหลังอยู่:", h.nameOf(g)),
				Rest: h.say("it has read further, but the lag is {0:record}.",
					"อ่านเลยไปแล้ว แต่ lag ยังเป็น {0} record", g.TotalLag()),
			}
		}
	}
	return none
}

func (h *Headlines) behind(g *model.Group, now moment) Headline {
	pace, isSettled := h.paceOf(g, now)
	why := h.whyUnread(g)
	if why == "" && isSettled {
		why = h.rates(g, pace) + cmp.Or(h.hotShare(g, now), h.idleMember(g))
		isGaining := pace.Processed > pace.Arrived && pace.Committed > pace.Arrived
		if isGaining && now.Trend(g, g.Started()) == model.Falling {
			return Headline{h.say("Catching up:", "กำลังไล่ทัน:"), h.say("{0}.", "{0}", why)}
		}
	}
	if why == "" {
		why = h.say("{0} has not processed them yet", "{0} ยังไม่ได้ประมวลผล", h.nameOf(g))
	}
	return Headline{
		Lead: h.say("A backlog of {0:record}:", "มีงานค้าง {0} record:", g.Backlog(g.Started()...)),
		Rest: h.say("{0}.", "{0}", why),
	}
}

// keepingUp is about the newest consumer's group. That keeps up if it is not behind, has committed
// within the last model.PaceSeconds, and has committed all that arrived before them.
func (h *Headlines) keepingUp(now moment) (none Headline) {
	c := h.model.Consumer("")
	if c == nil {
		return none
	}
	g := c.Group
	isRead := !slices.ContainsFunc(model.PartitionsOf(g.Topics),
		func(p *model.Partition) bool { return readerOf(g, p) == nil })
	whole := now.Pace(g, model.PaceSeconds)
	if !isRead || !h.isFlowing(now.nowMs) || whole.Committed <= 0 || whole.Overdue > 0 {
		return none
	}
	if h.slowGroup == g {
		seconds := int64(h.slowPace.Seconds)
		return Headline{
			Lead: h.say("The lag grew while {1}/s arrived and {0} processed {2}/s;",
				"lag เพิ่มตอนที่มี record เข้ามาวินาทีละ {1} แต่ {0} ทำได้แค่ {2}", h.nameOf(g),
				oneDecimal(h.slowPace.Arrived, seconds), oneDecimal(h.slowPace.Processed, seconds)),
			Rest: h.say("now {0} keeps up.", "ตอนนี้ {0} ทำทันแล้ว", h.nameOf(g)),
		}
	}
	return Headline{
		Lead: h.say("Writes are flowing, and {0} keeps up:", "เขียนได้ตามปกติ และ {0} ทำทัน:",
			h.nameOf(g)),
		Rest: h.say("its commits follow the records that arrive{0}.",
			"commit ตามทัน record ที่เข้ามา{0}", h.idleMember(g)),
	}
}
