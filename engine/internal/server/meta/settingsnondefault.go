package meta

import "slices"

// NonDefaultConfigs returns NAME=VALUE, in order, for the settings that kafka-topics lists: those
// that a topic overrides, and those whose value is not Kafka's default. It always includes
// min.insync.replicas, which Kafka 4.1 sets for the whole cluster.
func (s *Settings) NonDefaultConfigs(overrides []Override) (configs []string) {
	preset := Defaults(KafkaScenario)
	for _, k := range Keys(KafkaScenario) {
		if !k.Topic {
			continue
		}
		value := k.row.get(s)
		_, isOverridden := findOverride(overrides, k.Name)
		if isOverridden || value != k.row.get(&preset) || k.Name == "min.insync.replicas" {
			configs = append(configs, k.Name+"="+k.row.kafkaValue(s))
		}
	}
	slices.Sort(configs)
	return configs
}
