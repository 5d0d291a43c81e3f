package kafkaapi

import "github.com/twmb/franz-go/pkg/kmsg"

// createPartitions answers once for each name.
//
// Source: ControllerApis.createPartitions, 4.1.0.
func (b *Broker) createPartitions(c call, req *kmsg.CreatePartitionsRequest) ([]byte, error) {
	topics, mentions := firstMentions(req.Topics,
		func(t kmsg.CreatePartitionsRequestTopic) string { return t.Topic })
	response := &kmsg.CreatePartitionsResponse{}
	for _, t := range topics {
		err := c.mayChange(t.Topic, mentions[t.Topic], req.TimeoutMillis)
		if err == nil {
			err = b.core.PlacePartitions(t.Topic, int64(t.Count), assignedBrokers(t), req.ValidateOnly)
		}
		if err == nil && !req.ValidateOnly {
			b.narrate(t.Topic, "{0} grows the topic to {1:partition}",
				"{0} เพิ่มจำนวน partition เป็น {1}", c.client(), int(t.Count))
		}
		result := kmsg.CreatePartitionsResponseTopic{Topic: t.Topic}
		result.ErrorCode, result.ErrorMessage = b.adminResult(t.Topic, err)
		response.Topics = append(response.Topics, result)
	}
	return c.frame(response, 0), nil
}

// assignedBrokers returns nil only for a null list, which leaves the choice to the broker.
func assignedBrokers(t kmsg.CreatePartitionsRequestTopic) [][]int32 {
	if t.Assignment == nil {
		return nil
	}
	brokers := make([][]int32, len(t.Assignment))
	for i, a := range t.Assignment {
		brokers[i] = a.Replicas
	}
	return brokers
}
