package group

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf16"

	"kaenlog/engine/internal/format/kafkafmt"
)

// Commit handles an OffsetCommit request, and sets each offset's outcome. As in Kafka, it checks
// who commits, but not that the partition is assigned to it or has such an offset.
func (c *Coordinator) Commit(req *Commit, nowMs int64) {
	c.commit(req, false, nowMs, c.storeOffset)
}

func (c *Coordinator) commit(req *Commit, inTransaction bool, nowMs int64,
	store func(*group, Offset)) {
	c.advance(nowMs)
	var valid []*Offset
	for i := range req.Offsets {
		if o := &req.Offsets[i]; o.Err == nil && !c.cfg.Exists(o.Partition) {
			o.Err = ErrNoPartition
		} else if o.Err == nil {
			valid = append(valid, o)
		}
	}
	if len(valid) == 0 {
		return
	}
	isNew := c.groups[req.Group] == nil
	g, err := c.groupToCommit(req, inTransaction)
	for _, o := range valid {
		if o.Err = err; err == nil {
			o.Err = c.checkOffset(g, o, inTransaction)
		}
		if o.Err == nil {
			o.TimeMs = nowMs
			store(g, *o)
		}
	}
	if err == nil {
		if isNew && len(g.offsets)+len(g.uncommitted) == 0 { // no record tells of it
			delete(c.groups, g.id)
		}
		c.account(g)
	}
}

// groupToCommit returns the group if the sender may commit for it. A client that assigns
// partitions itself creates one.
func (c *Coordinator) groupToCommit(req *Commit, inTransaction bool) (*group, error) {
	g, isMember := c.groups[req.Group], req.Generation >= 0
	switch {
	case len(req.Group) > maxNameBytes, req.Group == "" && inTransaction:
		return nil, ErrGroupID
	case g == nil && isMember && req.ReportsMissingGroup:
		return nil, ErrNotFound
	case g == nil && isMember:
		return nil, ErrGeneration
	case g == nil:
		if err := c.checkNewGroup(req.Group); err != nil {
			return nil, err
		}
		return c.create(req.Group), nil
	case g.state == Empty && !isMember:
		return g, nil
	case inTransaction && !isMember && req.MemberID == "" && req.InstanceID == "":
		return g, nil // an old producer cannot say which member it works for
	case g.consumers != nil:
		return g, g.consumers.checkCommit(req, inTransaction)
	}
	m, err := g.current(req.Identity, req.Generation)
	if err != nil {
		return nil, err
	} else if inTransaction { // the next owner waits for the marker, so no phase is too late
		return g, nil
	}
	// Members commit while the group waits for joins. After that, they own nothing until they sync.
	if g.state == CompletingRebalance {
		return nil, ErrRebalancing
	}
	c.keepAlive(m)
	return g, nil
}

func (c *Coordinator) checkOffset(g *group, o *Offset, inTransaction bool) error {
	most := c.cfg.MaxOffsetMetadataBytes
	if most > 0 && int64(len(o.Metadata)) > most {
		units := int64(0)
		for _, r := range o.Metadata {
			units += int64(utf16.RuneLen(r))
		}
		if units > most {
			return ErrMetadata.WithMsg(fmt.Sprintf("the commit's metadata has more than %d "+
				"characters; raise offset.metadata.max.bytes", most))
		}
	}
	if len(o.Metadata) > maxNameBytes {
		return ErrMetadata
	} else if inTransaction { // the old offset stays until the marker
		return c.checkBytes(o.bytes())
	}
	return c.checkBytes(g.growth(*o))
}

func (o Offset) bytes() int { return entryBytes + len(o.Topic) + len(o.Metadata) }

// growth returns the bytes that committing an offset adds to the group.
func (g *group) growth(o Offset) int {
	if old, ok := g.offsets[o.Partition]; ok {
		return o.bytes() - old.bytes()
	}
	return o.bytes()
}

// Committed returns a group's offsets in some partitions or, given nil, all that it has.
func (c *Coordinator) Committed(groupID string, partitions []Partition, nowMs int64) []Offset {
	c.advance(nowMs)
	g := cmp.Or(c.groups[groupID], &group{})
	if partitions == nil {
		partitions = g.partitions(false)
	}
	offsets := make([]Offset, len(partitions))
	for i, p := range partitions {
		o, ok := g.offsets[p]
		if !ok {
			o = Offset{Partition: p, Offset: -1, LeaderEpoch: -1}
		}
		o.Pending = len(g.uncommitted[p]) > 0
		offsets[i] = o
	}
	return offsets
}

// partitions returns those in which the group has an offset, by topic and index.
func (g *group) partitions(withPending bool) (all []Partition) {
	for p := range g.offsets {
		all = append(all, p)
	}
	for p := range g.uncommitted {
		if _, listed := g.offsets[p]; withPending && !listed {
			all = append(all, p)
		}
	}
	slices.SortFunc(all, func(a, b Partition) int {
		return cmp.Or(strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Index, b.Index))
	})
	return all
}

// DeleteOffsets handles an OffsetDelete request, and sets each offset's outcome unless it has an
// error already.
func (c *Coordinator) DeleteOffsets(groupID string, offsets []Offset, nowMs int64) error {
	c.advance(nowMs)
	g := c.groups[groupID]
	switch {
	case groupID == "":
		return ErrGroupID
	case g == nil:
		return ErrNotFound
	case g.state != Empty && g.protocolType != kafkafmt.ConsumerProtocol:
		return ErrNotEmpty
	}
	topics, known := g.subscribedTopics()
	for i := range offsets {
		switch o := &offsets[i]; {
		case o.Err != nil:
		case !c.cfg.Exists(o.Partition):
			o.Err = ErrNoPartition
		case topics[o.Topic] || !known:
			o.Err = ErrSubscribed
		default:
			c.deleteOffset(g, o.Partition)
		}
	}
	c.account(g)
	return nil
}

// subscribedTopics returns the topics that the members read, or false if one's cannot be told.
func (g *group) subscribedTopics() (map[string]bool, bool) {
	topics := map[string]bool{}
	if g.consumers != nil {
		for name := range g.consumers.topics {
			topics[name] = true
		}
	}
	for _, m := range g.members {
		s, ok := kafkafmt.ParseSubscription(m.metadata(g.protocol))
		if !ok {
			return nil, false
		}
		for _, t := range s.Topics {
			topics[t] = true
		}
	}
	return topics, true
}
