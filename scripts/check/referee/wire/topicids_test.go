package wire

import (
	"bytes"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Topic ids differ between brokers and between runs, so a recording calls them by their topics.

// unknownID is the id of no topic.
var unknownID = [16]byte{15: 99}

// knownID is an id that a script has asked for. A topic that is created again has a new label.
type knownID struct {
	id    [16]byte
	label string
}

// id returns the present id of a topic, or unknownID if there is no such topic. It must be called
// for an id to be named in the recording.
func (c *client) id(topic string) [16]byte {
	req := metadata(12) // all topics, so that none is created
	for _, t := range c.exchange(req).(*kmsg.MetadataResponse).Topics {
		if *t.Topic != topic {
			continue
		}
		if !slices.ContainsFunc(c.ids, func(k knownID) bool { return k.id == t.TopicID }) {
			label := topic
			for slices.ContainsFunc(c.ids, func(k knownID) bool { return k.label == label }) {
				label += "'"
			}
			c.ids = append(c.ids, knownID{t.TopicID, label})
		}
		return t.TopicID
	}
	return unknownID
}

// fillIDs gives the topics of a Produce or Fetch request the ids of their names, where the version
// has ids and the script has set none.
func (c *client) fillIDs(req kmsg.Request) {
	fill := func(id *[16]byte, topic string) {
		if req.GetVersion() >= 13 && *id == ([16]byte{}) && topic != "" {
			*id = c.id(topic)
		}
	}
	switch req := req.(type) {
	case *kmsg.ProduceRequest:
		for i, t := range req.Topics {
			fill(&req.Topics[i].TopicID, t.Topic)
		}
	case *kmsg.FetchRequest:
		for i, t := range req.Topics {
			fill(&req.Topics[i].TopicID, t.Topic)
		}
	}
}

// idText is how a recording shows an id.
func (c *client) idText(id [16]byte) string {
	for _, k := range c.ids {
		if k.id == id {
			return "(id:" + k.label + ")"
		}
	}
	if id == unknownID {
		return "(unknown)"
	}
	return "(id)"
}

// withoutIDs returns a request frame with labels in place of the ids.
func (c *client) withoutIDs(frame []byte) []byte {
	for _, k := range c.ids {
		frame = bytes.ReplaceAll(frame, k.id[:], []byte(k.label))
	}
	return frame
}
