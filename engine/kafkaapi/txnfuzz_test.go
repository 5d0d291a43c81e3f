package kafkaapi

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
)

// FuzzTransactionAPIs runs four producers with two transactional ids, so each has a rival. Each
// three bytes are a step: an action, a producer and a variation. Steps also send requests late,
// change a producer's protocol, move the clock, clean and restart the broker. The bytes left over
// choose a setting. Invariants:
//  1. It does not panic, every response decodes, and none reports an error of the broker itself.
//  2. A record or an offset is accepted only into an open transaction of its own id and epoch.
//  3. read_committed returns the committed transactions' records, up to the first one that is open.
//  4. OffsetFetch returns each partition's latest committed offset, and with require_stable an
//     error just where one is pending.
//  5. A transaction is committed only by a commit with its epoch, and none stays prepared.
//  6. Once the producers fall silent, no partition has an open transaction, after a crash too.
func FuzzTransactionAPIs(f *testing.F) {
	f.Add([]byte{txnInit, 0, 0, txnWrite, 0, 0, txnOffset, 0, 1, txnHold, 0, 0, txnCommit, 0, 0,
		txnWrite, 0, 1, txnCommit, lateProducer, 0, txnRestart, 0, 0, txnInit, 2, 0, txnWrite, 0, 0,
		txnInit, 1, 0, txnWrite, 1, 0, txnTime, 0, 255, txnAbort, 1, 0, txnBump, 1, 0})
	random := rand.NewChaCha8([32]byte{})
	for i := range 9 {
		script := make([]byte, 3*maxSteps+i%3)
		random.Read(script)
		f.Add(script)
	}
	workspaces := start(f, Config{}).workspaces
	f.Fuzz(func(t *testing.T, script []byte) {
		setting := []string{"transaction.version=1", "max.transactions.bytes=420",
			"segment.bytes=300"}[len(script)%3]
		r := &txnRun{fixture: startGroups(t, setting, "transactional.id.expiration.ms=10m"),
			open: map[string]*modelTxn{}}
		r.workspaces = workspaces
		for i := range r.producers {
			r.producers[i] = transactor{f: r.fixture, id: []string{"a", "b"}[i%2], protocol: txn.V1 +
				txn.Version(i%2)}
		}
		r.producers[0].init(txn.NoProducer)
		r.producers[1].init(txn.NoProducer)
		for i := 0; i+2 < min(len(script), 3*maxSteps); i += 3 {
			r.step(script[i]%txnKinds, script[i+1], script[i+2])
			r.check()
		}
		r.step(txnTime, 0, 255)
		r.crash()
		if r.check(); len(r.open) > 0 {
			t.Fatalf("6: %v\n%s", r.open, &r.narration)
		}
		for index := range int32(3) {
			if p := r.fetch(committedFetch(index, 0)); p.LastStableOffset != p.HighWatermark {
				t.Fatalf("6: %+v\n%s", p, &r.narration)
			}
		}
	})
}

// The actions. The numbers from txnKinds-5 are more writes, without which little happens.
const (
	txnInit = iota
	txnBump
	txnWrite
	txnProduce // without adding the partition
	txnOffset
	txnCommit
	txnAbort
	txnHold // the producer as it is now can send later
	txnSwitch
	txnTime
	txnRestart
	txnKinds = iota + 5
)

// lateProducer is the first value of a step's second byte that chooses a held producer.
const lateProducer = 208

type txnRun struct {
	*fixture
	producers, held [4]transactor
	open            map[string]*modelTxn // by transactional id
	records         [3][]modelWrite      // by partition
	offsets         [3][]modelWrite
	writes          int64
}

type modelTxn struct {
	txn.Producer
	ended, committed bool
}

type modelWrite struct {
	*modelTxn
	value int64
}

