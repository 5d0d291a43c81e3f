package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Topics that are described by an object, whatever the library or the tool.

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

// isReplicasField is false for min.insync.replicas, and for the replicas of an internal topic.
func isReplicasField(key string) bool {
	return replicasField().MatchString(squash(scan.LastName(key))) &&
		slices.Equal(mentionedSettings(key), []string{Replicas})
}

// findTopicBlocks finds the objects that describe a topic, in code, YAML, JSON or Terraform.
func (r *reading) findTopicBlocks(entries []scan.Entry) {
	names, hasPartitions := map[int]string{}, map[int]bool{}
	var firsts []scan.Entry
	for _, e := range entries {
		e.Block = r.blockOf(e)
		field, b := squash(scan.LastName(e.Key)), r.text.Blocks[e.Block]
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
		case isReplicasField(e.Key):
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
	if d := r.topicBlocks[id]; d != nil && isReplicasField(c.Key) {
		c.name, c.written = Replicas, scan.LastName(c.Key)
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
