package kafkaapi

import (
	"encoding/base64"
	"reflect"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// usesTopicIDs reports whether this is a Produce or Fetch request that has ids in place of names.
func (c call) usesTopicIDs() bool {
	key := kmsg.Key(c.APIKey)
	return (key == kmsg.Produce || key == kmsg.Fetch) && c.APIVersion >= 13
}

// topicKey returns a topic's key in a partitionSet: its name, or its id if the request uses ids.
func (c call) topicKey(name string, id [16]byte) string {
	if c.usesTopicIDs() {
		return string(id[:])
	}
	return name
}

// splitTopicKey is the inverse of topicKey. The result that the version does not use is zero.
func (c call) splitTopicKey(key string) (name string, id [16]byte) {
	if !c.usesTopicIDs() {
		return key, id
	}
	copy(id[:], key)
	return "", id
}

// findTopic returns the topic of a topicKey, or nil and the error to answer.
func (b *Broker) findTopic(c call, key string) (*meta.Topic, error) {
	if name, id := c.splitTopicKey(key); c.usesTopicIDs() {
		if t := b.core.Metadata().TopicByID(id); t != nil {
			return t, nil
		}
		return nil, request.ErrUnknownTopic
	} else if t := b.core.Metadata().Topic(name); t != nil {
		return t, nil
	}
	return nil, request.ErrUnknownPartition
}

// topicLabel returns what a log line calls the topic of a topicKey: its name, or an unknown id.
func (b *Broker) topicLabel(c call, key string) string {
	if !c.usesTopicIDs() {
		return key
	}
	if t, err := b.findTopic(c, key); err == nil {
		return t.Name
	}
	return base64.RawURLEncoding.EncodeToString([]byte(key)) // as Kafka prints an id
}

// errorCode is wireCode, except that a request that uses topic ids learns that an id is unknown.
func (c call) errorCode(err error) int16 {
	if c.usesTopicIDs() && (kerr.CodeOf(err) == kerr.UnknownTopicID || broker.IsDeleted(err)) {
		return int16(kerr.UnknownTopicID)
	}
	return int16(wireCode(err))
}

// topicsOf returns the names of the topics that a request of any API mentions by name, or by an id
// that exists. It relies on kmsg's field names, which are the same in every API.
//
// A Metadata request for all topics mentions every topic that exists. An OffsetFetch or
// DescribeLogDirs request for all topics mentions none.
func (b *Broker) topicsOf(req kmsg.Request) (names []string) {
	if m, ok := req.(*kmsg.MetadataRequest); ok && asksForAllTopics(m) {
		for _, t := range b.core.Metadata().Topics() {
			names = append(names, t.Name)
		}
	}
	var visit func(fieldName string, v reflect.Value)
	visit = func(fieldName string, v reflect.Value) {
		switch v.Kind() {
		case reflect.Pointer:
			visit(fieldName, v.Elem())
		case reflect.Slice:
			for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
				visit(fieldName, v.Index(i))
			}
		case reflect.Struct:
			if kind := v.FieldByName("ResourceType"); kind.IsValid() &&
				kind.Interface() == kmsg.ConfigResourceTypeTopic {
				visit("Topic", v.FieldByName("ResourceName"))
			}
			for i := range v.NumField() {
				visit(v.Type().Field(i).Name, v.Field(i))
			}
		case reflect.String:
			if (fieldName == "Topic" || fieldName == "TopicNames") && v.Len() > 0 {
				names = append(names, v.String())
			}
		case reflect.Array:
			if t := b.core.Metadata().TopicByID(v.Interface().([16]byte)); t != nil {
				names = append(names, t.Name)
			}
		}
	}
	visit("", reflect.ValueOf(req))
	return names
}
