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

// load is an application that sends to one topic at a steady rate. The values are n1, n2 and so on,
// counted over all loads.
type load struct {
	cluster *Cluster
	from    string // whichever run of the producer is the latest
	topic   *meta.Topic
	rate    int64
	timer   *sim.Timer

	keyCount int // 0 is one for each partition, also after the topic has grown
	keys     [][]byte

	startMs, sent int64
}

// Load sends records from now on, in place of the producer's earlier load on that topic. They take
// turns among a number of keys; with 0, there is one key for each partition.
func (s *Sender) Load(t *meta.Topic, rate int64, keys int) {
	p, name := s.cluster, s.producer.Name
	if rate == 0 {
		p.StopLoads(name, t)
		return
	}
	p.removeLoads(name, t)
	l := &load{cluster: p, from: name, topic: t, rate: rate, keyCount: keys,
		startMs: s.cluster.NowMs()}
	l.timer = s.cluster.NewTimer(sim.GroupsTurn, l.send)
	l.timer.Set(l.nextMs())
	p.loads = append(p.loads, l)
	s.cluster.Emit(nil, event.LoadChanged{From: name, Topic: t.Name, Rate: rate})
}

// StopLoads ends the loads of a producer on a topic. "" is any producer, and nil any topic.
func (p *Cluster) StopLoads(from string, t *meta.Topic) {
	for _, l := range p.removeLoads(from, t) {
		p.Emit(nil, event.LoadChanged{From: l.from, Topic: l.topic.Name})
	}
}

func (p *Cluster) removeLoads(from string, t *meta.Topic) (removed []*load) {
	for _, l := range p.loads {
		if (from == "" || l.from == from) && (t == nil || l.topic == t) {
			l.timer.Stop()
			removed = append(removed, l)
		}
	}
	p.loads = client.Without(p.loads, removed)
	return removed
}

// Loads returns how many there are.
func (p *Cluster) Loads() int { return len(p.loads) }

// LoadRate returns the rate of all loads together: see event.RateScale.
func (p *Cluster) LoadRate() (rate int64) {
	for _, l := range p.loads {
		rate += l.rate
	}
	return rate
}

// nextMs returns when the next record is due. The first comes after 1 ms, so that a wait of whole
// seconds, which includes both its ends, has exactly the rate's records.
func (l *load) nextMs() int64 { return l.startMs + 1 + l.sent*1000*event.RateScale/l.rate }

func (l *load) send() error {
	p, partitions := l.cluster, len(l.topic.Partitions())
	if count := cmp.Or(l.keyCount, partitions); count != len(l.keys) {
		l.keys = spreadKeys(count, partitions)
	}
	var records []batch.NewRecord
	for ; l.nextMs() <= p.NowMs(); l.sent++ {
		p.loaded++
		records = append(records, batch.NewRecord{Key: l.keys[l.sent%int64(len(l.keys))],
			Value: numbered('n', p.loaded)})
	}
	p.senders[l.from].handOver(records, sentRecord{topic: l.topic}, true)
	l.timer.Set(l.nextMs())
	return nil
}

// spreadKeys picks keys from k1, k2 and so on, such that they hash to the partitions in turn.
func spreadKeys(count, partitions int) [][]byte {
	keys, taken := make([][]byte, count), make([]int, partitions)
	for n, found := 1, 0; found < count; n++ {
		key := numbered('k', n)
		p, _ := client.PartitionForKey(key, partitions)
		if i := taken[p]*partitions + p; i < count {
			keys[i] = key
			taken[p]++
			found++
		}
	}
	return keys
}

func numbered(prefix byte, n int) []byte { return strconv.AppendInt([]byte{prefix}, int64(n), 10) }
