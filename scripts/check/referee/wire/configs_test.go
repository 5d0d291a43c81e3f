package wire

import (
	"cmp"
	"fmt"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type (
	configQuery   = kmsg.DescribeConfigsRequestResource
	configChanges = kmsg.IncrementalAlterConfigsRequestResource
)

const (
	topicResource  = kmsg.ConfigResourceTypeTopic
	brokerResource = kmsg.ConfigResourceTypeBroker
)

func configsOf(kind kmsg.ConfigResourceType, name string, keys ...string) configQuery {
	return configQuery{ResourceType: kind, ResourceName: name, ConfigNames: keys}
}

func describeConfigs(version int16, resources ...configQuery) *kmsg.DescribeConfigsRequest {
	return &kmsg.DescribeConfigsRequest{Version: version, Resources: resources}
}

// changesTo takes changes such as "set a=1", "append a=x" and "delete a". "set a" sends null.
func changesTo(kind kmsg.ConfigResourceType, name string, changes ...string) configChanges {
	r := configChanges{ResourceType: kind, ResourceName: name}
	for _, change := range changes {
		op, setting, _ := strings.Cut(change, " ")
		key, value, ok := strings.Cut(setting, "=")
		config := kmsg.IncrementalAlterConfigsRequestResourceConfig{Name: key,
			Op: kmsg.IncrementalAlterConfigOp(
				slices.Index([]string{"set", "delete", "append", "subtract"}, op))}
		if ok {
			config.Value = &value
		}
		r.Configs = append(r.Configs, config)
	}
	return r
}

func alterConfigs(version int16, resources ...configChanges) *kmsg.IncrementalAlterConfigsRequest {
	return &kmsg.IncrementalAlterConfigsRequest{Version: version, Resources: resources}
}

// askConfigs is ask with a line for each setting, keyed by its name: Kafka's order is a hash map's.
func (c *client) askConfigs(label string, req *kmsg.DescribeConfigsRequest) {
	if kafka, ok := c.broker.(kafkaBroker); ok {
		if err := kafka.Settle(); err != nil {
			c.t.Fatal(err)
		}
	}
	c.noteInput(label, encode(req, requestID))
	text := func(name string, v any) string { return c.text(name, reflect.ValueOf(v)) }
	for i, r := range c.exchange(req).(*kmsg.DescribeConfigsResponse).Resources {
		key := fmt.Sprintf("%s: Resources[%d]", label, i)
		c.facts.Add(key, fmt.Sprintf("ErrorCode=%d ErrorMessage=%s SameResource=%t Configs=%d",
			r.ErrorCode, text("ErrorMessage", r.ErrorMessage),
			r.ResourceType == req.Resources[i].ResourceType &&
				r.ResourceName == req.Resources[i].ResourceName, len(r.Configs)))
		slices.SortFunc(r.Configs, func(a, b kmsg.DescribeConfigsResponseResourceConfig) int {
			return cmp.Compare(a.Name, b.Name)
		})
		for _, config := range r.Configs {
			var synonyms []string
			for _, s := range config.ConfigSynonyms {
				synonyms = append(synonyms, fmt.Sprintf("%d:%s:%s", s.Source, s.Name, text("", s.Value)))
			}
			c.facts.Add(key+"."+config.Name, fmt.Sprintf(
				"Value=%s Source=%d Type=%d ReadOnly=%t Sensitive=%t Documented=%t Synonyms=[%s]",
				text("", config.Value), config.Source, config.ConfigType, config.ReadOnly,
				config.IsSensitive, config.Documentation != nil, strings.Join(synonyms, ",")))
		}
	}
}

// alter changes the case's topic, and then describes the settings that the changes name.
func (c *client) alter(label string, changes ...string) {
	r := changesTo(topicResource, c.topic, changes...)
	c.ask(label, alterConfigs(1, r))
	query := configsOf(topicResource, c.topic)
	for _, config := range r.Configs {
		query.ConfigNames = append(query.ConfigNames, config.Name)
	}
	c.askConfigs(label+", described", describeConfigs(4, query))
}

func describeConfigsRequests(c *client) {
	c.alter("overrides", "set retention.bytes=1000000", "set unclean.leader.election.enable=true",
		"set remote.log.copy.disable=true")
	all := describeConfigs(4, configsOf(topicResource, c.topic))
	all.IncludeSynonyms, all.IncludeDocumentation = true, true
	c.askConfigs("a topic", all)
	for version := range int16(4) {
		req := describeConfigs(version+1,
			configsOf(topicResource, c.topic, "retention.bytes", "cleanup.policy", "no.such"))
		req.IncludeSynonyms = version%2 == 0
		c.askConfigs(fmt.Sprint("version ", version+1), req)
	}
	self := fmt.Sprint(nodeID)
	broker := describeConfigs(4, configsOf(brokerResource, self, "auto.create.topics.enable",
		"compression.type", "connections.max.idle.ms", "default.replication.factor",
		"delete.topic.enable", "fetch.max.bytes", "log.cleaner.min.cleanable.ratio",
		"log.cleanup.policy", "log.message.timestamp.type", "log.preallocate", "log.retention.ms",
		"log.segment.bytes", "message.max.bytes", "num.partitions", "producer.id.expiration.ms",
		"socket.request.max.bytes"))
	broker.IncludeSynonyms = true
	c.askConfigs("the broker", broker)
	c.askConfigs("the node id", describeConfigs(4,
		configsOf(brokerResource, self, "node.id", "broker.id", "log.cleaner.enable")))
	c.askConfigs("the default broker", describeConfigs(4, configsOf(brokerResource, "")))

	known := configsOf(topicResource, c.topic, "cleanup.policy")
	c.ask("no resource", describeConfigs(1))
	c.ask("no such key", describeConfigs(4, configsOf(topicResource, c.topic, "no.such")))
	c.askConfigs("a topic twice", describeConfigs(4, known, known))
	c.askConfigs("an unknown topic", describeConfigs(4, configsOf(topicResource, "no-such"), known))
	c.askConfigs("bad names", describeConfigs(1, configsOf(topicResource, "a b"),
		configsOf(topicResource, ""), configsOf(brokerResource, "7"), configsOf(brokerResource, "x"),
		configsOf(kmsg.ConfigResourceTypeBrokerLogger, ""),
		configsOf(kmsg.ConfigResourceTypeGroupConfig, ""),
		configsOf(kmsg.ConfigResourceTypeClientMetrics, "")))
	c.askConfigs("an unknown type", describeConfigs(4, known, configsOf(3, "x")))
	c.askConfigs("other resources", describeConfigs(4,
		configsOf(kmsg.ConfigResourceTypeBrokerLogger, self, "no.such"),
		configsOf(kmsg.ConfigResourceTypeGroupConfig, "g", "no.such"),
		configsOf(kmsg.ConfigResourceTypeClientMetrics, "m", "no.such")))
}

func alterConfigsRequests(c *client) {
	topic := func(changes ...string) configChanges {
		return changesTo(topicResource, c.topic, changes...)
	}
	c.ask("version 0", alterConfigs(0, topic("set retention.bytes=5000")))
	c.ask("no resource", alterConfigs(0))
	c.ask("no change", alterConfigs(1, topic()))
	validate := alterConfigs(1, topic("set retention.bytes=6000"))
	validate.ValidateOnly = true
	c.ask("validate only", validate)
	c.alter("one bad value", "set retention.bytes=7000", "set max.message.bytes=x")
	c.alter("a key twice", "set retention.bytes=1", "delete retention.bytes")
	c.alter("null", "set retention.bytes")
	c.alter("append to a number", "append retention.bytes=1")
	c.alter("delete", "delete retention.bytes=9", "delete max.message.bytes", "delete no.such")

	c.alter("append to the default", "append cleanup.policy=compact")
	c.alter("append again", "append cleanup.policy=compact,delete")
	c.alter("append a bad item", "append cleanup.policy=shred")
	c.alter("append nothing", "append cleanup.policy=")
	c.alter("subtract", "subtract cleanup.policy=delete,shred")
	c.alter("subtract the last", "subtract cleanup.policy=compact")
	c.alter("append to an empty list", "append cleanup.policy=delete",
		"append leader.replication.throttled.replicas=0:1,1:1")
	c.alter("append to an unknown key", "append no.such=1")

	c.ask("a resource twice", alterConfigs(1, topic("set segment.ms=5"), topic()))
	c.ask("bad topics", alterConfigs(1,
		changesTo(topicResource, "no-such", "set segment.ms=5"),
		changesTo(topicResource, "no-such-2", "set segment.ms=x"),
		changesTo(topicResource, "a b", "set segment.ms=x"),
		changesTo(topicResource, "a c", "set segment.ms"),
		changesTo(topicResource, "", "set segment.ms=5"),
		topic("set segment.ms=5000")))
	c.ask("bad resources", alterConfigs(1, changesTo(3, "x", "set a=1"),
		changesTo(brokerResource, "7", "set log.retention.ms=5")))
	validate = alterConfigs(1, changesTo(brokerResource, "", "set log.retention.ms=5"))
	validate.ValidateOnly = true
	c.ask("the default broker", validate)
}

// replaceConfigsRequests covers the older AlterConfigs.
func replaceConfigsRequests(c *client) {
	replace := func(version int16, resources ...configChanges) *kmsg.AlterConfigsRequest {
		req := &kmsg.AlterConfigsRequest{Version: version}
		for _, r := range resources {
			resource := kmsg.AlterConfigsRequestResource{ResourceType: r.ResourceType,
				ResourceName: r.ResourceName}
			for _, config := range r.Configs {
				resource.Configs = append(resource.Configs,
					kmsg.AlterConfigsRequestResourceConfig{Name: config.Name, Value: config.Value})
			}
			req.Resources = append(req.Resources, resource)
		}
		return req
	}
	topic := func(changes ...string) configChanges {
		return changesTo(topicResource, c.topic, changes...)
	}
	try := func(label string, req *kmsg.AlterConfigsRequest) {
		c.ask(label, req)
		c.askConfigs(label+", described", describeConfigs(4,
			configsOf(topicResource, c.topic, "retention.bytes", "cleanup.policy")))
	}
	try("version 0", replace(0, topic("set retention.bytes=5000", "set cleanup.policy=compact")))
	try("one is left out", replace(1, topic("set retention.bytes=6000")))
	try("validate only", with(replace(2, topic("set cleanup.policy=compact")),
		func(r *kmsg.AlterConfigsRequest) { r.ValidateOnly = true }))
	try("one bad value", replace(2, topic("set cleanup.policy=compact", "set segment.ms=x")))
	try("an unknown key", replace(2, topic("set no.such=1")))
	try("a key twice", replace(2, topic("set retention.bytes=1", "set retention.bytes=2")))
	try("null", replace(2, topic("set retention.bytes")))
	try("no setting", replace(2, topic()))
	c.ask("no resource", replace(2))
	try("bad topics", replace(2,
		changesTo(topicResource, "no-such", "set segment.ms=5"),
		changesTo(topicResource, "no-such-2", "set segment.ms=x"),
		changesTo(topicResource, "a b", "set segment.ms=x"),
		changesTo(topicResource, "", "set segment.ms=5"),
		topic("set retention.bytes=7000")))
	c.ask("bad resources", replace(2, changesTo(3, "x", "set a=1"),
		changesTo(brokerResource, "7", "set log.retention.ms=5"),
		changesTo(kmsg.ConfigResourceTypeBrokerLogger, "1", "set a=1")))
}

// configValues tries the edges of each setting's syntax and range.
func configValues(c *client) {
	validate := func(prefix string, settings ...string) {
		for _, setting := range settings {
			req := alterConfigs(1, changesTo(topicResource, c.topic, "set "+setting))
			req.ValidateOnly = true
			label := prefix + strings.Replace(url.QueryEscape(setting), "%3D", " ", 1)
			c.noteInput(label, encode(req, requestID))
			r := c.exchange(req).(*kmsg.IncrementalAlterConfigsResponse).Resources[0]
			c.facts.Add(label, fmt.Sprint("ErrorCode=", r.ErrorCode))
		}
	}
	validate("", "no.such=1", "log.retention.ms=1", "Retention.ms=1", "num.partitions=1",
		"message.format.version=3.0", "retention.ms=7d", "retention.ms=", "retention.ms=1.0",
		"retention.ms=1_000", "retention.ms=0x10", "retention.ms=9223372036854775808",
		"cleanup.policy=Compact", "cleanup.policy=compact,", "compression.type=none",
		"compression.type=GZIP", "message.timestamp.type=createtime", "preallocate=0",
		"min.cleanable.dirty.ratio=1.01", "min.cleanable.dirty.ratio=-0.1",
		"leader.replication.throttled.replicas=1", "leader.replication.throttled.replicas=*,0:1",
		"remote.storage.enable=true", "compression.gzip.level=0", "compression.lz4.level=18",
		"compression.zstd.level=23")
	for _, edge := range []struct {
		name  string
		least int64
	}{{"delete.retention.ms", 0}, {"file.delete.delay.ms", 0}, {"flush.messages", 1}, {"flush.ms", 0},
		{"index.interval.bytes", 0}, {"local.retention.bytes", -2}, {"local.retention.ms", -2},
		{"max.message.bytes", 0}, {"min.compaction.lag.ms", 0}, {"min.insync.replicas", 1},
		{"retention.ms", -1}, {"segment.bytes", 1 << 20}, {"segment.ms", 1}} {
		for _, n := range []int64{edge.least - 1, edge.least, 1<<31 - 1, 1 << 31} {
			validate("", fmt.Sprint(edge.name, "=", n))
		}
	}
	validate("", "segment.index.bytes=3", "segment.index.bytes=24", "segment.jitter.ms=-1",
		"max.compaction.lag.ms=0", "message.timestamp.after.max.ms=-1",
		"message.timestamp.before.max.ms=-1")
	validate("unsupported ", "preallocate=true", "segment.jitter.ms=1", "max.compaction.lag.ms=1",
		"compression.gzip.level=1", "compression.lz4.level=1", "compression.zstd.level=1",
		"segment.index.bytes=23", "message.timestamp.after.max.ms=0",
		"message.timestamp.before.max.ms=0", "internal.segment.bytes=1000")

	c.alter("spellings", "set retention.ms= +007 ", "set retention.bytes=-5",
		"set cleanup.policy= compact , delete", "set unclean.leader.election.enable=TRUE",
		"set min.cleanable.dirty.ratio=1", "set compression.type= lz4",
		"set follower.replication.throttled.replicas=0:1,1:1",
		"set leader.replication.throttled.replicas=*")
	c.alter("more spellings", "set cleanup.policy=delete,delete",
		"set min.cleanable.dirty.ratio=.00001")
	c.alter("a lag that the policy ignores", "set max.compaction.lag.ms=5")
	c.alter("lags that conflict", "set min.compaction.lag.ms=6")
	c.alter("Kafka's defaults", "set max.compaction.lag.ms=9223372036854775807",
		"set segment.jitter.ms=0", "set preallocate=false", "set file.delete.delay.ms=60000",
		"set compression.gzip.level=-1", "set compression.lz4.level=9", "set compression.zstd.level=3",
		"set remote.storage.enable=false", "set flush.messages=9223372036854775807",
		"set flush.ms=9223372036854775807")
}

// configEffects shows that a changed setting applies to the next batch.
func configEffects(c *client) {
	keyless := plain(1).edited(func(d *draft) { d.records[0].Key = nil })
	c.alter("two replicas needed", "set min.insync.replicas=2")
	c.send("with one replica", plain(1).bytes())
	c.read("what was committed", 0)
	c.alter("no batch fits", "set max.message.bytes=0")
	c.send("too large", plain(1).bytes())
	c.alter("compacted", "delete max.message.bytes", "set cleanup.policy=compact")
	c.send("without a key", keyless)
	c.alter("no policy", "set cleanup.policy=", "set index.interval.bytes=0")
	c.send("without a key again", keyless)
}
