package settings

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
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
	d := r.topic(cmp.Or(doc["spec.topicName"], doc["metadata.name"]), at)
	c.name = strings.TrimPrefix(c.name, "spec.config.")
	if c.name == "spec.replicas" {
		c.name = Replicas
	}
	r.takeOfTopic(d, c)
	return true
}

// blockOf returns an entry's block, or the first in its chain of calls.
func (r *reading) blockOf(e scan.Entry) int {
	id := e.Block
	for range scan.MaxDepth {
		if !strings.HasPrefix(r.text.Blocks[id].Head, ".") {
			break
		}
		id = r.text.Blocks[id].Owner
	}
	return id
}

var (
	replicasField = scan.Pattern(`^(replicationfactor|replicas|replication)$`)
	nameField     = scan.Pattern(`^(name|topic|topicname)$`)
	aboutTopics   = scan.Pattern(`(?i)topic`)
	topicBuilder  = scan.Pattern(`(NewTopic|TopicBuilder\.name)\($`)
)

// findTopicBlocks finds the objects that describe a topic, in code, YAML, JSON or Terraform.
func (r *reading) findTopicBlocks(entries []scan.Entry) {
	names, hasPartitions := map[int]string{}, map[int]bool{}
	var firsts []scan.Entry
	for _, e := range entries {
		e.Block = r.blockOf(e)
		field, b := squash(lastName(e.Key)), r.text.Blocks[e.Block]
		switch {
		case b.Line == 0, e.Form == scan.Variable, r.document(e.Document).values["kind"] == "KafkaTopic":
		case nameField().MatchString(field):
			if !e.IsComputed {
				names[e.Block] = e.Value
			}
			if topicBuilder().MatchString(b.Head) {
				firsts = append(firsts, e)
			}
		case strings.Contains(field, "partition"):
			hasPartitions[e.Block] = true
		case replicasField().MatchString(field) && (field == "replication" || mentionedSettings(e.Key) != nil):
			firsts = append(firsts, e)
		}
	}
	for _, e := range firsts {
		isNamedFactor := names[e.Block] != "" && strings.HasSuffix(squash(e.Key), "factor")
		isTopic := hasPartitions[e.Block] || isNamedFactor ||
			aboutTopics().MatchString(r.text.Blocks[e.Block].Head+e.Key)
		if isTopic && r.topicBlocks[e.Block] == nil && e.Service == "" {
			doc := r.document(e.Document)
			r.topicBlocks[e.Block] = r.topic(names[e.Block], e)
			doc.topics = append(doc.topics, r.topicBlocks[e.Block])
		}
	}
}

// maxTopicDepth is how deep in a topic's block its settings may be.
const maxTopicDepth = 3

// readTopicBlock reads a topic's setting within the object that describes the topic.
func (r *reading) readTopicBlock(c candidate) bool {
	id := r.blockOf(c.Entry)
	if d := r.topicBlocks[id]; d != nil && replicasField().MatchString(squash(lastName(c.Key))) {
		c.name, c.written = Replicas, lastName(c.Key)
		r.take(d, c)
		return true
	}
	for range maxTopicDepth {
		if r.topicBlocks[id] == nil {
			id = r.blockOf(scan.Entry{Block: r.text.Blocks[id].Outer})
		}
	}
	if r.topicBlocks[id] == nil || sidePrefixWithin().MatchString(c.Key) {
		return false
	}
	for tail, more := c.name, true; more; _, tail, more = strings.Cut(tail, ".") {
		if name := bySquashed[squash(tail)]; isOfCluster(name) {
			c.name, c.written = name, tail
			r.takeOfTopic(r.topicBlocks[id], c)
			return true
		}
	}
	return false
}

var sidePrefixWithin = scan.Pattern(`(?i)(producer|consumer)[-.]?(properties|config|min)`)

// buildTopics turns the drafts of topics into parts. Without any, the defaults describe one.
func (r *reading) buildTopics(entries []scan.Entry, chosen string) error {
	topics, err := r.chooseTopics(chosen)
	if err != nil {
		return err
	}
	defaults, brokers := r.sharedDraft(java, scan.Topic), r.countBrokers(entries)
	isAbsent := len(topics)+len(defaults.candidates) == 0 && brokers.count == 0
	r.Recognised = r.Recognised || !isAbsent
	if len(topics) == 0 {
		d := &draft{library: java, side: scan.Topic, at: brokers.at, prefix: brokers.prefix}
		if len(defaults.candidates) > 0 {
			d.at = defaults.candidates[0].Position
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
