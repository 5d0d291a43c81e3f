//go:build linux || darwin

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/testtier"
)

const (
	wordPartitions = 3

	// Each input partition ends with these words. They hash to every partition of the output.
	lastLine = "end0 end1 end2 end3 end4 end5 end6 end7"
)

// wordCounts are the counts that a reader has seen for each word, in order.
type wordCounts map[string][]int

func (c wordCounts) add(r *kgo.Record) {
	if !r.Attrs.IsControl() {
		count, _ := strconv.Atoi(string(r.Value)) // 0, for a malformed one, fails the check
		c[string(r.Key)] = append(c[string(r.Key)], count)
	}
}

func (c wordCounts) total() (records int) {
	for _, counts := range c {
		records += len(counts)
	}
	return records
}

// check reports each word whose counts are not 1, 2, 3 and so on, up to its number in the input.
func (c wordCounts) check(input map[string]int) (err error) {
	words := slices.Concat(slices.Collect(maps.Keys(c)), slices.Collect(maps.Keys(input)))
	slices.Sort(words)
	for _, word := range slices.Compact(words) {
		counts, exact := c[word], 0
		for exact < len(counts) && counts[exact] == exact+1 {
			exact++
		}
		if exact < len(counts) {
			err = errors.Join(err, fmt.Errorf("%s: count %d follows %d", word, counts[exact], exact))
		} else if exact != input[word] {
			err = errors.Join(err, fmt.Errorf("%s: counted %d of %d", word, exact, input[word]))
		}
	}
	return err
}

func TestWordCountCheckNoticesEachKindOfMistake(t *testing.T) {
	for want, counts := range map[string]wordCounts{
		"<nil>":                {"a": {1, 2, 3}},
		"a: count 2 follows 2": {"a": {1, 2, 2, 3}},
		"a: count 3 follows 1": {"a": {1, 3}},
		"a: counted 4 of 3":    {"a": {1, 2, 3, 4}},
		"a: counted 0 of 3":    {},
		"b: counted 1 of 0":    {"a": {1, 2, 3}, "b": {1}},
	} {
		if got := fmt.Sprint(counts.check(map[string]int{"a": 3})); got != want {
			t.Errorf("%v: got %q, want %q", counts, got, want)
		}
	}
}

// streamsRun is the word count of Kafka Streams, with a steady input and a reader of its output.
type streamsRun struct {
	proxiedBroker
	guarantee, stateDir string
	app                 *driver

	mu   sync.Mutex
	seen wordCounts // by a read_committed consumer that runs through all kills
}

