package kafkaapi

import (
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
)

// offsetFetch returns committed offsets. From version 8 a request has several groups, and the
// older versions are converted to that form and back.
//
// Source: KafkaApis.handleOffsetFetchRequest and OffsetFetchResponse, 4.1.0.
func (b *Broker) offsetFetch(c call, req *kmsg.OffsetFetchRequest) ([]byte, error) {
	if req.Version < 8 {
		req.Groups = []kmsg.OffsetFetchRequestGroup{onlyGroup(req)}
	}
	response := &kmsg.OffsetFetchResponse{}
	var size responseSize
	for _, g := range req.Groups {
		r, err := b.fetchOffsets(c.forGroup(g.Group), g, req.RequireStable, &size)
		if err != nil {
			return nil, err
		}
		response.Groups = append(response.Groups, r)
	}
	if req.Version < 8 {
		response = unbatched(response.Groups[0])
	}
	return b.largeFrame(c, response, size.total), nil
}

// fetchOffsets answers for one group. Null topics ask for all its offsets. With stable, an offset
// that an open transaction may replace is an error.
func (b *Broker) fetchOffsets(c call, g kmsg.OffsetFetchRequestGroup, stable bool,
	size *responseSize) (r kmsg.OffsetFetchResponseGroup, tooLarge error) {
	offsets, err := b.committed(c, g)
	r.Group = g.Group
	if err != nil && c.APIVersion >= 2 { // version 1 reports it for each partition
		r.ErrorCode = b.groupCode(g.Group, err)
		return r, nil
	}
	for i, o := range offsets {
		if stable && o.Pending {
			offsets[i] = group.Offset{Partition: o.Partition, Offset: -1, LeaderEpoch: -1,
				Err: group.ErrUnstable}
		}
	}
	b.narrateStarts(c, g.Group, offsets)
	if g.Topics == nil {
		bytes := 0
		for i, o := range offsets {
			if i == 0 || o.Topic != offsets[i-1].Topic {
				r.Topics = append(r.Topics, kmsg.OffsetFetchResponseGroupTopic{Topic: o.Topic})
				bytes += entryBytes + len(o.Topic)
			}
			t := &r.Topics[len(r.Topics)-1]
			t.Partitions = append(t.Partitions, fetchedOffset(o))
			bytes += entryBytes + len(o.Metadata)
		}
		return r, size.add(g.Group, bytes)
	}
	for _, t := range g.Topics {
		topic, refusal := kmsg.OffsetFetchResponseGroupTopic{Topic: t.Topic}, c.injected(t.Topic)
		for _, index := range t.Partitions {
			o := group.Offset{Topic: t.Topic, Index: index, Offset: -1,
				LeaderEpoch: -1, Err: cmp.Or(err, refusal)}
			if o.Err == nil {
				o, offsets = offsets[0], offsets[1:]
			}
			if err := size.add([2]any{g.Group, o.Partition}, entryBytes+len(o.Metadata)); err != nil {
				return r, err
			}
			topic.Partitions = append(topic.Partitions, fetchedOffset(o))
		}
		r.Topics = append(r.Topics, topic)
	}
	return r, nil
}

// committed returns the offsets that a group asks for, in that order, except for the topics that
// a fault rule fails.
func (b *Broker) committed(c call, g kmsg.OffsetFetchRequestGroup) ([]group.Offset, error) {
	coordinator, err := b.coordinator(c, g.Group)
	if err == nil && c.APIVersion >= 9 {
		err = coordinator.CheckOffsetFetch(g.Group, g.MemberID, g.MemberEpoch)
	}
	if err != nil {
		return nil, err
	}
	var partitions []group.Partition
	if g.Topics != nil {
		partitions = []group.Partition{}
	}
	for _, t := range g.Topics {
		if c.injected(t.Topic) != nil {
			continue
		}
		for _, index := range t.Partitions {
			partitions = append(partitions, group.Partition{Topic: t.Topic, Index: index})
		}
	}
	return coordinator.Committed(g.Group, partitions)
}

func fetchedOffset(o group.Offset) kmsg.OffsetFetchResponseGroupTopicPartition {
	return kmsg.OffsetFetchResponseGroupTopicPartition{Partition: o.Index, Offset: o.Offset,
		LeaderEpoch: o.LeaderEpoch, Metadata: new(o.Metadata), ErrorCode: int16(wireCode(o.Err))}
}

func onlyGroup(req *kmsg.OffsetFetchRequest) kmsg.OffsetFetchRequestGroup {
	g := kmsg.OffsetFetchRequestGroup{Group: req.Group}
	if req.Topics != nil {
		g.Topics = []kmsg.OffsetFetchRequestGroupTopic{}
	}
	for _, t := range req.Topics {
		g.Topics = append(g.Topics,
			kmsg.OffsetFetchRequestGroupTopic{Topic: t.Topic, Partitions: t.Partitions})
	}
	return g
}

func unbatched(g kmsg.OffsetFetchResponseGroup) *kmsg.OffsetFetchResponse {
	response := &kmsg.OffsetFetchResponse{ErrorCode: g.ErrorCode}
	for _, t := range g.Topics {
		topic := kmsg.OffsetFetchResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			topic.Partitions = append(topic.Partitions, kmsg.OffsetFetchResponseTopicPartition(p))
		}
		response.Topics = append(response.Topics, topic)
	}
	return response
}
