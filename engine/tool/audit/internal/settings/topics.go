package settings

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// maxListed is the most topics or profiles that a message names.
const maxListed = 12

var plainName = scan.Pattern(`^[\w.-]{1,249}$`)

func listed(names []string) string {
	if len(names) > maxListed {
		return strings.Join(names[:maxListed], ", ") + ", …"
	}
	return strings.Join(names, ", ")
}

// isOfCluster reports whether a name is that of a topic's or a broker's setting.
func isOfCluster(name string) bool {
	return slices.Contains(knownNames, name) && sideOf(canonical(name)) == ""
}

// topic returns the draft of a topic. One whose name is not shown is told apart by its place.
func (r *reading) topic(name string, e scan.Entry) *draft {
	if !plainName().MatchString(name) {
		return r.draft(java, scan.Topic, scopeOf(e).String(), e)
	}
	d := r.draft(java, scan.Topic, name, e)
	d.name = name
	return d
}

// takeOfTopic takes a candidate if it is a topic's or a broker's setting.
func (r *reading) takeOfTopic(d *draft, c candidate) {
	switch k, isModelled := findKey(canonical(c.name)); {
	case isOfCluster(c.name):
		c.name = canonical(c.name)
		r.document(c.Document).hasTopic = true
		r.take(d, c)
	case isModelled:
		r.warnOfMisplaced(c, k)
	default:
		r.warnOfTypo(&c)
	}
}

// takeAsDefault takes a setting that names no topic, and so applies to all that lack their own.
func (r *reading) takeAsDefault(c candidate) {
	doc := r.document(c.Document)
	_, hasReplicas := doc.values[Replicas]
	switch {
	case c.Side == scan.Broker, brokerNames[c.name] != "", keyOf(c.name).Side == scan.Broker:
	case c.name == Replicas, hasReplicas && !doc.isOfBroker && c.Form == scan.Property:
		r.takeOfTopic(r.topic("", c.Entry), c) // a list of one topic's settings
		return
	case !doc.isOfBroker:
		c.rank = 1 // probably a topic's, which beats a broker's
	}
	r.takeOfTopic(r.sharedDraft(java, scan.Topic), c)
}

// readStrimzi reads the spec of a Kafka or a KafkaTopic.
func (r *reading) readStrimzi(c candidate) bool {
	doc := r.document(c.Document).values
	if name, ok := strings.CutPrefix(c.name, "spec.kafka.config."); ok && doc["kind"] == "Kafka" {
		c.name, c.written, c.Side = name, name, scan.Broker
		r.takeAsDefault(c)
		return true
	}
	if doc["kind"] != "KafkaTopic" || !strings.HasPrefix(c.name, "spec.") {
		return false
	}
	at := scan.Entry{Position: c.Position, Document: c.Document}
	c.written = strings.TrimPrefix(c.name[len("spec."):], "config.")
	d := r.topic(cmp.Or(doc["spec.topicName"], doc["metadata.name"]), at)
	c.name = strings.TrimPrefix(c.name, "spec.config.")
	if c.name == "spec.replicas" {
		c.name = Replicas
	}
	r.takeOfTopic(d, c)
	return true
}

// buildTopics turns the drafts of topics into parts. Without any, the defaults describe one.
func (r *reading) buildTopics(entries []scan.Entry, chosen string) error {
	topics, err := r.chooseTopics(chosen)
	if err != nil {
		return err
	}
	defaults, brokers := r.sharedDraft(java, scan.Topic), r.countBrokers(entries)
	isAbsent := len(topics)+len(defaults.candidates) == 0 && brokers.count == 0 && !r.hasBroker
	r.Recognised = r.Recognised || !isAbsent
	if len(topics) == 0 {
		d := &draft{library: java, side: scan.Topic, at: brokers.at, prefix: brokers.prefix,
			isInVariables: brokers.prefix != ""}
		if len(defaults.candidates) > 0 {
			d.first = defaults.candidates[0].Entry
			d.at = d.first.Position
		}
		topics = append(topics, d)
	}
	before, inherited := len(r.Parts), r.alternativesOf(defaults)
	for _, d := range topics {
		r.addParts(d, inherited)
	}
	for _, p := range r.Parts[before:] {
		p.brokers, p.IsAbsent = brokers, isAbsent
	}
	return nil
}

// chooseTopics returns the chosen one, or else all but Kafka's own.
func (r *reading) chooseTopics(chosen string) (topics []*draft, _ error) {
	choice := Choice{Name: TopicChoice}
	for _, d := range r.drafts {
		if d.side == scan.Topic && !isInternal(d.name) {
			topics = append(topics, d)
			if d.name != "" {
				choice.Options = append(choice.Options, d.name)
			}
		}
	}
	slices.Sort(choice.Options)
	if d := r.byOwner[draftKey{Java, scan.Topic, chosen}]; d != nil {
		topics, choice.Chosen = []*draft{d}, []string{chosen}
	} else if chosen != "" && !r.dropsStaleChoices {
		return nil, r.notAmong(choice)
	}
	if len(choice.Options) > 1 {
		r.Choices = append(r.Choices, choice)
	}
	return topics, nil
}

func isInternal(topic string) bool { return strings.HasPrefix(topic, "__") }

func (r *reading) notAmong(c Choice) error {
	if len(c.Options) == 0 {
		return UsageError(r.Language.Say("the text has no {0}", "ในข้อความไม่มี {0}", c.Name))
	}
	return UsageError(r.Language.Say("{0} must be one of: {1}", "{0} ต้องเป็นหนึ่งใน {1}",
		c.Name, listed(c.Options)))
}
