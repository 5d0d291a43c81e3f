package world

import (
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// OrdersTopic is the topic that a consumer reads.
const OrdersTopic = sim.Topic

// maxTopics bounds the topics that a program creates by sending to them.
const maxTopics = 8

// Kafka is one real broker and a coordinator, and the program's clients. This file has the topics
// and the producer, and consumer.go has the group.
type Kafka struct {
	// At the end of the run, or when its goal is judged.
	Topics    []Topic
	Committed int64 // -1 for none
	LogEnd    int64 // of OrdersTopic
	Commits   []Commit

	data     *Data
	cluster  *step.Cluster
	orders   *meta.Partition
	filled   int64 // the end of OrdersTopic before the program started
	producer *step.Producer
	consumer *step.Consumer // of the running process; nil until it needs one
}

// Topic is what a topic's one partition holds.
type Topic struct {
	Name    string
	Records []Record
	Sent    []Order // those of Records that the program has written
}

// Topic returns a topic at the end of the run. One that does not exist is empty.
func (k *Kafka) Topic(name string) Topic {
	for _, t := range k.Topics {
		if t.Name == name {
			return t
		}
	}
	return Topic{Name: name}
}

func (k *Kafka) start(data *Data) {
	k.data = data
	k.cluster = step.New(sim.Config{NowMs: sim.StartMs, Settings: meta.Defaults(meta.Scenario)})
	must(k.cluster.Start())
	k.orders = k.cluster.Leader().Partition
	// Idempotence would change nothing: it covers a client's retries, and not a second send.
	k.producer = k.cluster.NewProducer("till", partition.AcksAll, false)
}

// fill writes a level's orders. A transaction's marker is the gap.
func (k *Kafka) fill() {
	orders, gapAfter := k.data.Orders, k.data.GapAfter
	if gapAfter > 0 {
		k.write(k.orders.Topic, orders[:gapAfter], sim.Faults{})
		k.writeMarker()
	}
	k.write(k.orders.Topic, orders[gapAfter:], sim.Faults{})
	k.filled = k.cluster.Leader().Latest(false)
}

func (k *Kafka) write(topic *meta.Topic, orders []Order, faults sim.Faults) *sim.Batch {
	queued := k.producer.Queue(encodeOrders(orders), topic, nil)
	sent, err := k.producer.Dispatch(queued, step.Batching{}, faults)
	must(err)
	must(k.cluster.Settle())
	return sent[0]
}

// writeMarker ends a transaction that has written nothing here. It goes straight to the broker,
// because starting a transaction coordinator would add a tenth to each history's time.
func (k *Kafka) writeMarker() {
	broker := k.cluster.Leader().Core()
	broker.EnableTransactions()
	marker := txn.Marker{Commit: true, Partition: txn.Partition{Topic: OrdersTopic}}
	broker.WriteMarker(marker, func(_ int64, err error) { must(err) })
}

func encodeOrders(orders []Order) (records []batch.NewRecord) {
	for _, o := range orders {
		records = append(records, batch.NewRecord{Value: []byte(strconv.Itoa(o.ID))})
	}
	return records
}

func (k *Kafka) decode(value []byte) Order {
	id, err := strconv.Atoi(string(value))
	must(err)
	return k.data.order(id)
}

func (k *Kafka) readBack() {
	if k.cluster == nil {
		return
	}
	k.Committed = k.committed()
	k.LogEnd = k.cluster.Leader().Latest(false)
	k.Topics = k.readTopics()
}

func (k *Kafka) readTopics() (topics []Topic) {
	for _, p := range k.cluster.Metadata().Partitions() {
		topics = append(topics, k.readTopic(p))
	}
	return topics
}

func (k *Kafka) readTopic(p *meta.Partition) Topic {
	topic := Topic{Name: p.Topic.Name}
	batches, err := k.cluster.LeaderOf(p).Batches()
	must(err)
	for _, b := range slices.DeleteFunc(batches, batch.Batch.IsControl) {
		for it := b.Records(); it.Next(); {
			record := Record{Offset: b.OffsetOf(it.Record()), Order: k.decode(it.Record().Value)}
			topic.Records = append(topic.Records, record)
			if p != k.orders || record.Offset >= k.filled {
				topic.Sent = append(topic.Sent, record.Order)
			}
		}
	}
	return topic
}

// topicNamed returns a topic. Like Kafka by default, it creates one that does not exist.
func (r *Run) topicNamed(name string) (*meta.Topic, error) {
	cluster := r.Kafka.cluster
	if topic := cluster.Metadata().Topic(name); topic != nil {
		return topic, nil
	}
	if len(cluster.Metadata().Partitions()) == maxTopics {
		return nil, r.mistake("A program may use at most {0} topics.",
			"โปรแกรมใช้ได้ไม่เกิน {0} topic", maxTopics)
	}
	topic, err := cluster.CreateTopic(name, 1, nil)
	if err != nil {
		return nil, r.mistake(`The broker refuses the topic name "{0}". Use letters, digits and hyphens.`,
			`broker ไม่รับชื่อ topic "{0}" ให้ใช้ตัวอักษรอังกฤษ ตัวเลข และขีดกลาง`, name)
	}
	return topic, nil
}

func (r *Run) send(args arguments) (starlark.Value, error) {
	name, order := args.text(0), args.order(1)
	topic, err := r.topicNamed(name)
	if err != nil {
		return nil, err
	}
	var faults sim.Faults
	faults.DropRequest, faults.DropAck = r.offerTimeout()
	sent := r.Kafka.write(topic, []Order{order}, faults)
	isAcked := sent.Response != nil && sent.Result.Code == kerr.None
	switch {
	case isAcked:
		r.tell(`Writes {0} to the topic "{1}", and returns True.`,
			`เขียน {0} ลง topic "{1}" และคืน True`, order, name)
	case sent.Written.Size > 0:
		r.tell(`Writes {0} to the topic "{1}", but times out and returns False.`,
			`เขียน {0} ลง topic "{1}" แล้ว แต่ timeout จึงคืน False`, order, name)
	default:
		r.tell(`Times out and returns False. The topic "{1}" does not get {0}.`,
			`timeout จึงคืน False และ {0} ไปไม่ถึง topic "{1}"`, order, name)
	}
	r.about(order)
	return starlark.Bool(isAcked), nil
}
