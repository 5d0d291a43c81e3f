package kafkaapi

import (
	"cmp"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
)

// createTopics answers once for each name.
//
// Source: ControllerApis.createTopics, 4.1.0.
func (b *Broker) createTopics(c call, req *kmsg.CreateTopicsRequest) ([]byte, error) {
	topics, mentions := firstMentions(req.Topics,
		func(t kmsg.CreateTopicsRequestTopic) string { return t.Topic })
	specs := make([]broker.TopicSpec, len(topics))
	for i, t := range topics {
		specs[i] = topicSpec(t)
	}
	tooMany := b.core.CheckTotal(specs)
	response := &kmsg.CreateTopicsResponse{}
	for _, s := range specs {
		var t *meta.Topic
		err := cmp.Or(c.mayChange(s.Name, mentions[s.Name], req.TimeoutMillis), tooMany)
		if err == nil {
			t, err = b.core.PlaceTopic(s, req.ValidateOnly)
		}
		result := kmsg.NewCreateTopicsResponseTopic()
		result.Topic, result.Configs = s.Name, []kmsg.CreateTopicsResponseTopicConfig{}
		result.ErrorCode, result.ErrorMessage = b.adminResult(s.Name, err)
		if err == nil {
			b.describeCreated(&result, t)
		}
		if err == nil && !req.ValidateOnly {
			b.narrateCreated(c, t)
		}
		response.Topics = append(response.Topics, result)
	}
	return c.frame(response, 0), nil
}

func topicSpec(t kmsg.CreateTopicsRequestTopic) broker.TopicSpec {
	s := broker.TopicSpec{Name: t.Topic, Partitions: int64(t.NumPartitions),
		ReplicationFactor: int64(t.ReplicationFactor)}
	for _, a := range t.ReplicaAssignment {
		s.Assignments = append(s.Assignments, broker.Assignment{Index: a.Partition, Brokers: a.Replicas})
	}
	for _, config := range t.Configs {
		s.Configs = append(s.Configs, meta.ConfigPair{Name: config.Name, Value: config.Value})
	}
	return s
}

func (b *Broker) describeCreated(result *kmsg.CreateTopicsResponseTopic, t *meta.Topic) {
	result.TopicID, result.NumPartitions = t.ID, int32(len(t.Partitions()))
	result.ReplicationFactor = 1
	for _, e := range b.describeTopic(t.Overrides()) {
		result.Configs = append(result.Configs,
			kmsg.CreateTopicsResponseTopicConfig{Name: e.Name, Value: &e.Value, Source: e.Source})
	}
}

func (b *Broker) narrateCreated(c call, t *meta.Topic) {
	var settings strings.Builder
	for _, o := range t.Overrides() {
		settings.WriteString(", " + o.Name + "=" + o.Text)
	}
	b.narrate(t.Name, "{0} creates the topic with {1:partition}{2}",
		"{0} สร้าง topic ใหม่ มี {1} partition{2}", c.client(), len(t.Partitions()), settings.String())
}
