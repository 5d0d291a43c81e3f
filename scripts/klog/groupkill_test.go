//go:build linux || darwin

package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/testtier"
)

const (
	killPartitions = 10
	pollRecords    = 20 // a member processes at most this many between two commits
)

// ledger is what the members of a group have done, and been told.
type ledger struct {
	mu       sync.Mutex
	seen     map[string]bool
	repeats  int
	acked    [killPartitions]int64 // the highest acknowledged commit
	commits  int                   // acknowledged
	failed   int                   // commits that were refused, or never answered
	inFlight int                   // commits that await their answer

	generations map[int32]bool // in which a member was assigned partitions
}

func (l *ledger) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

// noteProcessed needs the lock.
func (l *ledger) noteProcessed(value string) {
	if l.seen[value] {
		l.repeats++
	}
	l.seen[value] = true
}

// lostCommits reports the partitions whose stored offset is below an acknowledged one.
func (l *ledger) lostCommits(stored []int64) (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for p, acked := range l.acked {
		if acked > max(stored[p], 0) {
			err = errors.Join(err, fmt.Errorf("partition %d: offset %d was acknowledged, but %d is stored",
				p, acked, stored[p]))
		}
	}
	return err
}

// killClient is what the members of a killRun are: franz-go in this process, or a driver.
type killClient struct {
	balancer kgo.GroupBalancer // of franz-go
	driver   string
}

// killRun is a group of members that process each record and then commit it.
type killRun struct {
	*testGroup
	ledger
	killClient
	produced int       // records in each partition
	members  []*member // oldest first
	running  sync.WaitGroup

	// franz-go cannot connect while gate is locked, so a new commit cannot hide a lost one.
	gate sync.RWMutex
}

type member struct {
	leave func() // it closes its client, which leaves the group
	kill  func() // its connections close for good, as those of a killed process do
}

func startKillRun(t *testing.T, protocol string, client killClient) *killRun {
	r := &killRun{killClient: client, testGroup: serveGroupFor(t, 8*time.Minute, killPartitions,
		"--quiet", "--config", "group.min.session.timeout.ms=100",
		"--config", "group.consumer.heartbeat.interval.ms=100",
		"--config", "group.consumer.session.timeout.ms=3000")}
	r.protocol, r.seen, r.generations = protocol, map[string]bool{}, map[int32]bool{}
	t.Cleanup(r.running.Wait)
	r.createTopics(killPartitions, "t")
	return r
}

// produceUpTo fills the topic until it has this many records.
func (r *killRun) produceUpTo(records int) {
	r.produce(r.produced, records/killPartitions)
	r.produced = records / killPartitions
}

func (r *killRun) join() {
	if r.driver != "" {
		r.joinDriver()
		return
	}
	alive, kill := context.WithCancel(r.ctx)
	staying, leave := context.WithCancel(alive)
	dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
		r.gate.RLock()
		defer r.gate.RUnlock()
		if alive.Err() != nil {
			return nil, alive.Err()
		}
		conn, err := new(net.Dialer).DialContext(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(alive, func() { conn.Close() })
		return mortalConn{conn, alive}, nil
	}
	options := []kgo.Opt{kgo.SeedBrokers(r.addr), kgo.Dialer(dial), kgo.WithContext(alive),
		kgo.ConsumerGroup("g"), kgo.ConsumeTopics("t"), kgo.Balancers(r.balancer),
		kgo.DisableAutoCommit(), kgo.BlockRebalanceOnPoll(),
		kgo.SessionTimeout(time.Second), kgo.HeartbeatInterval(50 * time.Millisecond),
		kgo.FetchMaxWait(100 * time.Millisecond), kgo.MetadataMinAge(10 * time.Millisecond),
		kgo.RetryBackoffFn(func(int) time.Duration { return 10 * time.Millisecond }),
		kgo.OnPartitionsAssigned(func(_ context.Context, c *kgo.Client, _ map[string][]int32) {
			_, generation := c.GroupMetadata()
			r.locked(func() { r.generations[generation] = true })
		})}
	if r.protocol == consumerProtocol {
		options = append(options, kgo.ServerSideBalancer())
	}
	client, err := kgo.NewClient(options...)
	r.members = append(r.members, &member{leave, kill})
	r.must(err)
	r.running.Go(func() {
		defer client.CloseAllowingRebalance()
		for staying.Err() == nil {
			r.process(alive, client, client.PollRecords(staying, pollRecords).Records())
			client.AllowRebalance()
		}
	})
}