func (r *txnRun) step(action, who, variation byte) {
	i := who & 3
	if who < 128 { // whichever of the two rivals has the id
		if i &= 1; r.producers[i+2].ID > r.producers[i].ID || r.producers[i+2].ID == r.producers[i].ID &&
			r.producers[i+2].Epoch > r.producers[i].Epoch {
			i += 2
		}
	}
	p := &r.producers[i]
	if who >= lateProducer && r.held[i].f != nil {
		p = new(r.held[i])
	}
	sender, index, code := p.Producer, int32(variation%3), int64(0)
	var written *[]modelWrite
	switch r.writes++; action {
	case txnInit:
		if code = p.init(txn.NoProducer); code == 51 { // CONCURRENT_TRANSACTIONS
			r.settle(p.id, txn.NoProducer)
			code = p.init(txn.NoProducer)
		}
	case txnBump:
		code = p.init(sender)
	case txnOffset:
		code, written = p.commitOffset(index, r.writes), &r.offsets[index]
	case txnCommit, txnAbort:
		if code = p.end(action == txnCommit); code == 0 && action == txnCommit {
			r.settle(p.id, sender)
		}
	case txnHold:
		r.held[i] = *p
	case txnSwitch:
		p.protocol = txn.V1 + txn.V2 - p.protocol
	case txnTime, txnRestart:
		r.disturb(action, variation)
	default:
		send, end := p.write, r.fetch(committedFetch(index, 0)).HighWatermark
		if action == txnProduce {
			send = p.produce
		}
		code = send(index, fmt.Sprint(r.writes))
		if r.fetch(committedFetch(index, 0)).HighWatermark > end { // or it was a duplicate
			written = &r.records[index]
		}
	}
	if slices.Contains([]int64{-1, 15, 16, 19, 56}, code) {
		r.t.Fatalf("1: error %d\n%s%s", code, &r.narration, &r.warnings)
	}
	r.settle("a", txn.NoProducer)
	r.settle("b", txn.NoProducer)
	if t := r.open[p.id]; written != nil && code == 0 {
		if t == nil || t.Producer != sender {
			r.t.Fatalf("2: %+v wrote into %+v\n%s", sender, t, &r.narration)
		}
		*written = append(*written, modelWrite{t, r.writes})
	}
}

func (r *txnRun) disturb(action, variation byte) {
	if action == txnTime {
		r.pass(int64(variation) * int64(variation) * int64(variation) / 200)
		return
	}
	workspaces := r.workspaces
	if r.Clean(); variation%2 == 1 && r.Close() != nil {
		r.t.Fatal("1: the broker cannot stop")
	}
	r.crash()
	r.workspaces = workspaces
}

// settle follows the coordinator's state of an id. committer has just been told that it committed.
func (r *txnRun) settle(id string, committer txn.Producer) {
	d, t := r.describeTransaction(id), r.open[id]
	switch state := txn.State(d.State); {
	case state == txn.Ongoing && t == nil:
		r.open[id] = &modelTxn{ID: d.ProducerID, Epoch: d.ProducerEpoch}
	case state == txn.PrepareCommit, state == txn.PrepareAbort,
		t != nil && (state == txn.CompleteCommit) != (committer == t.Producer):
		r.t.Fatalf("5: %+v, after a commit of %+v\n%s", d, committer, &r.narration)
	case state != txn.Ongoing && t != nil:
		t.ended, t.committed = true, state == txn.CompleteCommit
		delete(r.open, id)
	}
}

func (r *txnRun) check() {
	offsets := map[int32]int64{}
	for index := range int32(3) {
		var want []string
		for _, w := range r.records[index] {
			if !w.ended {
				break
			} else if w.committed {
				want = append(want, fmt.Sprint(w.value))
			}
		}
		if got := r.committedValues(index); !slices.Equal(got, want) {
			r.t.Fatalf("3: partition %d has %v, want %v\n%s", index, got, want, &r.narration)
		}
		pending := false
		for _, w := range r.offsets[index] {
			if pending = pending || !w.ended; w.committed {
				offsets[index] = w.value
			}
		}
		code := firstCode(ask[kmsg.Response](r.fixture, &kmsg.OffsetFetchRequest{Version: 7, Group: "g",
			RequireStable: true,
			Topics:        []kmsg.OffsetFetchRequestTopic{{Topic: "t", Partitions: []int32{index}}}}))
		if pending != (code == 88) {
			r.t.Fatalf("4: partition %d has error %d\n%s", index, code, &r.narration)
		}
	}
	if got := r.offsetsOf("g"); !maps.Equal(got, offsets) {
		r.t.Fatalf("4: offsets %v, want %v\n%s", got, offsets, &r.narration)
	}
}
