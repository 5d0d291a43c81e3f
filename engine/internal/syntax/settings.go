package syntax

import (
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/option"
)

// settings are the names that config takes, and topicSettings those that a topic takes.
var settings, topicSettings = settingParams()

var errNotOfTopic = message{": it applies to all topics, so set it with config",
	" setting นี้ใช้กับทุก topic ให้ตั้งด้วย config"}

func settingParams() (all, ofTopic []param) {
	for _, k := range meta.Keys(meta.KafkaScenario) {
		all = append(all, settingParam(k))
		if k.Topic || k.Setting == "partitions" {
			ofTopic = append(ofTopic, settingParam(k))
		}
	}
	return all, ofTopic
}

// settingParam has the setting's own name, whichever name k was found by.
func settingParam(k meta.Key) param {
	p := param{name: k.Setting, kind: kindSetting, setting: &k}
	switch inStepMode, ok := meta.Find(meta.Scenario, k.Name); {
	case k.Setting == "mode":
		k.Default = "step"
	case !ok:
		p.mode = kafkaMode
	case strings.HasPrefix(k.Setting, "transaction."):
		p.mode = stepMode
	default:
		k.Default = inStepMode.Default
	}
	return p
}

// takesSettings reports whether the command's NAME=VALUE arguments come from the settings table.
func (s *spec) takesSettings() bool { return s.name == "config" || s.name == "topic" }

// findName returns the parameter that the NAME of NAME=VALUE stands for, or nil.
func (s *spec) findName(typed string) *param {
	if s.name == "expect" {
		return findExpectation(option.Fold(typed))
	} else if !s.takesSettings() {
		return findParam(s.settings, option.Fold(typed))
	}
	k, ok := meta.Find(meta.KafkaScenario, typed)
	if !ok || findParam(s.settings, k.Setting) == nil {
		return nil
	}
	p := settingParam(k)
	return &p
}

// label returns the name that the echo and messages show: for a setting, the one that was typed,
// since a Kafka name has a unit and a precedence of its own.
func (p *param) label() string {
	if p.kind == kindSetting {
		return p.setting.Name
	}
	return p.name
}

// settingHint returns what follows "unknown name" for a name that findName refused, or "".
func (l language) settingHint(typed string) string {
	if _, ok := meta.Find(meta.KafkaScenario, typed); ok {
		return l.say(errNotOfTopic)
	}
	if why := meta.WhyNot(meta.KafkaScenario, typed, l.words); why != "" {
		return l.words.Say(": ", " ") + why
	}
	if near := meta.Near(meta.KafkaScenario, typed); near != nil {
		return l.say(didYouMean, l.or(strings.Join(near, "|")))
	}
	return ""
}

// AddSettings adds the settings that the command gives to g.
func (c *Command) AddSettings(g meta.Given) {
	for _, v := range c.Values {
		if v.kind == kindSetting && c.takesSettings() {
			value, _ := v.setting.Read(v.Text) // the canonical spelling reads as the same value
			g.Set(*v.setting, value)
		}
	}
}
