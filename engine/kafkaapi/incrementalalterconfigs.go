package kafkaapi

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

var (
	errResourceTwice = kerr.New(kerr.InvalidRequest, "the request names this resource twice")
	errNoTopicName   = kerr.New(kerr.InvalidRequest, "the topic name is empty")
	errAlterBroker   = kerr.New(kerr.InvalidRequest, "a running broker's settings cannot change: "+
		"start klog serve with --config NAME=VALUE, or change the topic's settings")
)

// incrementalAlterConfigs changes the settings of topics. A resource gets all its changes or none.
//
// Source: ConfigAdminManager.preprocess, 4.1.0.
// Differs from Kafka: a broker's settings are fixed while it runs.
func (b *Broker) incrementalAlterConfigs(c call,
	req *kmsg.IncrementalAlterConfigsRequest) ([]byte, error) {
	return c.frame(b.alterResources(c, req, meta.AlterOverrides), 0), nil
}

// overridesEdit returns what some changes make of a topic's overrides.
type overridesEdit func(old []meta.Override, changes []meta.ConfigChange) ([]meta.Override, error)

func (b *Broker) alterResources(c call, req *kmsg.IncrementalAlterConfigsRequest,
	edit overridesEdit) *kmsg.IncrementalAlterConfigsResponse {
	type resource struct {
		kind kmsg.ConfigResourceType
		name string
	}
	named := map[resource]int{}
	for _, r := range req.Resources {
		named[resource{r.ResourceType, r.ResourceName}]++
	}
	response := &kmsg.IncrementalAlterConfigsResponse{}
	for _, r := range req.Resources {
		err := c.injected(resourceTopic(r.ResourceType, r.ResourceName))
		switch {
		case err != nil:
		case named[resource{r.ResourceType, r.ResourceName}] > 1:
			err = errResourceTwice
		case r.ResourceType == kmsg.ConfigResourceTypeTopic:
			err = b.alterTopic(c, r, edit, req.ValidateOnly)
		case r.ResourceType == kmsg.ConfigResourceTypeBroker:
			err = errAlterBroker
		default:
			err = errResourceType
		}
		result := kmsg.IncrementalAlterConfigsResponseResource{ResourceType: r.ResourceType,
			ResourceName: r.ResourceName}
		if err != nil {
			result.ErrorCode = b.report(printable(r.ResourceName), err)
			result.ErrorMessage = new(err.Error())
		}
		response.Resources = append(response.Resources, result)
	}
	return response
}

func (b *Broker) alterTopic(c call, r kmsg.IncrementalAlterConfigsRequestResource,
	edit overridesEdit, validateOnly bool) error {
	name, changes := r.ResourceName, make([]meta.ConfigChange, len(r.Configs))
	for i, config := range r.Configs {
		changes[i] = meta.ConfigChange{Op: meta.ConfigOp(config.Op),
			Name: config.Name, Value: config.Value}
	}
	// Kafka checks the form of the changes, the name, the values, and last that the topic exists.
	switch err := meta.CheckChanges(changes); {
	case err != nil:
		return err
	case name == "":
		return errNoTopicName
	case !kafkafmt.IsTopicName(name):
		return meta.CheckName(name)
	case b.core.Metadata().Topic(name) == nil:
		if _, err := meta.AlterOverrides(nil, changes); err != nil {
			return err
		}
	}
	var before, after []meta.Override
	err := b.core.AlterTopic(name, func(old []meta.Override) (_ []meta.Override, err error) {
		before = old
		after, err = edit(old, changes)
		return after, err
	}, validateOnly)
	if err == nil && !validateOnly {
		b.narrateSettings(c, name, before, after)
	}
	return err
}

// narrateSettings prints a line for each override that has changed.
func (b *Broker) narrateSettings(c call, topic string, before, after []meta.Override) {
	for _, e := range b.describeTopic(after) {
		named := func(o meta.Override) bool { return o.Name == e.Name }
		switch i := slices.IndexFunc(after, named); {
		case i >= 0 && !slices.Contains(before, after[i]):
			b.narrate(topic, "{0} sets {1}={2}", "{0} ตั้งค่า {1}={2}", c.client(), e.Name, e.Value)
		case i < 0 && slices.ContainsFunc(before, named):
			b.narrate(topic, "{0} resets {1} to the broker's value: {2}",
				"{0} คืนค่า {1} เป็นค่าของ broker: {2}", c.client(), e.Name, e.Value)
		}
	}
}
