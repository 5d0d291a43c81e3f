package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Source: Spring Cloud Stream 4.3.0, KafkaBinderConfigurationProperties and BindingUtils.
var cloudStream = &library{
	id: CloudStream, title: "Spring Cloud Stream", style: byProperties, isJava: true,
	sign:            scan.Pattern(`springframework\.cloud\.stream`),
	uses:            bySide(`StreamBridge|@Output|@SendTo`, `@Input|@StreamListener`),
	defaults:        values{Acks: "1", Linger: "0", CommitInterval: "100"},
	resolveProducer: resolveSpringProducer,
	resolveConsumer: resolveSpringConsumer,
}

// cloudStreamInGroup is for a binding that names its consumer group.
var cloudStreamInGroup = cloudStream.variant(values{Reset: "earliest"})

// Ranks, around those of Spring Boot's own properties.
const (
	binderField = commonProperties - 10

	binderConfiguration = ownProperties + 10*iota
	binderProperties
	bindingDefaults
	bindingConfiguration
	bindingField
)

const streamPrefix = "spring.cloud.stream."

var (
	binderKey = scan.Pattern(
		`^kafka\.binder\.(configuration\.|(producer|consumer)[-.]?[pP]roperties\.)?(.*)`)
	bindingKey = scan.Pattern(
		`^(kafka\.)?(?:default|bindings\.([\w-]+))\.(?:(producer|consumer)\.)?(.*)`)
	bindingNames = bySide(`(?i)-out-\d|out(put)?$`, `(?i)-in-\d|(-in|input)$`)
)

// readCloudStream reads an entry of the Kafka binder, or of a binding.
func (r *reading) readCloudStream(c candidate) bool {
	key, ok := strings.CutPrefix(c.name, streamPrefix)
	if !ok {
		return false
	}
	r.noteConfigured(cloudStream, c.Entry)
	c.rank = r.precedence(c.Entry)
	if match := binderKey().FindStringSubmatch(key); match != nil {
		c.name, c.Side = match[3], scan.Side(match[2])
		r.readBinder(c, match[1] != "")
	} else if match := bindingKey().FindStringSubmatch(key); match != nil {
		c.name, c.Side = match[4], scan.Side(match[3])
		r.readBinding(c, match[2], match[1] != "")
	}
	return true
}

func (r *reading) readBinder(c candidate, isProperty bool) {
	switch {
	case c.Side != "":
		c.rank += binderProperties
	case isProperty:
		c.rank += binderConfiguration
	case squash(c.name) == "requiredacks":
		c.name = Acks
		c.rank += binderField
	case squash(c.name) == "replicationfactor":
		c.name = Replicas
		r.take(r.topic("", c.Entry), c)
		return
	default:
		return
	}
	r.share(cloudStream, c)
}

// readBinding reads an entry of a binding, or of all bindings if the name is "".
func (r *reading) readBinding(c candidate, binding string, isOfKafka bool) {
	var d *draft
	if binding != "" {
		d = r.draft(cloudStream, r.sideOfBinding(c, binding), applicationOf(c.Entry)+" "+binding, c.Entry)
		d.name = binding
		d.prefix = streamPrefix + "kafka.bindings." + binding + "." + string(d.side) + ".configuration."
		if r.hasGroup(binding) || r.hasKey(streamPrefix+"default.group") {
			d.library = cloudStreamInGroup
		}
	}
	property, isProperty := strings.CutPrefix(c.name, "configuration.")
	switch {
	case !isOfKafka:
		return
	case squash(c.name) == "startoffset":
		c.name = Reset
		c.rank += bindingField
	case squash(c.name) == "ackmode":
		c.name = ackMode
		c.rank += bindingField
	case isProperty && d == nil:
		c.name = property
		c.rank += bindingDefaults
	case isProperty:
		c.name = property
		c.rank += bindingConfiguration
	default:
		return
	}
	if d == nil {
		r.share(cloudStream, c)
	} else if r.clientSetting(cloudStream, &c) == d.side {
		r.take(d, c)
	}
}

func (r *reading) hasKey(key string) bool { return r.variables[squash(key)].Key != "" }

func (r *reading) hasGroup(binding string) bool {
	return r.hasKey(streamPrefix + "bindings." + binding + ".group")
}

// sideOfBinding takes one that does not tell for a producer, whose default is the riskier.
func (r *reading) sideOfBinding(c candidate, binding string) scan.Side {
	switch {
	case c.Side != "":
		return c.Side
	case bindingNames[scan.Producer]().MatchString(binding):
	case bindingNames[scan.Consumer]().MatchString(binding), r.hasGroup(binding):
		return scan.Consumer
	}
	return scan.Producer
}

// mergeBootIntoBinder hands spring.kafka.* to the binder, which reads those properties too.
func (r *reading) mergeBootIntoBinder() {
	for _, side := range clientSides {
		if r.hasApplications ||
			!r.hasDraft(side, func(lib *library) bool { return lib.id == CloudStream }) {
			continue
		}
		boot := r.byOwner[draftKey{Spring, side, "application "}]
		if boot == nil {
			continue
		}
		shared := r.sharedDraft(cloudStream, side)
		shared.candidates = append(shared.candidates, boot.candidates...)
		hasOwnUse := slices.ContainsFunc(r.text.Code,
			func(code scan.Fragment) bool { return spring.use(side).MatchString(code.Text) })
		boot.isDropped = !hasOwnUse
	}
}
