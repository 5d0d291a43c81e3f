package group

import "kaenlog/engine/internal/format/kafkafmt"

// Describe returns a group. One that does not exist is Dead, with ErrNotFound.
func (c *Coordinator) Describe(groupID string, nowMs int64) (Description, error) {
	c.advance(nowMs)
	g := c.groups[groupID]
	if g == nil {
		return Description{ID: groupID, State: Dead}, ErrNotFound
	}
	d := g.summary()
	if g.consumers != nil {
		d.Members = c.describeConsumers(g.consumers.sorted()...)
	} else {
		d.Members = g.describeMembers(g.state == Stable, true)
	}
	return d, nil
}

// List returns all groups by id, without their members.
func (c *Coordinator) List(nowMs int64) (all []Description) {
	c.advance(nowMs)
	for _, g := range c.sorted() {
		all = append(all, g.summary())
	}
	return all
}

// Delete deletes an empty group with its offsets.
func (c *Coordinator) Delete(groupID string, nowMs int64) error {
	c.advance(nowMs)
	g := c.groups[groupID]
	if g == nil {
		return ErrNotFound
	} else if g.state != Empty {
		return ErrNotEmpty
	}
	c.delete(g, Requested)
	return nil
}

func (c *Coordinator) delete(g *group, cause Cause) {
	for _, p := range g.partitions(true) {
		c.deleteOffset(g, p)
	}
	if g.consumers != nil {
		c.deleteConsumerGroup(g)
	} else {
		c.write(kafkafmt.GroupMetadata{Group: g.id, Deleted: true})
	}
	g.state = Dead
	delete(c.groups, g.id)
	c.account(g)
	c.emit(g, Event{Kind: GroupDeleted, Cause: cause})
}
