package settings

import (
	"strings"

	"kaenlog/engine/internal/audit/scan"
)

// Some bindings of librdkafka have a second object, the topic config, which takes few settings.
//
// Source: librdkafka's CONFIGURATION.md, and Conf::create in node-rdkafka's src/config.cc.

// takesTopicConfig matches the calls of node-rdkafka whose second argument is one.
var takesTopicConfig = scan.Pattern(
	`^new ([\w.]+\.)?(Producer|HighLevelProducer|KafkaConsumer)\($|create(Write|Read)Stream\($`)

// makesTopicConfig matches the calls of C and PHP that set or start one.
var makesTopicConfig = scan.Pattern(`(topic_conf_set|TopicConf)\($`)

func (r codeReader) findTopicConfigs() {
	isOfNode := map[int]bool{}
	for _, code := range r.text.Code {
		isOfNode[code.Document] = strings.Contains(code.Text, "node-rdkafka")
	}
	for id, b := range r.blocks {
		if b.SecondArgument != 0 && isOfNode[b.Document] && takesTopicConfig().MatchString(b.Head) {
			r.isTopicConfig[b.SecondArgument] = true
		} else if makesTopicConfig().MatchString(b.Head) {
			r.isTopicConfig[r.objectOf(id)] = true
		}
	}
}

// isMisplacedInTopicConfig keeps a setting of the whole client from counting in a topic config.
func (r codeReader) isMisplacedInTopicConfig(c candidate) bool {
	isInTopicConfig := r.isTopicConfig[c.Block] || r.isTopicConfig[r.objectOf(c.Block)]
	switch c.name {
	case Acks, RequestTimeout, DeliveryTimeout, Reset:
		return false
	}
	if !isInTopicConfig || !keyOf(c.name).isOfClient() {
		return false
	}
	r.noteRead(c.Entry, c.name)
	r.noteUnread(c.Position, c.name, message{
		"{0} belongs in librdkafka's global config, not in the topic config, so its value is unknown.",
		"ต้องใส่ {0} ใน global config ของ librdkafka ไม่ใช่ใน topic config จึงยังไม่รู้ค่านี้"})
	return true
}
