package kafkanote

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// offsetsLifeMs is Kafka's default offsets.retention.minutes, plus the interval of its check.
const offsetsLifeMs = (7*24*60 + 10) * 60_000

// groupWatcher finds where a run in Kafka mode depends on a coordinator outside the brokers, or on
// offsets that never expire.
type groupWatcher struct {
	model *model.Model
	say   func(m message, args ...any)
	log   *imaginedLog

	// unstored has the groups whose last auto-commit the brokers would not have stored yet. Nobody
	// waits for such a commit, so it matters only if somebody looks at it in that time.
	unstored map[*model.Group]bool

	activeMs map[*model.Group]int64 // when a group last had a consumer or a commit
	expired  map[*model.Group]bool  // Kafka would have deleted its offsets, and it has no new ones
}

func newGroupWatcher(m *model.Model, say func(message, ...any)) *groupWatcher {
	return &groupWatcher{
		model:    m,
		say:      say,
		log:      newImaginedLog(m),
		unstored: map[*model.Group]bool{},
		activeMs: map[*model.Group]int64{},
		expired:  map[*model.Group]bool{},
	}
}

func (w *groupWatcher) observe(e event.Event) {
	if !w.model.HostsGroups() {
		w.log.observe(e)
		w.observeRequests(e.What)
	}
	if w.model.Settings.Groups.OffsetsRetentionMs == 0 {
		w.observeIdleness(e)
	}
}

// observeRequests looks at what the outside coordinator has done for a group.
func (w *groupWatcher) observeRequests(what any) {
	switch what := what.(type) {
	case event.Committed:
		if what.Err != kerr.None || len(what.Offsets) == 0 {
			return
		}
		run := w.model.Run(what.Consumer)
		obstacle := w.log.obstacleFor(run)
		w.unstored[run.Group] = obstacle != nil
		if !what.Auto || w.log.lastingObstacle() != nil {
			w.noteObstacle(run.Group, obstacle)
		}
	case event.GroupChanged:
		if what.Kind == group.Assigned {
			leader := w.model.Run(what.Group.Leader)
			w.noteObstacle(w.model.Group(what.Group.Name), w.log.obstacleFor(leader))
		} else if what.Kind == group.MemberReconciled {
			member := w.model.Run(what.Subject.Member)
			w.noteObstacle(member.Group, w.log.obstacleFor(member))
		}
	case event.OffsetsReset:
		if what.Err == kerr.None {
			w.noteObstacle(w.model.Group(what.Group), w.log.obstacle())
		}
	}
}

// noteObstacle adds the note, unless no broker is in the way.
func (w *groupWatcher) noteObstacle(g *model.Group, obstacle *model.Broker) {
	if obstacle != nil {
		w.say(outsideCoordinator, g.Name, obstacle.Name, len(w.log.replicas))
	}
}

func (w *groupWatcher) observeIdleness(e event.Event) {
	switch what := e.What.(type) {
	case event.ConsumerKilled:
		w.activeMs[w.model.Run(what.Consumer).Group] = e.TimeMs
	case event.ConsumerExited:
		w.activeMs[w.model.Run(what.Consumer).Group] = e.TimeMs
	case event.GroupChanged:
		w.activeMs[w.model.Group(what.Group.Name)] = e.TimeMs
	case event.Committed:
		if what.Err == kerr.None && len(what.Offsets) > 0 {
			w.renew(w.model.Run(what.Consumer).Group)
		}
	case event.OffsetsReset:
		if what.Err == kerr.None {
			w.renew(w.model.Group(what.Group))
		}
	case event.ConsumerStarted:
		run := w.model.Run(what.Consumer)
		w.expired[run.Group] = w.expired[run.Group] || w.isTooIdle(run.Group, run)
	case event.Positioned:
		run := w.model.Run(what.Consumer)
		resumes := what.Origin == event.FromCommit && w.expired[run.Group]
		if resumes && !resetsTo(run, w.model.Partition(e.Partition), what.Offset) {
			w.say(offsetsNeverExpire, run.Group.Name)
		}
	}
}

func (w *groupWatcher) renew(g *model.Group) {
	w.activeMs[g] = w.model.NowMs
	delete(w.expired, g)
}

// isTooIdle reports whether a group has been without consumers for longer than Kafka keeps offsets.
// A newcomer, which may be nil, does not count.
func (w *groupWatcher) isTooIdle(g *model.Group, newcomer *model.Run) bool {
	isActive := func(c *model.Consumer) bool { return c.Run != newcomer && !c.Ended() }
	activeMs, wasActive := w.activeMs[g]
	return wasActive && w.model.NowMs-activeMs >= offsetsLifeMs &&
		!slices.ContainsFunc(g.Consumers, isActive)
}

// resetsTo reports whether a consumer would end up in the same place without its commit.
func resetsTo(run *model.Run, p *model.Partition, committed int64) bool {
	switch {
	case committed < p.Leader.Start || committed > p.Leader.End:
		return true // it is out of range, so auto.offset.reset decides here too
	case run.Settings.NeverResets:
		return false
	case run.Settings.ResetToLatest:
		return committed == p.HighWatermark()
	}
	return committed == p.Leader.Start
}

// inspected adds a note if Kafka would not have the commits that a group has now.
func (w *groupWatcher) inspected(g *model.Group) {
	if w.unstored[g] {
		w.noteObstacle(g, w.log.obstacle())
	}
	hasCommit := slices.ContainsFunc(model.PartitionsOf(g.Topics),
		func(p *model.Partition) bool { return g.Committed(p) >= 0 })
	if hasCommit && w.isTooIdle(g, nil) {
		w.say(offsetsNeverExpire, g.Name)
	}
}