// mortalConn writes nothing once alive has ended.
type mortalConn struct {
	net.Conn
	alive context.Context
}

func (c mortalConn) Write(p []byte) (int, error) {
	if c.alive.Err() != nil {
		return 0, net.ErrClosed
	}
	return c.Conn.Write(p)
}

func (r *killRun) process(ctx context.Context, client *kgo.Client, records []*kgo.Record) {
	if len(records) == 0 {
		return
	}
	offsets := map[int32]kgo.EpochOffset{}
	r.locked(func() {
		for _, record := range records {
			r.noteProcessed(string(record.Value))
			offsets[record.Partition] = kgo.EpochOffset{Epoch: record.LeaderEpoch,
				Offset: record.Offset + 1}
		}
	})
	time.Sleep(time.Millisecond) // the work, which a killed member leaves uncommitted
	r.locked(func() { r.inFlight++ })
	client.CommitOffsetsSync(ctx, map[string]map[int32]kgo.EpochOffset{"t": offsets},
		func(_ *kgo.Client, _ *kmsg.OffsetCommitRequest, response *kmsg.OffsetCommitResponse, err error) {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.inFlight--
			acked := false
			for i := 0; err == nil && i < len(response.Topics); i++ {
				for _, p := range response.Topics[i].Partitions {
					if p.ErrorCode == 0 {
						r.acked[p.Partition] = max(r.acked[p.Partition], offsets[p.Partition].Offset)
						acked = true
					}
				}
			}
			if acked {
				r.commits++
			} else {
				r.failed++
			}
		})
}

// awaitProgress waits until this many distinct records are processed, and more than this many
// commits acknowledged.
func (r *killRun) awaitProgress(records, commits int) {
	r.t.Helper()
	r.await(func() (err error) {
		r.locked(func() {
			if len(r.seen) < records || r.commits <= commits {
				err = fmt.Errorf("%d of %d records are processed, with %d commits", len(r.seen), records,
					r.commits)
			}
		})
		return err
	})
}

// killBroker kills and restarts the broker, and compares its offsets with the acknowledged ones.
// It calls killed while the broker is down.
func (r *killRun) killBroker(killed func()) error {
	r.gate.Lock()
	defer r.gate.Unlock()
	r.end(syscall.SIGKILL)
	killed()
	if r.driver != "" {
		err := r.lostCommits(r.committedInCopy())
		r.start()
		return err
	}
	r.start()
	return r.lostCommits(r.committed())
}

// change applies changes to the membership, such as "kill join". The oldest member goes first.
func (r *killRun) change(changes string) {
	for change := range strings.FieldsSeq(changes) {
		switch change {
		case "join":
			r.join()
			continue
		case "leave":
			r.members[0].leave()
		case "kill":
			r.members[0].kill()
		}
		r.members = r.members[1:]
	}
}

