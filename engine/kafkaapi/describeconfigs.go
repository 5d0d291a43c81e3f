package kafkaapi

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// maxDescribedConfigs bounds a response, which may be 500 times the size of its request.
const maxDescribedConfigs = 200_000

var errTooManyConfigs = kerr.New(kerr.PolicyViolation,
	"the response is too large: describe fewer resources in one request")

// describeConfigs reports the settings of topics and of the broker.
//
// Source: ConfigHelper.describeConfigs, 4.1.0.
func (b *Broker) describeConfigs(c call, req *kmsg.DescribeConfigsRequest) ([]byte, error) {
	var requestErr error
	for _, r := range req.Resources {
		if err := checkResourceType(r.ResourceType); err != nil {
			requestErr = err
		}
	}
	response, count := &kmsg.DescribeConfigsResponse{}, 0
	for _, r := range req.Resources {
		var entries []meta.ConfigEntry
		err := c.injected(resourceTopic(r.ResourceType, r.ResourceName))
		switch {
		case err != nil:
		case requestErr != nil:
			err = requestErr
		case count >= maxDescribedConfigs:
			err = errTooManyConfigs
		default:
			entries, err = b.describeResource(r.ResourceType, r.ResourceName)
		}
		result := kmsg.DescribeConfigsResponseResource{ResourceType: r.ResourceType,
			ResourceName: r.ResourceName, ErrorCode: int16(wireCode(err)), ErrorMessage: new("")}
		if err != nil && wireCode(err) != kerr.UnknownTopicOrPartition { // as Kafka
			result.ErrorMessage = new(err.Error())
		}
		for _, e := range entries {
			if len(r.ConfigNames) == 0 || slices.Contains(r.ConfigNames, e.Name) {
				result.Configs = append(result.Configs, encodeConfig(req, r.ResourceType, e))
			}
		}
		response.Resources, count = append(response.Resources, result), count+len(result.Configs)
	}
	return c.frame(response, 48*count), nil
}

func (b *Broker) describeResource(kind kmsg.ConfigResourceType,
	name string) ([]meta.ConfigEntry, error) {
	switch kind {
	case kmsg.ConfigResourceTypeTopic:
		if !kafkafmt.IsTopicName(name) {
			return nil, meta.CheckName(name)
		}
		t := b.core.Metadata().Topic(name)
		if t == nil {
			return nil, broker.UnknownTopic(name)
		}
		return b.describeTopic(t.Overrides()), nil
	case kmsg.ConfigResourceTypeBroker:
		if name == "" { // the defaults that requests have set for all brokers
			return nil, nil
		}
		if err := b.checkBrokerID(name); err != nil {
			return nil, err
		}
		return b.cfg.brokerConfig().DescribeBroker(), nil
	case kmsg.ConfigResourceTypeBrokerLogger: // there are no loggers
		return nil, b.checkBrokerID(name)
	}
	return nil, errResourceType
}

func encodeConfig(req *kmsg.DescribeConfigsRequest, kind kmsg.ConfigResourceType,
	e meta.ConfigEntry) kmsg.DescribeConfigsResponseResourceConfig {
	config := kmsg.DescribeConfigsResponseResourceConfig{Name: e.Name, Value: new(e.Value),
		Source: kmsg.ConfigSource(e.Source), ConfigType: kmsg.ConfigType(e.Type),
		ReadOnly: kind != kmsg.ConfigResourceTypeTopic}
	if req.IncludeDocumentation {
		config.Documentation = new(e.About)
	}
	if req.IncludeSynonyms {
		for _, s := range e.Synonyms {
			config.ConfigSynonyms = append(config.ConfigSynonyms,
				kmsg.DescribeConfigsResponseResourceConfigConfigSynonym{Name: s.Name,
					Value: new(s.Value), Source: kmsg.ConfigSource(s.Source)})
		}
	}
	return config
}

var errResourceType = kerr.New(kerr.InvalidRequest,
	"klog serve has settings only for topics and for the broker")

// checkResourceType returns an error for a type that Kafka does not have.
func checkResourceType(kind kmsg.ConfigResourceType) error {
	switch kind {
	case kmsg.ConfigResourceTypeTopic, kmsg.ConfigResourceTypeBroker,
		kmsg.ConfigResourceTypeBrokerLogger, kmsg.ConfigResourceTypeClientMetrics,
		kmsg.ConfigResourceTypeGroupConfig:
		return nil
	}
	return kerr.New(kerr.InvalidRequest, fmt.Sprintf("unknown resource type %d", kind))
}

func (b *Broker) checkBrokerID(name string) error {
	if id, err := strconv.Atoi(name); err != nil || id != int(b.core.NodeID()) {
		return kerr.New(kerr.InvalidRequest,
			fmt.Sprintf("invalid broker id %.60q: the only broker is %d", name, b.core.NodeID()))
	}
	return nil
}

// resourceTopic returns the topic that a resource is, or "".
func resourceTopic(kind kmsg.ConfigResourceType, name string) string {
	if kind == kmsg.ConfigResourceTypeTopic {
		return name
	}
	return ""
}
