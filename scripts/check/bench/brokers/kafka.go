package brokers

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee/realkafka"
)

// deleteTimeout limits the wait for Kafka to remove a deleted topic's files.
const deleteTimeout = time.Minute

// Kafka is a running Kafka broker. Its topics share one JVM, which therefore stays warm.
type Kafka struct {
	broker *realkafka.Broker
	admin  *kgo.Client
	remove func() error
	topics int // created so far
}

// StartKafka starts Kafka in a new directory below dir.
func StartKafka(dir string) (*Kafka, error) {
	at, err := os.MkdirTemp(dir, "kafka-")
	if err != nil {
		return nil, err
	}
	remove := func() error { return os.RemoveAll(at) }
	settings := map[string]string{
		// By default the files of a deleted topic stay for a minute or more.
		"log.initial.task.delay.ms":   "100",
		"log.segment.delete.delay.ms": "100",
	}
	broker, err := realkafka.Start(realkafka.Options{Dir: at, Benchmark: true, Settings: settings})
	if err != nil {
		return nil, errors.Join(err, remove())
	}
	admin, err := kgo.NewClient(kgo.SeedBrokers(broker.Addr))
	if err != nil {
		broker.Kill()
		return nil, errors.Join(err, remove())
	}
	return &Kafka{broker: broker, admin: admin, remove: remove}, nil
}

// Close kills the broker and deletes its directory.
func (k *Kafka) Close() error {
	k.admin.Close()
	k.broker.Kill()
	return k.remove()
}

// Target creates its topics on this broker. With fsync, they have flush.messages=1.
func (k *Kafka) Target(ctx context.Context, fsync bool) Target {
	return func() (*Topic, error) { return k.createTopic(ctx, fsync) }
}

// ColdKafka starts a new JVM for each topic, in a new directory below dir.
func ColdKafka(ctx context.Context, dir string) Target {
	return func() (*Topic, error) {
		k, err := StartKafka(dir)
		if err != nil {
			return nil, err
		}
		t, err := k.createTopic(ctx, false)
		if err != nil {
			return nil, errors.Join(err, k.Close())
		}
		t.Close = k.Close
		return t, nil
	}
}

func (k *Kafka) createTopic(ctx context.Context, fsync bool) (*Topic, error) {
	k.topics++
	topic := kmsg.NewCreateTopicsRequestTopic()
	topic.Topic = fmt.Sprint(topicName, k.topics)
	topic.NumPartitions, topic.ReplicationFactor = 1, 1
	if fsync {
		topic.Configs = []kmsg.CreateTopicsRequestTopicConfig{
			{Name: "flush.messages", Value: new("1")}}
	}
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = append(request.Topics, topic)
	response, err := request.RequestWith(ctx, k.admin)
	if err == nil {
		err = kerr.ErrorForCode(response.Topics[0].ErrorCode)
	}
	if err != nil {
		return nil, fmt.Errorf("creating a topic: %w", err)
	}
	return &Topic{Addr: k.broker.Addr, Name: topic.Topic, Pid: k.broker.Pid(),
		Dir:   filepath.Join(k.broker.LogDir, topic.Topic+"-0"),
		Close: func() error { return k.deleteTopic(ctx, topic.Topic) }}, nil
}

// deleteTopic returns when the files are gone, so that their removal disturbs no measurement.
func (k *Kafka) deleteTopic(ctx context.Context, name string) error {
	ctx, cancel := context.WithTimeout(ctx, deleteTimeout)
	defer cancel()
	request := kmsg.NewPtrDeleteTopicsRequest()
	request.Topics = []kmsg.DeleteTopicsRequestTopic{{Topic: &name}}
	response, err := request.RequestWith(ctx, k.admin)
	if err == nil {
		err = kerr.ErrorForCode(response.Topics[0].ErrorCode)
	}
	for err == nil {
		// Kafka first renames the directory to NAME-0.ID-delete.
		var left []string
		if left, err = fs.Glob(os.DirFS(k.broker.LogDir), name+"-0*"); err == nil && left == nil {
			return nil
		}
		time.Sleep(20 * time.Millisecond)
		err = errors.Join(err, ctx.Err())
	}
	return fmt.Errorf("deleting topic %s: %w", name, err)
}
