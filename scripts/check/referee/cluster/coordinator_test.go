package cluster

import (
	"errors"
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	offsetsTopic       = "__consumer_offsets"
	offsetsReplication = "offsets.topic.replication.factor"
)

var errNoCoordinator = errors.New("no coordinator")

// usesGroups reports whether a step needs the groups' log. Until then, Kafka does not create it.
func usesGroups(s step) bool {
	asksForCoordinator := slices.ContainsFunc(s.expectations(),
		func(e expectation) bool { return e.name == "coordinator" })
	return s.name == "consumer" || s.name == "reset" || asksForCoordinator
}

// createOffsetsTopic creates the groups' log, if the script needs it and has enough brokers for it.
func (p *player) createOffsetsTopic() {
	if p.plan.offsetsReplicas == 0 || p.plan.offsetsReplicas > p.plan.replicas {
		return
	}
	// Source: GroupCoordinatorService.groupMetadataTopicConfigs, 4.1.0.
	settings := map[string]string{
		"cleanup.policy":   "compact",
		"compression.type": "producer",
		"segment.bytes":    "104857600",
	}
	// Unless it is set, a restarted broker reports the minimum of an earlier script's deleted topic.
	settings["min.insync.replicas"] = "1"
	maps.Copy(settings, p.plan.topic)
	replicas := p.plan.replicasFrom(p.plan.replicas - 1)[:p.plan.offsetsReplicas]
	must(p.t, p.kafka.CreateTopic(offsetsTopic, [][]int32{replicas}, settings))
	p.offsets = &partition{topic: offsetsTopic, flushes: settings["flush.messages"] == "1"}
}

// storedPartitions returns the script's partitions, and the groups' log if there is one.
func (p *player) storedPartitions() []*partition {
	if p.offsets == nil {
		return p.partitions
	}
	return append(slices.Clone(p.partitions), p.offsets)
}

// coordinator returns the leader of the groups' log, or -1.
func (p *player) coordinator() int32 {
	if p.offsets == nil {
		return -1
	}
	return p.state(p.offsets).Leader
}

func (p *player) askCoordinator(request kmsg.Request) (kmsg.Response, error) {
	id := p.coordinator()
	if id < 0 {
		return nil, errNoCoordinator
	}
	return p.kafka.Request(id, request)
}

// fetchCommit returns a group's committed offset, or -1 if it has none.
func (p *player) fetchCommit(group string, of *partition) (int64, error) {
	r, err := p.askCoordinator(&kmsg.OffsetFetchRequest{
		Version: 5,
		Group:   group,
		Topics:  []kmsg.OffsetFetchRequestTopic{{Topic: of.topic, Partitions: []int32{of.index}}},
	})
	if err != nil {
		return 0, err
	}
	response := r.(*kmsg.OffsetFetchResponse)
	if err := kerr.ErrorForCode(response.ErrorCode); err != nil {
		return 0, err
	}
	return response.Topics[0].Partitions[0].Offset, nil
}

func (p *player) committed(s step) any {
	offset, err := p.fetchCommit(p.asked(s).group, p.consumed(s))
	if err != nil {
		return err
	}
	return offset
}

func (p *player) groupState(s step) any {
	group, err := p.describeGroup(s)
	if err != nil {
		return err
	}
	return group.state
}

func (p *player) members(s step) any {
	group, err := p.describeGroup(s)
	if err != nil {
		return err
	}
	var names []string
	for _, id := range group.clientIDs {
		names = append(names, p.consumerWithID(id).name)
	}
	slices.Sort(names)
	return names
}

// generation returns what a member believes, or else the group's epoch. For a classic group, it
// reads the latest generation from the log, since no request returns that.
func (p *player) generation(s step) any {
	const groupKeyVersion = 2 // lower versions are the keys of commits
	if s.has("--from") {
		return p.asked(s).generation
	}
	if p.offsets == nil {
		return errNoCoordinator
	}
	description, err := p.describeConsumerGroup(p.asked(s).group)
	if err == nil {
		return int64(description.epoch)
	}
	key := kmsg.GroupMetadataKey{Version: groupKeyVersion, Group: p.asked(s).group}
	encodedKey := key.AppendTo(nil)
	var latest []byte
	records, _ := p.log(p.lastLeader(p.offsets), p.offsets)
	for _, r := range records {
		if slices.Equal(r.Key, encodedKey) {
			latest = r.Value
		}
	}
	var group kmsg.GroupMetadataValue
	if latest != nil {
		must(p.t, group.ReadFrom(latest))
	}
	return int64(group.Generation)
}
