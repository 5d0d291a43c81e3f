package cluster

import (
	"errors"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// What the player does differently for the classic protocol and the consumer protocol.

// setConsumerTimer sets a group.consumer.* timer. A broker refuses a value outside the timer's
// minimum and maximum, so those move with it.
func (p *plan) setConsumerTimer(name, value string) {
	const prefix = "group.consumer."
	timer := strings.TrimPrefix(name, prefix)
	for _, bound := range []string{"", "min.", "max."} {
		p.cluster.Settings[prefix+bound+timer] = value
	}
}

// dropClassicSettings removes the settings of config that Java refuses with the consumer protocol.
func dropClassicSettings(settings map[string]string) {
	delete(settings, "session.timeout.ms")
	delete(settings, "partition.assignment.strategy")
}

// groupDescription is what the coordinator says about a group of either protocol.
type groupDescription struct {
	state     string
	clientIDs []string
	epoch     int32 // only with the consumer protocol
}

// describeGroup tries both requests, as Java's admin client does.
func (p *player) describeGroup(s step) (groupDescription, error) {
	id := p.asked(s).group
	description, err := p.describeConsumerGroup(id)
	if errors.Is(err, kerr.GroupIDNotFound) {
		return p.describeClassicGroup(id)
	}
	return description, err
}

func (p *player) describeConsumerGroup(id string) (groupDescription, error) {
	r, err := p.askCoordinator(&kmsg.ConsumerGroupDescribeRequest{Groups: []string{id}})
	if err != nil {
		return groupDescription{}, err
	}
	group := r.(*kmsg.ConsumerGroupDescribeResponse).Groups[0]
	description := groupDescription{state: group.State, epoch: group.Epoch}
	for _, m := range group.Members {
		description.clientIDs = append(description.clientIDs, m.ClientID)
	}
	return description, kerr.ErrorForCode(group.ErrorCode)
}

func (p *player) describeClassicGroup(id string) (groupDescription, error) {
	r, err := p.askCoordinator(&kmsg.DescribeGroupsRequest{Version: 4, Groups: []string{id}})
	if err != nil {
		return groupDescription{}, err
	}
	group := r.(*kmsg.DescribeGroupsResponse).Groups[0]
	description := groupDescription{state: group.State}
	for _, m := range group.Members {
		description.clientIDs = append(description.clientIDs, m.ClientID)
	}
	return description, kerr.ErrorForCode(group.ErrorCode)
}
