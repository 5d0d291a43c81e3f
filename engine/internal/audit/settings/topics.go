package settings

import (
	"maps"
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

func (r *reading) noteTopic(c *candidate) {
	if !plainName().MatchString(c.Topic) {
		c.Topic = ""
	} else {
		r.topics = append(r.topics, c.Topic)
	}
}

// chooseTopic settles the given values. Until a topic is chosen, a setting in which they differ is
// unknown.
func (r *reading) chooseTopic(chosen string) error {
	all := slices.Compact(slices.Sorted(slices.Values(r.topics)))
	topics := slices.DeleteFunc(slices.Clone(all), isInternal)
	choice := Choice{Name: TopicChoice, Options: topics}
	if slices.Contains(all, chosen) {
		topics, choice.Chosen = []string{chosen}, []string{chosen}
	} else if chosen != "" && !r.dropsStaleChoices {
		return r.notAmong(choice)
	}
	if len(choice.Options) > 1 {
		r.Choices = append(r.Choices, choice)
	}
	byTopic := map[string][]candidate{}
	for _, c := range r.candidates {
		byTopic[c.Topic] = append(byTopic[c.Topic], c)
	}
	shared, applying := r.winners(byTopic[""]), byTopic[""]
	r.given = shared
	for i, topic := range topics {
		own := maps.Clone(shared)
		maps.Copy(own, r.winners(byTopic[topic]))
		if applying = append(applying, byTopic[topic]...); i == 0 {
			r.given = own
		} else if r.forgetDifferences(own) {
			r.warn(candidate{name: TopicChoice}, "The topics differ. Set topic to one of: {0}.",
				"แต่ละ topic ตั้งค่าไม่เหมือนกัน ให้กำหนด topic เป็นหนึ่งใน {0}", listed(topics))
		}
	}
	r.Recognised = len(r.given) > 0
	r.warnOfUnmodelled(applying)
	return nil
}

func isInternal(topic string) bool { return strings.HasPrefix(topic, "__") }

func (r *reading) forgetDifferences(other map[string]Value) (differs bool) {
	for _, k := range Keys {
		if r.given[k.Name].Text != other[k.Name].Text {
			r.given[k.Name], differs = Value{Source: Unknown}, true
		}
	}
	return differs
}

func (r *reading) notAmong(c Choice) error {
	if len(c.Options) == 0 {
		return UsageError(r.Language.Say("the text has no {0}", "ในข้อความไม่มี {0}", c.Name))
	}
	return UsageError(r.Language.Say("{0} must be one of: {1}", "{0} ต้องเป็นหนึ่งใน {1}",
		c.Name, listed(c.Options)))
}
