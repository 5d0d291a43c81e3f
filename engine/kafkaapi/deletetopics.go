package kafkaapi

import (
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

var (
	errNameOrID    = kerr.New(kerr.InvalidRequest, "give either the topic's name or its id")
	errNoTopicOfID = kerr.New(kerr.UnknownTopicID, "no topic has this id")
)

// deletion is an entry of a DeleteTopics request.
type deletion struct {
	named bool // the name may be empty
	name  string
	id    [16]byte
}

func deletions(req *kmsg.DeleteTopicsRequest) (all []deletion) {
	for _, name := range req.TopicNames {
		all = append(all, deletion{named: true, name: name})
	}
	for _, t := range req.Topics {
		all = append(all, deletion{t.Topic != nil, *cmp.Or(t.Topic, new("")), t.TopicID})
	}
	return all
}

// deleteTopics answers once for each name or id. It keeps a topic that is given twice, in any way.
//
// Source: ControllerApis.deleteTopics, 4.1.0.
func (b *Broker) deleteTopics(c call, req *kmsg.DeleteTopicsRequest) ([]byte, error) {
	entries, mentions := firstMentions(deletions(req), func(d deletion) deletion { return d })
	found, errs := make([]*meta.Topic, len(entries)), make([]error, len(entries))
	for i, d := range entries { // before any is deleted
		found[i], errs[i] = b.topicToDelete(d)
	}
	response := &kmsg.DeleteTopicsResponse{}
	for i, d := range entries {
		t, err, name, count := found[i], errs[i], d.name, mentions[d]
		if t != nil {
			name = t.Name
		}
		if t != nil && count == 1 && req.TimeoutMillis > 0 {
			byName, byID := mentions[deletion{named: true, name: name}], mentions[deletion{id: t.ID}]
			if !d.named && byName == 1 {
				continue // the entry with the name answers for both
			}
			if d.named {
				count += byID
			}
			d = deletion{true, name, t.ID}
		}
		if err = cmp.Or(c.mayChange(name, count, req.TimeoutMillis), err); err == nil {
			err = b.core.DeleteTopic(t.ID)
		}
		if err == nil {
			b.narrate(name, "{0} deletes the topic and its records",
				"{0} ลบ topic นี้พร้อม record ทั้งหมด", c.client())
		}
		result := kmsg.DeleteTopicsResponseTopic{TopicID: d.id}
		if d.named {
			result.Topic = &name
		}
		result.ErrorCode, result.ErrorMessage = b.adminResult(name, err)
		if kerr.CodeOf(err) == kerr.UnknownTopicID && d.id != [16]byte{} {
			result.ErrorCode = int16(kerr.UnknownTopicID) // wireCode assumes a request without ids
		}
		response.Topics = append(response.Topics, result)
	}
	return c.frame(response, 0), nil
}

func (b *Broker) topicToDelete(d deletion) (*meta.Topic, error) {
	if d.named == (d.id != [16]byte{}) {
		return nil, errNameOrID
	}
	t, unknown := b.core.Metadata().TopicByID(d.id), error(errNoTopicOfID)
	if d.named {
		t, unknown = b.core.Metadata().Topic(d.name), broker.UnknownTopic(d.name)
	}
	if t == nil {
		return nil, unknown
	}
	return t, nil
}
