package step

import (
	"cmp"
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// Consumer is a consumer that polls, processes and commits only when its caller asks it to.
type Consumer struct {
	*client.Consumer
	cluster *Cluster

	// Who it was when it last received an assignment. A transaction's offsets carry these.
	joinedAs         group.Identity
	joinedGeneration int32
}

// NewConsumer starts a consumer as the event describes it, with the cluster's settings. A member
// sends nothing until it polls.
func (c *Cluster) NewConsumer(e event.ConsumerStarted) (*Consumer, error) {
	e.Settings = client.DefaultSettings(c.Metadata().Settings.Consumers)
	coordinator, err := c.StartCoordinator()
	if err != nil {
		return nil, err
	}
	shared := c.clients.StartConsumer(e, clientMode{coordinator})
	consumer := &Consumer{
		Consumer:         shared,
		cluster:          c,
		joinedAs:         group.Identity{Group: e.Name},
		joinedGeneration: -1,
	}
	if e.IsMember {
		c.groups.add(consumer)
	}
	consumer.Subscribe(c.Metadata().Topic(e.Topic))
	return consumer, nil
}

// clientMode implements client.Mode. Every request reaches the coordinator at once, and a consumer
// keeps nothing about a partition besides its position.
type clientMode struct{ coordinator *sim.Coordinator }

func (m clientMode) Send(x *client.Exchange) { x.Deliver(m.coordinator, client.Delivery{}, x.End) }

func (clientMode) PartitionsGivenUp([]*meta.Partition) {}

// Subscribe adds a topic to those that the consumer reads. Unless it is a member, it finds its
// position in each partition that is new to it.
func (c *Consumer) Subscribe(t *meta.Topic) {
	e := c.AddTopic(t)
	var added []*meta.Partition
	if !c.IsMember {
		added = c.withoutPosition(t.Partitions())
		c.findPositions(added, false)
		e.Unstable = c.withoutPosition(added) != nil
	}
	if e.AtStart || added != nil {
		c.cluster.Emit(nil, e)
	}
}

// HasPosition reports whether the consumer knows where to read in a partition.
func (c *Consumer) HasPosition(p *meta.Partition) bool {
	_, ok := c.Positions[p]
	return ok
}

// withPosition returns those of some partitions in which the consumer has a position.
func (c *Consumer) withPosition(partitions []*meta.Partition) []*meta.Partition {
	return client.Without(partitions, c.withoutPosition(partitions))
}

// withoutPosition returns those of some partitions in which the consumer has no position.
func (c *Consumer) withoutPosition(partitions []*meta.Partition) (missing []*meta.Partition) {
	for _, p := range partitions {
		if !c.HasPosition(p) {
			missing = append(missing, p)
		}
	}
	return missing
}

// findPositions starts each partition at its committed offset or, without one, where
// auto.offset.reset says. A partition whose offset is unstable gets no position. isRetry says that
// a member asks again for such partitions.
func (c *Consumer) findPositions(partitions []*meta.Partition, isRetry bool) {
	if len(partitions) == 0 {
		return
	}
	var offsets []client.CommittedOffset // none only for a member that has ended
	c.FetchCommitted(partitions, func(found []client.CommittedOffset, _ kerr.Code) { offsets = found })
	for _, committed := range offsets {
		p := committed.Partition
		if committed.IsUnstable {
			c.cluster.Emit(p, event.Unstable{Consumer: c.Self()})
			continue
		}
		e := event.Positioned{Offset: committed.Offset, Origin: event.FromCommit}
		if committed.Offset < 0 {
			e = c.endOf(p, c.Settings.ResetToLatest, event.FromReset)
		}
		e.Late = isRetry
		c.SetPosition(p, e)
	}
}

// endOf returns the position at the end of what the consumer may read, or else at the log start.
func (c *Consumer) endOf(p *meta.Partition, latest bool, why event.Origin) event.Positioned {
	leader := c.cluster.LeaderOf(p)
	offsets, _ := leader.Offsets() // if the log cannot be opened, its restart reports that
	e := event.Positioned{Offset: offsets.Start, Origin: why, Latest: latest}
	if latest {
		e.Offset = leader.Latest(c.ReadCommitted)
	}
	return e
}

// SeekToEnd moves the position to the end of what the consumer may read, or else to the log start.
func (c *Consumer) SeekToEnd(p *meta.Partition, latest bool, why event.Origin) {
	c.SetPosition(p, c.endOf(p, latest, why))
}

// SeekTo moves the position to an offset, which only the next fetch checks.
func (c *Consumer) SeekTo(p *meta.Partition, offset int64) {
	c.SetPosition(p, event.Positioned{Offset: offset, Origin: event.FromSeek})
}

// Fetch reads up to limit records at the consumer's position: see client.Consumer.TakeRecords. If
// the position is out of range, it follows auto.offset.reset and reads again.
func (c *Consumer) Fetch(p *meta.Partition, limit int64) (_ event.Polled, count int64) {
	response := c.fetchAtPosition(p)
	if response.Err == kerr.OffsetOutOfRange {
		c.SeekToEnd(p, c.Settings.ResetToLatest, event.FromOutOfRange)
		response = c.fetchAtPosition(p)
	}
	return c.TakeRecords(p, response, limit)
}

func (c *Consumer) fetchAtPosition(p *meta.Partition) event.Fetch {
	request := event.Fetch{
		Consumer:      c.Name,
		Offset:        c.Positions[p],
		MaxBytes:      math.MaxInt32,
		ReadCommitted: c.ReadCommitted,
		IsPoll:        true,
	}
	return c.cluster.Fetch(p, request).Fetch
}

// Commit commits the positions in some partitions, and returns the last error. A consumer that is
// not a member sends a request for each, which is refused while a group of its name has members.
func (c *Consumer) Commit(partitions []*meta.Partition) (last kerr.Code) {
	if c.IsMember {
		return c.commitAsMember(partitions, false)
	}
	for _, p := range c.withPosition(partitions) {
		outcome := c.sendCommit(c.NewCommit([]*meta.Partition{p}, false))
		last = cmp.Or(outcome, last)
	}
	return last
}

func (c *Consumer) sendCommit(commit client.Commit) (outcome kerr.Code) {
	c.SendCommit(commit, func(code kerr.Code, _ bool) { outcome = code })
	return outcome
}
