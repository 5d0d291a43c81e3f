package settings

import (
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Source: Kafka Connect 4.1.0, Worker.baseProducerConfigs and Worker.baseConsumerConfigs.
var connect = &library{
	id: Connect, title: "Kafka Connect", style: byProperties, isJava: true,
	defaults: values{Idempotence: "false", InFlight: "1", DeliveryTimeout: noLimit,
		AutoCommit: "false", Reset: "earliest"},
	resolveProducer: resolveJavaProducer,
	resolveConsumer: resolveJavaConsumer,
}

var (
	connectorClass = scan.Pattern(`(^|\.)connector\.class$`)
	workerKey      = scan.Pattern(
		`^(connect\.|spec\.config\.)?offset\.storage\.(topic|file\.filename)$`)
	overrideKey   = scan.Pattern(`(?:^|config\.)((producer|consumer)\.override\.(.*))`)
	workersClient = scan.Pattern(`^(?:connect\.|spec\.config\.)?(producer|consumer)\.(.*)`)
	createdTopic  = scan.Pattern(`topic\.creation\.[\w-]+\.(.*)`)
)

// scope is a document, or a block in one.
type scope struct{ document, block int }

func scopeOf(e scan.Entry) scope { return scope{e.Document, e.Block} }

func (s scope) String() string { return itoa(int64(s.document)) + "/" + itoa(int64(s.block)) }

// findConnectors notes where a connector or a worker is configured. A worker has no draft.
func (r *reading) findConnectors(entries []scan.Entry) {
	for _, e := range entries {
		key, where := dotted(e), scopeOf(e)
		isOfStrimzi := key == "spec.class" && r.document(e.Document).values["kind"] == "KafkaConnector"
		switch {
		case connectorClass().MatchString(key), isOfStrimzi:
			side := scan.Producer
			if strings.Contains(e.Value, "Sink") {
				side = scan.Consumer
			}
			d := r.draft(connect, side, where.String(), e)
			d.prefix = string(side) + ".override."
			r.connectors[where] = d
		case workerKey().MatchString(key) && r.connectors[where] == nil:
			r.connectors[where] = nil
			if e.Service == "" { // in a Compose file, a worker without connectors is rarely the subject
				r.noteConfigured(connect, e)
			}
		}
	}
}

// readConnect reads an entry of a connector or a worker. Only those with a prefix reach a client:
// Debezium's heartbeat.interval.ms, for example, is its own.
func (r *reading) readConnect(c candidate) bool {
	d, ok := r.connectors[scopeOf(c.Entry)]
	if !ok && c.Form == scan.YAML && strings.HasPrefix(c.name, "spec.config.") {
		d, ok = r.connectors[scope{c.Document, r.text.Blocks[c.Block].Outer}]
	}
	if !ok {
		return false
	}
	if match := createdTopic().FindStringSubmatch(c.name); match != nil {
		c.name, c.written = match[1], "topic.creation.default."+match[1]
		r.takeOfTopic(r.topic("", c.Entry), c)
	} else if match := overrideKey().FindStringSubmatch(c.name); match != nil && d != nil {
		c.written, c.Side, c.name, c.rank = match[1], scan.Side(match[2]), match[3], ownProperties
		if r.clientSetting(connect, &c) == d.side {
			r.take(d, c)
		}
	} else if match := workersClient().FindStringSubmatch(c.name); match != nil && d == nil {
		c.Side, c.name = scan.Side(match[1]), match[2]
		r.share(connect, c)
	} else if r.document(c.Document).isOfBroker && keyOf(canonical(c.name)).part() == scan.Topic {
		return false // a broker's file was pasted after it
	}
	return true
}
