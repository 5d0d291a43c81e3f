package kafkaapi

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

var (
	errNoMemberID = kerr.New(kerr.InvalidRequest,
		"the member id is empty: from version 1, the client must choose one")
	errEmptyInstanceID = kerr.New(kerr.InvalidRequest,
		"the instance id is empty: give group.instance.id a value, or leave it unset")
)

// consumerGroupHeartbeat answers a member of the consumer protocol (KIP-848). It never waits for
// the other members.
//
// Source: GroupCoordinatorService.consumerGroupHeartbeat, 4.1.0.
func (b *Broker) consumerGroupHeartbeat(c call,
	req *kmsg.ConsumerGroupHeartbeatRequest) ([]byte, error) {
	b.noteConsumer(req.Group, req.MemberID, c.client())
	result, err := b.consumerHeartbeat(c, req)
	if err != nil {
		b.narrateRefusedHeartbeat(c, req, err)
		return c.frame(&kmsg.ConsumerGroupHeartbeatResponse{ErrorCode: b.groupCode(req.Group, err),
			ErrorMessage: new(fmt.Sprintf("%.500s", err))}, 0), nil
	}
	response := &kmsg.ConsumerGroupHeartbeatResponse{MemberID: &result.MemberID,
		MemberEpoch: result.Epoch, HeartbeatIntervalMillis: result.IntervalMs}
	if result.Assignment != nil {
		response.Assignment = &kmsg.ConsumerGroupHeartbeatResponseAssignment{}
	}
	for _, t := range result.Assignment {
		response.Assignment.Topics = append(response.Assignment.Topics,
			kmsg.ConsumerGroupHeartbeatResponseAssignmentTopic{TopicID: t.TopicID,
				Partitions: t.Partitions})
	}
	return c.frame(response, 0), nil
}

// consumerHeartbeat checks what a group.ConsumerHeartbeat cannot express, and asks the coordinator.
func (b *Broker) consumerHeartbeat(c call,
	req *kmsg.ConsumerGroupHeartbeatRequest) (none group.ConsumerHeartbeatResult, err error) {
	coordinator, err := b.coordinator(c, req.Group)
	switch {
	case err != nil:
		return none, err
	case req.Version >= 1 && strings.TrimSpace(req.MemberID) == "":
		return none, errNoMemberID
	case req.InstanceID != nil && strings.TrimSpace(*req.InstanceID) == "":
		return none, errEmptyInstanceID
	}
	h := &group.ConsumerHeartbeat{
		Group: req.Group, MemberID: req.MemberID, InstanceID: nameOrEmpty(req.InstanceID),
		Epoch: req.MemberEpoch, ClientID: nameOrEmpty(c.ClientID), ClientHost: "/" + c.conn.ClientIP,
		RebalanceTimeoutMs: req.RebalanceTimeoutMillis, RackID: req.RackID,
		Topics: req.SubscribedTopicNames, Regex: req.SubscribedTopicRegex, Assignor: req.ServerAssignor}
	if req.Topics != nil {
		h.Owned = make([]group.TopicPartitions, len(req.Topics))
	}
	for i, t := range req.Topics {
		h.Owned[i] = group.TopicPartitions{TopicID: t.TopicID, Partitions: t.Partitions}
	}
	return coordinator.ConsumerHeartbeat(h)
}
