package kafka

import (
	"cmp"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// Loads holds a cluster's loads. A load is an application that sends to one topic at a steady rate.
// The records' values are n1, n2 and so on, counted over all loads.
type Loads struct {
	cluster *Cluster
	running []*load
	sent    int // the records of all loads so far
}

type load struct {
	owner    *Loads
	producer string // the load uses the latest run of this name
	topic    *meta.Topic
	rate     int64 // see event.RateScale
	timer    *sim.Timer

	keyCount int // 0 means one for each partition, also after the topic has grown
	keys     [][]byte

	startMs int64
	sent    int64
}

// Start starts a load, in place of the producer's earlier load on that topic. The rate must be
// positive. The records cycle through keyCount keys or, with 0, through one key for each partition.
func (ls *Loads) Start(from *Sender, t *meta.Topic, rate int64, keyCount int) {
	name := from.producer.Name
	ls.remove(name, t)
	l := &load{
		owner:    ls,
		producer: name,
		topic:    t,
		rate:     rate,
		keyCount: keyCount,
		startMs:  ls.cluster.NowMs(),
	}
	l.timer = ls.cluster.NewTimer(sim.GroupsTurn, l.sendDue)
	l.timer.Set(l.nextMs())
	ls.running = append(ls.running, l)
	ls.cluster.Emit(nil, event.LoadChanged{From: name, Topic: t.Name, Rate: rate})
}

// Stop ends the loads of a producer on a topic. "" matches any producer, and nil any topic.
func (ls *Loads) Stop(producer string, t *meta.Topic) {
	stopped := ls.remove(producer, t)
	for _, l := range stopped {
		ls.cluster.Emit(nil, event.LoadChanged{From: l.producer, Topic: l.topic.Name})
	}
}

// remove is Stop without the events.
func (ls *Loads) remove(producer string, t *meta.Topic) (removed []*load) {
	for _, l := range ls.running {
		matchesProducer := producer == "" || l.producer == producer
		matchesTopic := t == nil || l.topic == t
		if matchesProducer && matchesTopic {
			l.timer.Stop()
			removed = append(removed, l)
		}
	}
	ls.running = client.Without(ls.running, removed)
	return removed
}

// Count returns the number of running loads.
func (ls *Loads) Count() int { return len(ls.running) }

// Rate returns the rate of all loads together: see event.RateScale.
func (ls *Loads) Rate() (rate int64) {
	for _, l := range ls.running {
		rate += l.rate
	}
	return rate
}

// nextMs returns when the next record is due. The first is due after 1 ms. A wait includes both its
// ends, so one of whole seconds would otherwise have a record too many.
func (l *load) nextMs() int64 {
	firstMs := l.startMs + 1
	return firstMs + l.sent*1000*event.RateScale/l.rate
}

// sendDue passes the records that are due to the producer.
func (l *load) sendDue() error {
	c := l.owner.cluster
	partitions := len(l.topic.Partitions())
	keyCount := cmp.Or(l.keyCount, partitions)
	if keyCount != len(l.keys) {
		l.keys = spreadKeys(keyCount, partitions)
	}
	var records []batch.NewRecord
	for l.nextMs() <= c.NowMs() {
		key := l.keys[l.sent%int64(keyCount)]
		l.sent++
		l.owner.sent++
		records = append(records, batch.NewRecord{Key: key, Value: numbered('n', l.owner.sent)})
	}
	c.senders[l.producer].enqueue(records, sendOptions{topic: l.topic}, true)
	l.timer.Set(l.nextMs())
	return nil
}

// spreadKeys picks keys from k1, k2 and so on, such that keys[i] hashes to partition i%partitions.
func spreadKeys(count, partitions int) (keys [][]byte) {
	keys = make([][]byte, count)
	foundFor := make([]int, partitions)
	found := 0
	for n := 1; found < count; n++ {
		key := numbered('k', n)
		p, _ := client.PartitionForKey(key, partitions)
		slot := foundFor[p]*partitions + p
		if slot < count {
			keys[slot] = key
			foundFor[p]++
			found++
		}
	}
	return keys
}

func numbered(prefix byte, n int) []byte { return strconv.AppendInt([]byte{prefix}, int64(n), 10) }