// consumeThroughKills lets the group process one share of the records for each kill, and a last
// one. Within a share the membership changes, the broker is killed, and the group settles.
func consumeThroughKills(r *killRun, records, kills int) {
	t := r.t
	r.change("join join join")
	changes := []string{"kill join", "leave", "join", "", "kill", "leave join join"}
	done := map[string]int{}
	share, duringWork, duringCommit := records/(kills+1), 0, 0
	for i := range kills {
		r.awaitMembers(len(r.members))
		var processed, commits int
		r.locked(func() { processed, commits = len(r.seen), r.commits })
		r.produceUpTo((i + 1) * share)
		r.awaitProgress(processed+share/10, commits)
		r.change(changes[i%len(changes)])
		for change := range strings.FieldsSeq(changes[i%len(changes)]) {
			done[change]++
		}
		r.awaitProgress(i*share+share/10+rand.N(share/2), commits)
		r.locked(func() { duringCommit += min(r.inFlight, 1) })
		r.must(r.killBroker(func() { r.locked(func() { processed = len(r.seen) }) }))
		if processed < r.produced*killPartitions {
			duringWork++
		}
	}
	r.awaitMembers(len(r.members))
	r.produceUpTo(records)
	r.awaitProgress(records, 0)
	r.change(strings.Repeat("leave ", len(r.members)))
	r.running.Wait()
	r.awaitMembers(0)
	r.must(r.lostCommits(r.committed()))
	for offset := range records / killPartitions {
		for p := range int32(killPartitions) {
			if value := values(offset, p)[0]; !r.seen[value] {
				t.Fatalf("record %s was never processed", value)
			}
		}
	}
	r.stop(t)
	wantVerified(t, r.dir)
	if kills > 1 && duringWork == 0 {
		t.Error("the group was idle at every kill")
	}
	t.Logf("%d records, %d repeats; %d kills of the broker, %d with records waiting; members: "+
		"%d joined, %d left, %d killed; commits: %d acknowledged, %d failed", len(r.seen), r.repeats,
		kills, duringWork, done["join"], done["leave"], done["kill"], r.commits, r.failed)
	if r.driver == "" {
		t.Logf("%d kills during a commit; %d rebalances", duringCommit, len(r.generations))
	}
}

func TestGroupLosesNoRecordAndNoCommitThroughKills(t *testing.T) {
	t.Parallel()
	clients := map[string]killClient{"cooperative-sticky": {balancer: kgo.CooperativeStickyBalancer()}}
	if allClients() {
		clients["range"] = killClient{balancer: kgo.RangeBalancer()}
	}
	runThroughKills(t, classicProtocol, clients)
}

func TestGroupWithTheConsumerProtocolLosesNothingThroughKills(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	clients := map[string]killClient{"franz-go-uniform": {balancer: kgo.StickyBalancer()}}
	if allClients() {
		clients["franz-go-range"] = killClient{balancer: kgo.RangeBalancer()}
		clients["java"] = killClient{driver: "java"}
		clients["confluent-kafka"] = killClient{driver: "confluent-kafka"}
	}
	runThroughKills(t, consumerProtocol, clients)
}

func runThroughKills(t *testing.T, protocol string, clients map[string]killClient) {
	records, kills := 2000, 1
	if allClients() {
		records, kills = 100_000, 20
	}
	for name, client := range clients {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			consumeThroughKills(startKillRun(t, protocol, client), records, kills)
		})
	}
}

func TestGroupKillCheckNoticesALostCommit(t *testing.T) {
	t.Parallel()
	wantLostCommitNoticed(startKillRun(t, classicProtocol, killClient{balancer: kgo.RangeBalancer()}))
	if allClients() {
		for _, driver := range []string{"java", "confluent-kafka"} {
			wantLostCommitNoticed(startKillRun(t, consumerProtocol, killClient{driver: driver}))
		}
	}
}

func wantLostCommitNoticed(r *killRun) {
	r.produceUpTo(100)
	r.join()
	r.awaitProgress(1, 0)
	err := r.killBroker(func() {
		r.change("kill") // a member of the consumer protocol fails if its group has vanished
		log := filepath.Join(r.dir, "__consumer_offsets-0", "00000000000000000000.log")
		r.must(os.Truncate(log, 0))
	})
	if err == nil || !strings.Contains(err.Error(), "was acknowledged, but -1 is stored") {
		r.t.Errorf("with the commits removed from the log, the check returned %v", err)
	}
}
