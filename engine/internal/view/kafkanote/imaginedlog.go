package kafkanote

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// defaultOffsetsReplicas is Kafka's default offsets.topic.replication.factor.
const defaultOffsetsReplicas = 3

// noticeableDelayMs is the shortest delay of a slow follower that counts as holding up a commit.
const noticeableDelayMs = 1000

// imaginedLog estimates the state in which the groups' log would be if it were on the brokers. A
// cluster of fewer than three brokers is taken to have lowered the replication factor.
type imaginedLog struct {
	model          *model.Model
	replicas       []*model.Broker // in the order of preference
	leader         *model.Broker
	laggingSinceMs map[*model.Broker]int64 // when a broker was last isolated or slowed

	// The last coordinator that lost power, and the consumers that were connected to it. Nothing
	// closes their connections, so each waits for its request.timeout.ms.
	unplugged    *model.Broker
	waitsUntilMs map[*model.Run]int64
}

func newImaginedLog(m *model.Model) *imaginedLog {
	return &imaginedLog{
		model:          m,
		laggingSinceMs: map[*model.Broker]int64{},
		waitsUntilMs:   map[*model.Run]int64{},
	}
}

func (l *imaginedLog) observe(e event.Event) {
	switch e.What.(type) {
	case event.ClusterCreated:
		all := l.model.Brokers
		l.leader = all[len(all)-1]
		followers := all[:min(len(all), defaultOffsetsReplicas)-1]
		l.replicas = append([]*model.Broker{l.leader}, followers...)
	case event.Isolation, event.Slowed:
		l.laggingSinceMs[l.model.Broker(e.Broker)] = e.TimeMs
	case event.PowerCut:
		if e.Broker != l.leader.Name {
			return
		}
		l.unplugged = l.leader
		for _, c := range l.model.Consumers {
			l.waitsUntilMs[c.Run] = e.TimeMs + c.Settings.RequestTimeoutMs
		}
	case event.BrokerChanged:
		next := slices.IndexFunc(l.replicas,
			func(b *model.Broker) bool { return !b.Fenced && !b.Isolated })
		isStarting := l.model.Partitions == nil
		if l.leader.Fenced && next >= 0 && !isStarting {
			l.leader = l.replicas[next]
		}
	}
}

// obstacleFor returns a broker because of which a consumer's commit would wait or fail, or nil.
func (l *imaginedLog) obstacleFor(run *model.Run) *model.Broker {
	if l.model.NowMs < l.waitsUntilMs[run] && !l.unplugged.Up {
		return l.unplugged
	}
	return l.obstacle()
}

// obstacle returns a broker because of which any commit would wait or fail, or nil.
func (l *imaginedLog) obstacle() *model.Broker {
	for _, b := range l.replicas {
		if l.isAwaited(b) {
			return b
		}
	}
	return l.lastingObstacle()
}

// isAwaited reports whether a replica would still be in the ISR, although it does not keep up.
func (l *imaginedLog) isAwaited(b *model.Broker) bool {
	maxLagMs := l.model.Settings.ReplicaLagTimeMaxMs
	mayStillLag := l.model.NowMs-l.laggingSinceMs[b] < maxLagMs
	switch {
	case b.Fenced:
		return false
	case b.IsDefunct():
		return true
	case b.Isolated:
		return mayStillLag && len(l.replicas) > 1
	case b != l.leader && b.Slow.DelayMs >= noticeableDelayMs:
		return mayStillLag || b.Slow.DelayMs < maxLagMs
	}
	return false
}

// lastingObstacle returns a broker without which too few replicas can be in sync, or nil.
func (l *imaginedLog) lastingObstacle() (absent *model.Broker) {
	minISR := min(int(l.model.Settings.MinISR), len(l.replicas))
	if l.leader.Isolated && !l.leader.CutOff && l.leader.Up {
		if minISR > 1 {
			return l.leader
		}
		return nil
	}
	live := 0
	for _, b := range l.replicas {
		if b.Up && (!b.Isolated || len(l.replicas) == 1) {
			live++
		} else {
			absent = b
		}
	}
	if live >= minISR {
		return nil
	}
	return absent
}
