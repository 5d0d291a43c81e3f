package settings

import (
	"cmp"
	"strconv"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

var brokerPrefix = scan.Pattern(`^kafka\.(cfg\.)?`)

// readBrokerVariable reads the variables of Kafka's images. Any other is the application's own.
func (r *reading) readBrokerVariable(c candidate) bool {
	if c.Form != scan.Variable {
		return false
	}
	prefix := brokerPrefix().FindString(c.name)
	c.name, c.Side = c.name[len(prefix):], scan.Broker
	if k := keyOf(canonical(meant(c.name))); prefix != "" && !k.isOfClient() && c.name != Replicas {
		r.takeAsDefault(c)
	}
	return true
}

// brokerCount is the size of a cluster, or 0 if the input does not show it.
type brokerCount struct {
	count  int64
	at     scan.Position // of the first broker
	prefix string        // of its variables
}

// service is one of a Compose file.
type service struct {
	brokerCount
	document                          int
	image, roles                      string
	isConfigured, hasDefaults         bool
	hasCommand, startsBroker, isBuilt bool
}

var (
	brokerImage = scan.Pattern(`(^|/)((cp-|cp-enterprise-)?kafka(-native|-kraft)?|cp-server|` +
		`confluent-local|redpanda|fast-data-dev)([:@]|$)`)
	toolImage = scan.Pattern(`-ui|kafdrop|akhq|manager|exporter|connect|registry|rest|console`)

	// brokerVariable matches those that only a broker has. An application may have one of
	// topicDefault.
	brokerVariable = scan.Pattern(`^KAFKA_(CFG_\w+|BROKER_ID|NODE_ID|PROCESS_ROLES|LISTENERS|` +
		`ADVERTISED_\w+|OFFSETS_TOPIC_REPLICATION_FACTOR)$`)
	topicDefault = scan.Pattern(`^KAFKA_(DEFAULT_REPLICATION_FACTOR|MIN_INSYNC_REPLICAS)$`)
)

func (s *service) read(e scan.Entry) {
	// A container that only creates topics may be given dummy values.
	s.isConfigured = s.isConfigured || brokerVariable().MatchString(e.Key) && e.Value != "ignored"
	s.hasDefaults = s.hasDefaults || topicDefault().MatchString(e.Key)
	if strings.HasPrefix(e.Key, "KAFKA_CFG_") {
		s.prefix = "KAFKA_CFG_"
	}
	if strings.HasSuffix(e.Key, "_PROCESS_ROLES") {
		s.roles = e.Value
	}
	switch strings.TrimPrefix(e.Key, "services."+e.Service+".") {
	case "image":
		s.image, s.at = e.Value, e.Position
	case "build", "build.context":
		s.isBuilt = true
	case "command", "entrypoint":
		s.hasCommand = true
		s.startsBroker = s.startsBroker || e.Value != ""
	case "deploy.replicas", "scale":
		s.count = max(number(e.Value), 1)
	}
}

func (s *service) isBroker() bool {
	if s.roles == "controller" {
		return false
	} else if brokerImage().MatchString(s.image) {
		return s.isConfigured || s.startsBroker || !s.hasCommand
	}
	isExcerpt := s.image == "" && !s.isBuilt
	return s.isConfigured && !toolImage().MatchString(s.image) || s.hasDefaults && isExcerpt
}

// nodePools returns Strimzi's pools of brokers. Those of one cluster count as one document.
func (r *reading) nodePools(entries []scan.Entry) (pools []*service) {
	hasBrokers := map[int]bool{}
	for _, e := range entries {
		if strings.HasPrefix(e.Key, "spec.roles") && e.Value == "broker" {
			hasBrokers[e.Document] = true
		}
	}
	firstDocument := map[string]int{} // by cluster
	for _, e := range entries {
		resource := r.document(e.Document).values
		if resource["kind"] != "KafkaNodePool" || e.Key != "spec.replicas" || !hasBrokers[e.Document] {
			continue
		}
		count, err := strconv.ParseInt(e.Value, 10, 32)
		if err != nil || count < 0 {
			return nil // the size of the cluster is unknown
		}
		cluster := resource["metadata.labels.strimzi.io/cluster"]
		if _, exists := firstDocument[cluster]; !exists {
			firstDocument[cluster] = e.Document
		}
		pools = append(pools, &service{document: firstDocument[cluster], isConfigured: true,
			count: count, at: e.Position})
	}
	return pools
}

// countBrokers returns the smallest cluster among the Compose files and Strimzi's resources.
func (r *reading) countBrokers(entries []scan.Entry) (smallest brokerCount) {
	services := r.nodePools(entries)
	var last scan.Entry
	for _, e := range entries {
		isOfStrimzi := r.document(e.Document).values["kind"] == "Kafka"
		if isOfStrimzi && e.Key == "spec.kafka.replicas" && number(e.Value) > 0 {
			services = append(services, &service{document: e.Document, isConfigured: true,
				count: number(e.Value), at: e.Position})
		}
		if e.Service == "" {
			continue
		}
		if e.Service != last.Service || e.File != last.File {
			services = append(services, &service{document: e.Document,
				count: 1, at: e.Position, prefix: "KAFKA_"})
		}
		services[len(services)-1].read(e)
		last = e
	}
	counts := map[int]int64{} // by document
	for _, s := range services {
		if s.isBroker() {
			counts[s.document] += min(s.count, maxInt)
		}
	}
	for _, s := range services {
		if s.isBroker() && counts[s.document] < cmp.Or(smallest.count, maxLong) {
			smallest = brokerCount{counts[s.document], s.at, s.prefix}
		}
	}
	return smallest
}
