package kafkaapi

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

// consumerMemberType marks a member of the consumer protocol. Only a mixed group has others.
const consumerMemberType = 1

var errDescribeClassic = kerr.New(kerr.GroupIDNotFound,
	"the group uses the classic protocol: ask with DescribeGroups")

// consumerGroupDescribe reports groups of the consumer protocol. Admin clients send it first for
// any group, and send DescribeGroups after GROUP_ID_NOT_FOUND.
//
// Source: KafkaApis.handleConsumerGroupDescribe and ConsumerGroup.asDescribedGroup, 4.1.0.
func (b *Broker) consumerGroupDescribe(c call,
	req *kmsg.ConsumerGroupDescribeRequest) ([]byte, error) {
	response := &kmsg.ConsumerGroupDescribeResponse{}
	var size responseSize
	for _, id := range req.Groups {
		d, err := b.describeConsumerGroup(c, id)
		r := kmsg.NewConsumerGroupDescribeResponseGroup()
		r.Group, r.State, r.AssignorName = id, string(d.State), d.Protocol
		r.Epoch, r.AssignmentEpoch = d.Generation, d.TargetEpoch
		if err != nil {
			r.ErrorCode, r.ErrorMessage = b.groupCode(id, err), new(fmt.Sprintf("%.500s", err))
		} else if req.IncludeAuthorizedOperations {
			r.AuthorizedOperations = allGroupOperations
		}
		bytes := entryBytes + len(id) + len(d.State) + len(d.Protocol)
		for _, m := range d.Members {
			member, memberBytes := describedConsumer(m)
			r.Members = append(r.Members, member)
			bytes += memberBytes
		}
		if err := size.add(id, bytes); err != nil {
			return nil, err
		}
		response.Groups = append(response.Groups, r)
	}
	return b.largeFrame(c, response, size.total), nil
}

func (b *Broker) describeConsumerGroup(c call, id string) (none group.Description, err error) {
	coordinator, err := b.coordinator(c, id)
	if err != nil {
		return none, err
	}
	d, err := coordinator.Describe(id)
	switch {
	case id == "":
		return none, group.ErrGroupID
	case err != nil:
		return none, err
	case !d.UsesConsumerProtocol:
		return none, errDescribeClassic
	}
	return d, nil
}

func describedConsumer(m group.Member) (r kmsg.ConsumerGroupDescribeResponseGroupMember, size int) {
	c := m.Consumer
	assigned, assignedBytes := describedAssignment(c.Assigned)
	target, targetBytes := describedAssignment(c.Target)
	size = entryBytes + len(m.ID) + len(m.InstanceID) + len(m.ClientID) + len(m.ClientHost) +
		len(c.RackID) + len(c.Regex) + assignedBytes + targetBytes
	for _, name := range c.Topics {
		size += 3 + len(name) // with the longest length prefix
	}
	return kmsg.ConsumerGroupDescribeResponseGroupMember{MemberID: m.ID, MemberEpoch: c.Epoch,
		InstanceID: nullIfEmpty(m.InstanceID), RackID: nullIfEmpty(c.RackID), ClientID: m.ClientID,
		ClientHost: m.ClientHost, SubscribedTopics: c.Topics, SubscribedTopicRegex: &c.Regex,
		Assignment: assigned, TargetAssignment: target, MemberType: consumerMemberType}, size
}

// describedAssignment leaves out deleted topics, as Kafka does.
func describedAssignment(topics []group.TopicPartitions) (a kmsg.Assignment, size int) {
	for _, t := range topics {
		if t.Topic != "" {
			a.TopicPartitions = append(a.TopicPartitions, kmsg.AssignmentTopicPartition{
				TopicID: t.TopicID, Topic: t.Topic, Partitions: t.Partitions})
			size += entryBytes + len(t.Topic) + 4*len(t.Partitions)
		}
	}
	return a, size
}