func startStreamsRun(t *testing.T, guarantee string) *streamsRun {
	r := &streamsRun{guarantee: guarantee, stateDir: t.TempDir(), seen: wordCounts{}}
	r.proxiedBroker = serveBehindProxy(t, 9*time.Minute, "--quiet",
		"--config", "log.retention.check.interval.ms=1s")
	r.createTopics(wordPartitions, "lines", "counts")
	reader := r.ownClient(kgo.ConsumeTopics("counts"), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	go func() {
		for r.ctx.Err() == nil {
			fetches := reader.PollFetches(r.ctx)
			r.mu.Lock()
			fetches.EachRecord(r.seen.add)
			r.mu.Unlock()
		}
	}()
	r.startApp()
	return r
}

// ownClient returns a client that is back soon after a kill.
func (r *streamsRun) ownClient(opts ...kgo.Opt) *kgo.Client {
	const retry = 50 * time.Millisecond
	return r.client(r.t, append(opts, kgo.ClientID(testClientID), kgo.MetadataMinAge(retry),
		kgo.RetryBackoffFn(func(int) time.Duration { return retry }))...)
}

func (r *streamsRun) startApp() {
	args, err := javaCommand("WordCount")
	r.must(err)
	r.app = r.startProgram("Streams", append(args, "bootstrap.servers="+r.proxy.addr,
		"processing.guarantee="+r.guarantee, "state.dir="+r.stateDir, "commit.interval.ms=500",
		// Without a cache, every count is written.
		"statestore.cache.max.bytes=0",
		// A killed application stays in its group until its session ends.
		"session.timeout.ms=6000", "heartbeat.interval.ms=1000",
		// So that the changelog is compacted before the application restores from it.
		"topic.segment.ms=2000"),
		"ROCKSDB_SHAREDLIB_DIR="+r.t.TempDir()) // a killed JVM does not delete its copy
}

// killApp kills the application and starts it again. Without its state directory it has a new
// transactional id, so the broker must time the old transaction out instead of fencing it.
func (r *streamsRun) killApp(loseState bool) {
	r.must(r.app.cmd.Process.Signal(syscall.SIGKILL))
	if <-r.app.exited; loseState {
		r.must(os.RemoveAll(r.stateDir))
	}
	r.startApp()
}

// feed writes random lines until stop is called, which returns how often each word was written.
func (r *streamsRun) feed() (stop func() map[string]int) {
	producer := r.ownClient(kgo.DefaultProduceTopic("lines"), kgo.ProducerLinger(0),
		kgo.RecordPartitioner(kgo.ManualPartitioner()))
	input := map[string]int{}
	write := func(line func() string) error {
		var records []*kgo.Record
		for p := range int32(wordPartitions) {
			records = append(records, &kgo.Record{Partition: p, Value: []byte(line())})
			for word := range strings.FieldsSeq(string(records[p].Value)) {
				input[word]++
			}
		}
		return producer.ProduceSync(r.ctx, records...).FirstErr()
	}
	feeding, cancel := context.WithCancel(r.ctx)
	done := make(chan error, 1)
	go func() {
		var err error
		for ; feeding.Err() == nil && err == nil; time.Sleep(25 * time.Millisecond) {
			err = write(func() string {
				return fmt.Sprintf("w%d w%d w%d w%d", rand.N(3), rand.N(10), rand.N(50), rand.N(50))
			})
		}
		done <- err
	}()
	return func() map[string]int {
		cancel()
		r.must(errors.Join(<-done, write(func() string { return lastLine })))
		return input
	}
}

func (r *streamsRun) watch(check func() error) {
	r.t.Helper()
	r.app.await(func() error {
		r.mu.Lock()
		defer r.mu.Unlock()
		return check()
	})
}

// awaitWork waits until the application is in full swing: it has sent two more commits, so that
// the first was answered, and the reader has seen new counts since then.
func (r *streamsRun) awaitWork(commit kmsg.Key) {
	r.t.Helper()
	commits, counts := r.proxy.count(commit)+2, 0
	r.watch(func() error {
		if r.proxy.count(commit) < commits {
			counts = r.seen.total()
		} else if r.seen.total() > counts {
			return nil
		}
		return fmt.Errorf("the application is stuck at %d counts", counts)
	})
}

// readCounts reads the output from its start to its high watermarks.
func (r *streamsRun) readCounts(level kgo.IsolationLevel) wordCounts {
	topic := kmsg.ListOffsetsRequestTopic{Topic: "counts"}
	for p := range int32(wordPartitions) {
		topic.Partitions = append(topic.Partitions,
			kmsg.ListOffsetsRequestTopicPartition{Partition: p, CurrentLeaderEpoch: -1, Timestamp: -1})
	}
	request := kmsg.ListOffsetsRequest{ReplicaID: -1, Topics: []kmsg.ListOffsetsRequestTopic{topic}}
	response, err := request.RequestWith(r.ctx, r.admin)
	r.must(err)
	ends, counts := map[int32]int64{}, wordCounts{}
	for _, p := range response.Topics[0].Partitions {
		r.must(kerr.ErrorForCode(p.ErrorCode))
		ends[p.Partition] = p.Offset
	}
	reader := r.ownClient(kgo.ConsumeTopics("counts"), kgo.FetchIsolationLevel(level),
		kgo.KeepControlRecords())
	defer reader.Close()
	for len(ends) > 0 {
		fetches := reader.PollFetches(r.ctx)
		r.must(fetches.Err())
		fetches.EachRecord(func(record *kgo.Record) {
			if counts.add(record); record.Offset+1 >= ends[record.Partition] {
				delete(ends, record.Partition)
			}
		})
	}
	return counts
}

// countThroughKills kills the broker and the application in turn, each at these moments, and
// returns the input once the application has counted it all and has stopped.
func (r *streamsRun) countThroughKills(moments []moment) (input map[string]int) {
	kills := 10
	if !testtier.Includes(testtier.Full) {
		kills = 1
	}
	stopFeeding := r.feed()
	for i := range kills {
		m := moments[i%len(moments)]
		for _, kill := range []func(){r.restart, func() { r.killApp(i%4 == 3) }} {
			r.awaitWork(moments[0].api)
			r.interrupt(r.app, m, func() {}, kill)
		}
	}
	r.awaitWork(moments[0].api)
	input = stopFeeding()
	r.watch(func() error {
		for word := range strings.FieldsSeq(lastLine) {
			if len(r.seen[word]) < wordPartitions {
				return fmt.Errorf("%s has the counts %v", word, r.seen[word])
			}
		}
		return nil
	})
	r.app.close()
	words := 0
	for _, count := range input {
		words += count
	}
	r.t.Logf("%d words, %d kills of the broker and %d of the application, %d commits", words, kills,
		kills, r.proxy.count(moments[0].api))
	return input
}

// The first moment of each list is a commit: the output is stored, but the input's offsets are not.
func TestStreamsCountsWordsThroughKills(t *testing.T) {
	if !allClients() {
		t.Skip("run: make test-transactions")
	}
	t.Parallel()
	t.Run("exactly_once_v2 is exact", func(t *testing.T) {
		t.Parallel()
		r := startStreamsRun(t, "exactly_once_v2")
		input := r.countThroughKills([]moment{{beforeRequest, kmsg.EndTxn},
			{duringRequest, kmsg.EndTxn}, {afterRequest, kmsg.Produce}, {beforeRequest, kmsg.EndTxn},
			{afterRequest, kmsg.EndTxn}, {duringRequest, kmsg.TxnOffsetCommit},
			{duringRequest, kmsg.Produce}, {afterRequest, kmsg.TxnOffsetCommit},
			{duringRequest, kmsg.EndTxn}, {beforeRequest, kmsg.TxnOffsetCommit}})
		committed, all := r.readCounts(kgo.ReadCommitted()), r.readCounts(kgo.ReadUncommitted())
		r.must(committed.check(input))
		r.watchedAll(input)
		if all.check(input) == nil {
			t.Error("the kills aborted no count")
		}
		r.wantRequests(protocol2)
		r.stop(t)
		wantVerified(t, r.dir)
		t.Logf("%d counts are committed and exact, and %d aborted", committed.total(),
			all.total()-committed.total())
	})
	t.Run("at_least_once counts too many", func(t *testing.T) {
		t.Parallel()
		r := startStreamsRun(t, "at_least_once")
		input := r.countThroughKills([]moment{{beforeRequest, kmsg.OffsetCommit},
			{afterRequest, kmsg.Produce}, {duringRequest, kmsg.OffsetCommit},
			{duringRequest, kmsg.Produce}, {afterRequest, kmsg.OffsetCommit}})
		counts, extra := r.readCounts(kgo.ReadCommitted()), 0
		for word, want := range input {
			if extra += len(counts[word]) - want; len(counts[word]) < want {
				t.Errorf("%s has only %d counts of %d", word, len(counts[word]), want)
			}
		}
		if counts.check(input) == nil {
			t.Error("the counts are exact, so the kills prove nothing")
		}
		t.Logf("%d counts too many", extra)
	})
}

// watchedAll fails unless the reader that ran through the kills has seen exact counts too.
func (r *streamsRun) watchedAll(input map[string]int) {
	r.t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.seen.check(input); err != nil {
		r.t.Errorf("the reader that ran through the kills:\n%v", err)
	}
}
