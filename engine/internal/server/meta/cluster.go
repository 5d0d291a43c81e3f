package meta

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

// The errors of creating a topic or adding partitions.
var (
	ErrTopicName  = kerr.New(kerr.InvalidTopicException, "invalid topic name")
	ErrExists     = kerr.New(kerr.TopicAlreadyExists, "the topic already exists")
	ErrPartitions = kerr.New(kerr.InvalidPartitions, "invalid number of partitions")
	ErrLimit      = kerr.New(kerr.PolicyViolation, "a limit of the broker is reached")
)

// The topics of the two coordinators.
const (
	OffsetsTopic      = group.OffsetsTopic
	TransactionsTopic = "__transaction_state"
)

var internalTopics = []string{"__cluster_metadata", OffsetsTopic, TransactionsTopic}

// IsInternal reports whether a topic is a coordinator's.
func IsInternal(name string) bool { return name == OffsetsTopic || name == TransactionsTopic }

// PartitionName returns the name of a partition's directory, such as orders-0.
func PartitionName(topic string, index int32) string {
	return topic + "-" + strconv.Itoa(int(index))
}

// Cluster is the metadata that all brokers of a cluster share. Every broker has a replica of every
// partition, but see Partition.ReplicationFactor.
//
// Concurrency: one goroutine at a time may add, change or remove topics, beside any number of
// readers. An election needs the only access.
type Cluster struct {
	Settings    Settings
	ProducerIDs ProducerIDs

	mu         sync.RWMutex
	byName     map[string]*Topic
	byID       map[[16]byte]*Topic
	topics     []*Topic
	partitions []*Partition
}

// NewCluster returns a cluster without topics.
func NewCluster(s Settings) *Cluster {
	s.Replicas, s.Partitions = max(s.Replicas, 1), max(s.Partitions, 1)
	return &Cluster{Settings: s, byName: map[string]*Topic{}, byID: map[[16]byte]*Topic{}}
}

// Topic returns the topic of this name, or nil.
func (c *Cluster) Topic(name string) *Topic {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.byName[name]
}

// TopicByID returns the topic with this id, or nil.
func (c *Cluster) TopicByID(id [16]byte) *Topic {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.byID[id]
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

// CheckCollision returns an error if a topic's name differs from this one only in dots and
// underscores. Kafka refuses that, since its metrics would confuse the two.
//
// Source: ReplicationControlManager.validateNewTopicNames, 4.1.0.
func (c *Cluster) CheckCollision(name string) error {
	plain := strings.ReplaceAll(name, ".", "_")
	for _, t := range c.Topics() {
		if t.Name != name && strings.ReplaceAll(t.Name, ".", "_") == plain {
			return ErrTopicName.WithMsg("the topic name " + name + " collides with the topic " +
				t.Name + ": names must differ in more than dots and underscores")
		}
	}
	return nil
}

// NewTopic returns a topic that Add can add. Its id depends only on its name and on createdMs,
// which is 0 for a topic that was found without a stored id.
//
// Errors: ErrExists; those of Settings.With and NewPartitions.
func (c *Cluster) NewTopic(name string, partitions int64, overrides []Override,
	createdMs int64) (*Topic, error) {
	if c.Topic(name) != nil {
		return nil, ErrExists.WithMsg("the topic " + name + " already exists")
	}
	settings, err := c.Settings.With(overrides)
	if err != nil {
		return nil, err
	}
	t := &Topic{Name: name, ID: kafkafmt.NewTopicID(name, createdMs)}
	t.state.Store(&topicState{overrides: overrides, settings: settings})
	added, err := c.NewPartitions(t, partitions)
	if err != nil {
		return nil, err
	}
	t.grow(added)
	return t, nil
}

// NewPartitions returns the partitions that would raise a topic's number to total, for
// AddPartitions. Partition P goes to broker P modulo the number of brokers, with all replicas in
// sync.
//
// Errors: ErrPartitions, ErrLimit.
func (c *Cluster) NewPartitions(t *Topic, total int64) (added []*Partition, _ error) {
	have, most := int64(len(t.Partitions())), c.Settings.MaxPartitions
	// A coordinator's first partition does not count, so that it also works at the limit.
	for _, name := range [...]string{OffsetsTopic, TransactionsTopic} {
		if most > 0 && (t.Name == name || c.Topic(name) != nil) {
			most++
		}
	}
	switch {
	case total <= 0 && have == 0:
		return nil, ErrPartitions.WithMsg("a topic needs at least 1 partition")
	case total <= have:
		return nil, ErrPartitions.WithMsg(fmt.Sprintf("invalid number of partitions %d: "+
			"the topic %s already has %d, and can only grow", total, t.Name, have))
	case most > 0 && int64(len(c.Partitions()))+total-have > most:
		return nil, ErrLimit.WithMsg(fmt.Sprintf("the topics need more than %d partitions in all; "+
			"raise max.partitions", c.Settings.MaxPartitions))
	}
	for i := have; i < total; i++ {
		p := &Partition{Topic: t, Index: int32(i), name: PartitionName(t.Name, int32(i))}
		p.Leader = p.ReplicaAt(0)
		p.ISR = p.Replicas()
		added = append(added, p)
	}
	return added, nil
}

// Add makes a new topic visible.
func (c *Cluster) Add(t *Topic) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.byName[t.Name], c.byID[t.ID], c.topics = t, t, append(c.topics, t)
	c.partitions = append(c.partitions, t.Partitions()...)
}

// AddPartitions makes the result of NewPartitions visible.
func (c *Cluster) AddPartitions(t *Topic, added []*Partition) {
	c.mu.Lock()
	defer c.mu.Unlock()
	t.grow(added)
	c.listPartitions()
}

// AlterTopic sets some overrides of a topic, and keeps its others. It returns those that are new or
// have a new value.
//
// Errors: those of Settings.With; nothing has changed then.
func (c *Cluster) AlterTopic(t *Topic, given []Override) (changed []Override, _ error) {
	all := slices.Clone(t.Overrides())
	for _, o := range given {
		if !slices.Contains(all, o) {
			all = slices.DeleteFunc(all, func(old Override) bool { return old.Name == o.Name })
			all = append(all, o)
			changed = append(changed, o)
		}
	}
	settings, err := c.Settings.With(all)
	if err != nil {
		return nil, err
	}
	t.Alter(all, settings)
	return changed, nil
}

// Remove forgets a topic.
func (c *Cluster) Remove(t *Topic) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.byName, t.Name)
	delete(c.byID, t.ID)
	c.topics = slices.DeleteFunc(slices.Clone(c.topics), func(other *Topic) bool { return other == t })
	c.listPartitions()
}

// listPartitions builds a new list, since readers may hold the old one.
func (c *Cluster) listPartitions() {
	c.partitions = nil
	for _, t := range c.topics {
		c.partitions = append(c.partitions, t.Partitions()...)
	}
}
