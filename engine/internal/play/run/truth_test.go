package run

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"maps"
	"math"
	"reflect"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/kafka"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/producer"
	"kaenlog/engine/vfs/crashfs"
)

// differences is where a model departs from the real brokers, files and coordinators.
type differences []error

// compare takes an empty list for a nil one.
func (d *differences) compare(of, what string, got, want any) {
	if !reflect.DeepEqual(got, want) && fmt.Sprint(got) != fmt.Sprint(want) {
		*d = append(*d, fmt.Errorf("%s, %s: the model has %+v, want %+v", of, what, got, want))
	}
}

func (s *probe) compareModel() error {
	var d differences
	partitions := reportedPartitions(s.Session)
	d.compare("the cluster", "partitions", len(s.model.Partitions), len(partitions))
	for _, p := range partitions {
		got := s.model.Partition(p.Name())
		leader := got.Leader.ID
		if got.Leaderless {
			leader = meta.NoLeader
		}
		d.compare(p.Name(), "leader, epoch, ISR and ELR", []any{leader, got.Epoch, got.ISR, got.ELR},
			[]any{p.Leader, p.Epoch, p.ISR, p.ELR})
		for _, n := range s.cluster.Nodes() {
			d.ofLog(n.Name+"/"+p.Name(), got.Replicas[n.ID], n.Replica(p))
		}
	}
	for name := range s.topics {
		d.ofGroup(s.Session, name, s.model.Group(name))
	}
	switch mode := s.mode.(type) {
	case *stepMode:
		for name, c := range mode.consumers {
			if !c.IsMember {
				d.ofGroup(s.Session, c.Group, s.model.Consumer(name).Group)
			}
		}
	case *kafkaMode:
		for name, c := range mode.consumers {
			d.ofGroup(s.Session, c.Group, s.model.Consumer(name).Group)
		}
		for _, b := range mode.kafka.Brokers() {
			d.ofOwnView(s.model, b)
		}
	}
	var transactions []model.Transaction
	for _, t := range s.model.Transactions {
		transactions = append(transactions, *t)
	}
	d.compare("the coordinator", "transactions", transactions, s.cluster.Coordinator().Transactions())
	return errors.Join(d...)
}

// reportedPartitions returns the cluster's partitions, without the offsets log.
func reportedPartitions(s *Session) []*meta.Partition {
	all := slices.Clone(s.cluster.Metadata().Partitions())
	return slices.DeleteFunc(all, (*meta.Partition).IsOffsetsLog)
}

// ofOwnView compares what a serving broker believes.
func (d *differences) ofOwnView(m *model.Model, b *kafka.Broker) {
	if !b.Serving() {
		return
	}
	for _, r := range b.Replicas() {
		if r.Partition.IsOffsetsLog() {
			continue
		}
		l := m.Log(b.Name, r.Partition.Name())
		d.compare(b.Name+"/"+r.Partition.Name(), "own view and stopping", []any{l.Knows, l.Stopping},
			[]any{r.Known(), b.Stopping()})
	}
}

func (d *differences) ofLog(id string, l *model.Log, r *sim.Replica) {
	offsets, err := r.Offsets()
	d.compare(id, "up and isolated", [2]bool{l.Up, l.Isolated}, [2]bool{r.Up(), r.Isolated})
	d.compare(id, "error", l.Unreadable, event.FailureOf(err).Reason)
	d.compare(id, "offsets", l.Bounds(), offsets)
	d.compare(id, "segments", l.Files(), segmentsOf(r))
	if d.ofWindows(id, l, r); err != nil {
		return
	}
	lastStable := r.LastStable()
	d.compare(id, "last stable offset", l.LastStable, lastStable)
	batches, err := r.Batches()
	live := l.Live()
	if err != nil || len(live) != len(batches) {
		d.compare(id, "batches and error", []any{len(live), nil}, []any{len(batches), err})
		return
	}
	for i, outcome := range isolation.Outcomes(batches) {
		got, want := live[i], batches[i]
		by := client.ProducerOf(want)
		d.compare(id, "a batch's offsets, epoch and producer",
			[4]int64{got.Base, got.Last, int64(got.Epoch), got.Batch.Producer.ID},
			[4]int64{want.BaseOffset(), want.LastOffset(), int64(want.LeaderEpoch()), by.ID})
		marker := ""
		if decided := isolation.OfMarker(want); decided != isolation.None {
			marker = event.Decision(decided == isolation.Committed)
		} else if want.Count() > 0 {
			d.compare(id, "a batch's numbering", got.Producer, by)
			d.compare(id, "a batch's outcome", got.Outcome, outcome)
			d.compare(id, "a batch is readable", got.Hidden() == model.Visible,
				outcome != isolation.Aborted && want.BaseOffset() < lastStable)
		}
		d.compare(id, "a marker", got.Marker(), marker)
	}
	var got []event.FetchedRecord
	for c := range l.Values() {
		got = append(got,
			event.FetchedRecord{Offset: c.Offset(), Key: c.Record.Key, Value: c.Record.Value})
	}
	want := slices.Collect(recordsFrom(batches, offsets.Start))
	if !slices.EqualFunc(got, want, sameRecord) {
		*d = append(*d, fmt.Errorf("%s, records: the model has %v, want %v", id, got, want))
	}
}

