package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/meta"
)

// alterConfigs replaces the settings of topics: one that the request does not name returns to the
// broker's value. Otherwise it is incrementalAlterConfigs.
//
// Source: ConfigurationControlManager.legacyAlterConfigs, 4.1.0.
func (b *Broker) alterConfigs(c call, req *kmsg.AlterConfigsRequest) ([]byte, error) {
	sets := &kmsg.IncrementalAlterConfigsRequest{ValidateOnly: req.ValidateOnly}
	for _, r := range req.Resources {
		resource := kmsg.IncrementalAlterConfigsRequestResource{ResourceType: r.ResourceType,
			ResourceName: r.ResourceName}
		for _, config := range r.Configs {
			resource.Configs = append(resource.Configs, kmsg.IncrementalAlterConfigsRequestResourceConfig{
				Op: kmsg.IncrementalAlterConfigOpSet, Name: config.Name, Value: config.Value})
		}
		sets.Resources = append(sets.Resources, resource)
	}
	replace := func(_ []meta.Override, changes []meta.ConfigChange) ([]meta.Override, error) {
		return meta.AlterOverrides(nil, changes)
	}
	response := &kmsg.AlterConfigsResponse{}
	for _, r := range b.alterResources(c, sets, replace).Resources {
		response.Resources = append(response.Resources, kmsg.AlterConfigsResponseResource(r))
	}
	return c.frame(response, 0), nil
}
