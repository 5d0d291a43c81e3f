package sim

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

// memberIDs hands out the member ids of all coordinators, and remembers whose they are.
type memberIDs struct {
	owners  map[string]event.Consumer
	joining event.Consumer // whose JoinGroup is being handled
	latest  string         // the id that it has got, if any
}

// newID returns an id that sorts as the member's name does: no character of a name sorts before a
// space.
func (m *memberIDs) newID(string) string {
	m.latest = m.joining.Name + " " + strconv.Itoa(len(m.owners)+1)
	m.owners[m.latest] = m.joining
	return m.latest
}

// NewMemberID returns the id that a member of the consumer protocol chooses for its whole run.
func (c *Cluster) NewMemberID(who event.Consumer) string {
	c.members.joining = who
	return c.members.newID("")
}

func (m *memberIDs) share(id string) event.Share {
	return event.Share{ID: id, Member: m.owners[id]}
}

// Shares returns a group's members by id, with their assignments.
func (c *Cluster) Shares(members []group.Member) (all []event.Share) {
	for _, m := range members {
		share := c.members.share(m.ID)
		share.ClientID = m.ClientID
		share.Partitions = PartitionNames(c.PartitionsIn(m.Assignment))
		if m.Consumer != nil {
			share.Partitions = PartitionNames(c.PartitionsOf(m.Consumer.Assigned))
			share.Epoch = m.Consumer.Epoch
			share.Target = PartitionNames(c.PartitionsOf(m.Consumer.Target))
			share.Revoking = PartitionNames(c.PartitionsOf(m.Consumer.Revoking))
		}
		all = append(all, share)
	}
	slices.SortFunc(all, func(a, b event.Share) int { return strings.Compare(a.ID, b.ID) })
	return all
}

// PartitionsIn decodes an assignment.
func (c *Cluster) PartitionsIn(assignment []byte) (all []*meta.Partition) {
	topics, _ := kafkafmt.ParseAssignment(assignment) // a Member has encoded it
	for _, t := range topics {
		for _, index := range t.Partitions {
			all = append(all, c.metadata.Topic(t.Topic).Partitions()[index])
		}
	}
	return all
}

// PartitionsOf looks up an assignment of the consumer protocol.
func (c *Cluster) PartitionsOf(topics []group.TopicPartitions) (all []*meta.Partition) {
	for _, t := range topics {
		for _, index := range t.Partitions {
			all = append(all, c.metadata.TopicByID(t.TopicID).Partitions()[index])
		}
	}
	return all
}

func (c *Cluster) describeRecord(r kafkafmt.ConsumerGroupRecord) *event.ConsumerRecord {
	names := func(partitions []kafkafmt.PartitionID) (all []string) {
		for _, p := range partitions {
			all = append(all, meta.PartitionName(c.metadata.TopicByID(p.Topic).Name, p.Index))
		}
		return all
	}
	share := c.members.share(r.MemberID)
	share.Epoch = cmp.Or(r.Epoch, r.Assignment.Epoch)
	share.Partitions = names(r.Assignment.Assigned)
	share.Revoking = names(r.Assignment.Revoking)
	share.Target = names(r.Target)
	return &event.ConsumerRecord{
		Type:    r.Type,
		Group:   r.Group,
		Deleted: r.Deleted,
		Topics:  r.Metadata.Topics,
		Share:   share,
	}
}
