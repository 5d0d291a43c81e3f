package crashfs_test

import (
	"path"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
	"kaenlog/engine/tool/inspect/repair"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// The matrices drive the broker that scenarios and klog serve drive, so what they call acknowledged
// is what a client would be told.

const (
	topic = "orders"
	where = "data/orders-0"
)

func newBroker(fsys vfs.FS, s meta.Settings, edit func(*broker.Config)) *broker.Broker {
	cfg := broker.Config{Metadata: meta.NewCluster(s), FS: fsys, Dir: path.Dir(where),
		NowMs: func() int64 { return 9 }}
	edit(&cfg)
	cfg.Repair = repair.Tail
	return broker.New(cfg)
}

// produce sends one acks=all request, with a batch for each of the broker's partitions.
func produce(b *broker.Broker, batches ...[]byte) []request.Entry {
	req := &request.Produce{Acks: partition.AcksAll}
	for i, p := range b.Partitions() {
		req.Entries = append(req.Entries, request.Entry{Partition: p.ID(), Records: batches[i]})
	}
	answered := false
	if b.Produce(req, func() { answered = true }); !answered {
		panic("a broker without followers keeps a request waiting")
	}
	return req.Entries
}

// node is a broker with one partition, started as in a scenario: a torn tail is still there.
type node struct {
	*broker.Partition
	broker *broker.Broker
}

func start(fsys vfs.FS, s meta.Settings, sink trace.Sink) (node, error) {
	b := newBroker(fsys, s, func(cfg *broker.Config) {
		cfg.Trace = func(*meta.Partition) trace.Sink { return sink }
	})
	t, err := b.Metadata().NewTopic(topic, 1, nil, 0)
	if err != nil {
		return node{}, err
	}
	b.Metadata().Add(t)
	if err := b.Start(); err != nil {
		return node{}, err
	}
	return node{b.Partitions()[0], b}, nil
}

func (n node) produce(records []byte) request.Entry { return produce(n.broker, records)[0] }

func (n node) Close() error { return n.broker.Close() }
