package page

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/preset"
)

// The cluster view is large, so the elements' views are built with and without it.

var clusterMessages = []string{"cluster.", "evidence.", "incident.", "showcase."}

// inKafkaMode returns the names of the scenarios that are in Kafka mode.
func inKafkaMode(scenarios map[string]string) []string {
	names := []string{}
	for _, name := range slices.Sorted(maps.Keys(scenarios)) {
		if preset.InKafkaMode(scenarios[name]) {
			names = append(names, name)
		}
	}
	return names
}

// ClusterPresets returns the values of the preset attribute that bring the cluster view.
func (c Client) ClusterPresets() []string {
	names := slices.Clone(c.Content.KafkaMode)
	for name, p := range c.Content.Presets {
		if slices.Contains(strings.Fields(p.Views), "cluster") {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// MessagesWithoutCluster returns Messages for a script that lacks the cluster view.
func (c Client) MessagesWithoutCluster() map[string]map[string]string {
	some := map[string]map[string]string{}
	for lang, messages := range c.Messages {
		some[lang] = maps.Clone(messages)
		for key := range withPrefix(messages, clusterMessages) {
			delete(some[lang], key)
		}
	}
	return some
}
