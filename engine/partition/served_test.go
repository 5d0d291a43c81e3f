package partition_test

import (
	"testing"

	"kaenlog/engine/internal/format/request"
	server "kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// served is a partition inside the broker that ships. A test of what an acknowledgement promises
// gets its acknowledgements from there.
type served struct {
	*broker
	server *server.Broker
}

func serveLog(t testing.TB, fsys vfs.FS, dir string, s meta.Settings,
	sink trace.Sink) (*served, error) {
	cluster := meta.NewCluster(s)
	orders, err := cluster.NewTopic("orders", 1, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	cluster.Add(orders)
	b := server.New(server.Config{Metadata: cluster, FS: fsys, NowMs: func() int64 { return now },
		Trace: func(*meta.Partition) trace.Sink { return sink },
		Demo:  server.Demo{Dir: dir, Label: dir}})
	if err := b.Start(); err != nil {
		return nil, err
	}
	return &served{&broker{Partition: b.Partitions()[0].Log, t: t, fs: fsys, dir: dir}, b}, nil
}

// produce sends a batch with acks=1, which is answered before the call returns.
func (s *served) produce(records []byte) partition.Result {
	req := &request.Produce{Acks: partition.AcksLeader,
		Entries: []request.Entry{{Partition: s.server.Partitions()[0].ID(), Records: records}}}
	s.server.Produce(req, func() {})
	e := req.Entries[0]
	return partition.Result{Base: e.Base, Last: e.Last, Verdict: e.Verdict, Err: e.Err}
}