func sameRecord(a, b event.FetchedRecord) bool {
	same := func(a, b []byte) bool { return bytes.Equal(a, b) && (a == nil) == (b == nil) }
	return a.Offset == b.Offset && same(a.Key, b.Key) && same(a.Value, b.Value)
}

func (d *differences) ofWindows(id string, l *model.Log, r *sim.Replica) {
	want := map[int64]event.Window{}
	if log := r.Log(); log != nil {
		for _, producerID := range log.ProducerIDs() {
			w, _ := log.Window(producerID)
			batches := make([]producer.Appended, w.Len())
			for i := range batches {
				batches[i] = w.At(i)
			}
			want[producerID] = event.Window{ProducerID: producerID, Epoch: w.Epoch(), Batches: batches}
		}
	}
	d.compare(id, "windows", l.Windows, want)
	d.compare(id, "producers", slices.Sorted(slices.Values(l.ProducerIDs)),
		slices.Sorted(maps.Keys(want)))
}

func (d *differences) ofGroup(s *Session, name string, g *model.Group) {
	coordinator := s.cluster.Coordinator()
	if coordinator == nil { // its broker is down
		return
	}
	want := coordinator.Group(name)
	isReplicated := coordinator.Groups().IsReplicated()
	if !isReplicated && want.State == group.Empty && want.Generation == 0 {
		return // only a commit has created it, which does not count yet
	}
	got := event.Group{Name: g.Name, State: g.State, Generation: g.Generation}
	if g.Leader != nil {
		got.Leader = g.Leader.Consumer
	}
	for _, l := range g.Members() {
		got.Members = append(got.Members, event.Share{ID: l.ID, Member: l.Member.Consumer,
			ClientID: l.ClientID, Partitions: l.Partitions, Reconciliation: l.Reconciliation})
	}
	got.UsesConsumerProtocol = g.UsesConsumerProtocol
	got.Protocol = want.Protocol
	d.compare(name, "group", got, want)
	if !isReplicated {
		return
	}
	for _, p := range reportedPartitions(s) {
		d.compare(name, "offset in "+p.Name(), g.Committed(s.model.Partition(p.Name())),
			committedOffset(s, name, p))
	}
}

func committedOffset(s *Session, group string, p *meta.Partition) int64 {
	return s.cluster.Coordinator().Committed(group, p).Offset
}

// segmentsOf lists a replica's .log files, and asks the disk how much of each is durable.
func segmentsOf(r *sim.Replica) []event.Segment {
	all, err := r.Segments()
	if err != nil {
		panic(err) // the disk is in memory
	}
	pending := private[*crashfs.FS](r.Node, "disk").Pending()
	for i, s := range all {
		name := r.Partition.Name() + "/" + s.Name()
		for _, change := range pending {
			if change.Kind == crashfs.Write && change.Name == name {
				all[i].Synced = min(all[i].Synced, change.Pos)
			}
		}
	}
	return all
}

// recordsFrom yields the records of some batches from an offset on, without markers.
func recordsFrom(batches []batch.Batch, from int64) iter.Seq[event.FetchedRecord] {
	return func(yield func(event.FetchedRecord) bool) {
		for r := range (event.Fetch{Batches: batches, Offset: from}).Records(math.MaxInt64) {
			if !r.IsMarker && !yield(r) {
				return
			}
		}
	}
}
