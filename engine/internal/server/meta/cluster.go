package meta

import (
	"fmt"
	"slices"
	"strconv"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// The errors of creating a topic or adding partitions.
var (
	ErrTopicName  = kerr.New(kerr.InvalidTopicException, "invalid topic name")
	ErrExists     = kerr.New(kerr.InvalidRequest, "the topic exists")
	ErrPartitions = kerr.New(kerr.InvalidRequest, "the number of partitions can only grow")
	ErrLimit      = kerr.New(kerr.PolicyViolation, "a limit of the broker is reached")
)

var internalTopics = []string{"__cluster_metadata", "__consumer_offsets", "__transaction_state"}

// Topic is a topic. Only Cluster.AddPartitions changes one that has been added.
type Topic struct {
	Name       string
	ID         [16]byte
	Overrides  []Override
	Settings   Settings // the cluster's, with Overrides applied
	Partitions []*Partition
}

// Has reports whether there is a partition with this index. t may be nil.
func (t *Topic) Has(index int32) bool {
	return t != nil && index >= 0 && int(index) < len(t.Partitions)
}

// PartitionName returns the name of a partition's directory, such as orders-0.
func PartitionName(topic string, index int32) string {
	return topic + "-" + strconv.Itoa(int(index))
}

// Cluster is the metadata that all brokers of a cluster share. Every broker has a replica of every
// partition.
//
// Concurrency: one goroutine at a time may create a topic, beside any number of readers.
// AddPartitions and elections need the only access.
type Cluster struct {
	Settings    Settings
	ProducerIDs ProducerIDs

	mu         sync.RWMutex
	byName     map[string]*Topic
	topics     []*Topic
	partitions []*Partition
}

// NewCluster returns a cluster without topics.
func NewCluster(s Settings) *Cluster {
	s.Replicas, s.Partitions = max(s.Replicas, 1), max(s.Partitions, 1)
	return &Cluster{Settings: s, byName: map[string]*Topic{}}
}

// Topic returns the topic of this name, or nil.
func (c *Cluster) Topic(name string) *Topic {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.byName[name]
}

// Topics returns the topics in the order in which they were added.
func (c *Cluster) Topics() []*Topic {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return slices.Clip(c.topics)
}

// Partitions returns the partitions of all topics, by topic and index.
func (c *Cluster) Partitions() []*Partition {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return slices.Clip(c.partitions)
}

// CheckName returns why a client may not create a topic of this name, or nil.
func CheckName(name string) error {
	if !kafkafmt.IsTopicName(name) {
		return ErrTopicName.WithMsg(fmt.Sprintf("invalid topic name %.60q: "+
			"use up to 249 ASCII letters, digits, dots, underscores and hyphens", name))
	}
	if slices.Contains(internalTopics, name) {
		return ErrTopicName.WithMsg("the topic name " + name + " is reserved for Kafka")
	}
	return nil
}

// NewTopic returns a topic that Add can add. Its id depends only on its name and on createdMs,
// which is 0 for a topic that was found without a stored id.
//
// Errors: ErrExists, ErrPartitions, ErrLimit; those of Settings.With.
func (c *Cluster) NewTopic(name string, partitions int64, overrides []Override,
	createdMs int64) (*Topic, error) {
	if c.Topic(name) != nil {
		return nil, ErrExists
	}
	settings, err := c.Settings.With(overrides)
	if err != nil {
		return nil, err
	}
	t := &Topic{Name: name, ID: topicID(name, createdMs), Overrides: overrides, Settings: settings}
	return t, c.grow(t, partitions)
}

// Add makes a new topic visible.
func (c *Cluster) Add(t *Topic) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.byName[t.Name], c.topics = t, append(c.topics, t)
	c.partitions = append(c.partitions, t.Partitions...)
}

// AddPartitions raises the number of a topic's partitions to total, and returns the new ones.
//
// Errors: ErrPartitions, ErrLimit; nothing has changed then.
func (c *Cluster) AddPartitions(t *Topic, total int64) ([]*Partition, error) {
	before := len(t.Partitions)
	if err := c.grow(t, total); err != nil {
		return nil, err
	}
	c.partitions = nil
	for _, t := range c.topics {
		c.partitions = append(c.partitions, t.Partitions...)
	}
	return t.Partitions[before:], nil
}

// grow gives partition P to broker P modulo the number of brokers, with all replicas in sync.
func (c *Cluster) grow(t *Topic, total int64) error {
	added, most := total-int64(len(t.Partitions)), c.Settings.MaxPartitions
	switch {
	case added <= 0:
		return ErrPartitions
	case most > 0 && int64(len(c.Partitions()))+added > most:
		return ErrLimit.WithMsg(fmt.Sprintf("the topics need more than %d partitions in all; "+
			"raise max.partitions", most))
	}
	for i := total - added; i < total; i++ {
		t.Partitions = append(t.Partitions, &Partition{Topic: t, Index: int32(i),
			Leader: replica.ID(i % c.Settings.Replicas), ISR: 1<<c.Settings.Replicas - 1})
	}
	return nil
}
