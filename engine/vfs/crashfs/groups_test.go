package crashfs_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix for the group coordinator: from its first use to the deletion of a group.

var cooks = group.Identity{Group: "cooks", MemberID: "ann"}

type groupStep func(*broker.Broker, *broker.Coordinator) error

// groupSteps each end with an answer to a client. A crash leaves the state after a whole step.
var groupSteps = []groupStep{
	commitBoth(group.Identity{Group: "cooks"}, -1, 1),
	func(b *broker.Broker, c *broker.Coordinator) error {
		j := &group.Join{Group: "cooks", ProtocolType: "consumer",
			Protocols: []group.Protocol{{Name: "range"}}, SessionTimeoutMs: 1000,
			RebalanceTimeoutMs: 1000, Done: func() {}}
		c.Join(j)
		c.Poll()
		s := &group.Sync{Identity: cooks, Generation: 1, Done: func() {},
			Assignments: map[string][]byte{"ann": []byte("both")}}
		c.Sync(s)
		return errors.Join(j.Result.Err, s.Result.Err)
	},
	commitBoth(cooks, 1, 2),
	func(_ *broker.Broker, c *broker.Coordinator) error {
		_, err := c.Compact()
		return err
	},
	func(_ *broker.Broker, c *broker.Coordinator) error {
		return c.Leave("cooks", []group.Leaver{{MemberID: "ann"}})
	},
	func(b *broker.Broker, _ *broker.Coordinator) error { return deleteTopic(b) },
	func(b *broker.Broker, _ *broker.Coordinator) error {
		_, err := b.CreateTopic(topic, 2, nil, false)
		return err
	},
	commitBoth(group.Identity{Group: "cooks"}, -1, 3),
	consumerHeartbeat("bob", group.JoinEpoch), // the group changes its protocol
	consumerHeartbeat("bob", group.LeaveEpoch),
	func(_ *broker.Broker, c *broker.Coordinator) error { return c.Delete("cooks") },
}

func consumerHeartbeat(memberID string, epoch int32) groupStep {
	return func(_ *broker.Broker, c *broker.Coordinator) error {
		_, err := c.ConsumerHeartbeat(&group.ConsumerHeartbeat{Epoch: epoch, Topics: []string{topic},
			Group: "cooks", MemberID: memberID, Owned: []group.TopicPartitions{}})
		return err
	}
}

func commitBoth(id group.Identity, generation int32, offset int64) groupStep {
	return func(_ *broker.Broker, c *broker.Coordinator) error {
		req := &group.Commit{Identity: id, Generation: generation, Offsets: []group.Offset{
			{Topic: topic, Offset: offset},
			{Topic: topic, Index: 1, Offset: offset}}}
		c.Commit(req)
		return errors.Join(req.Offsets[0].Err, req.Offsets[1].Err)
	}
}

// runGroupSteps runs the steps until one fails, and returns how many have not.
func runGroupSteps(b *broker.Broker, after func()) (done int) {
	c, err := b.Coordinator()
	for ; err == nil && done < len(groupSteps) && groupSteps[done](b, c) == nil; done++ {
		after()
	}
	return done
}

// groupOf describes what a client can learn about the group, and whether its topic exists.
func groupOf(t *testing.T, b *broker.Broker) string {
	c, err := b.Coordinator()
	if err != nil {
		t.Fatal(err)
	}
	offsets, err := c.Committed("cooks", nil)
	if err != nil {
		t.Fatal(err)
	}
	d, _ := c.Describe("cooks")
	described, err := json.Marshal(d)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(string(described), offsets, b.Metadata().Topic(topic) != nil)
}

func TestAGroupAndItsOffsetsSurviveEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	b := withTopic(t, disk(crashfs.New()))
	states := []string{groupOf(t, b)}
	done := runGroupSteps(b, func() { states = append(states, groupOf(t, b)) })
	if done < len(groupSteps) {
		t.Fatalf("step %d fails", done)
	}
	seen := map[string]string{}
	for _, dies := range []bool{true, false} {
		for n, more := 0, true; more; n += stride {
			f := crashfs.New()
			fsys := vfstest.Wrap(disk(f))
			b := withTopic(t, fsys)
			happened := interrupt(f, fsys, n, dies)
			done := runGroupSteps(b, func() {})
			more = happened()
			allowed := states[done:min(done+2, len(states))]
			for after := range nameCrashes(f) {
				key := look(t, after)
				if _, ok := seen[key]; !ok {
					b, err := openRoot(t, disk(after))
					if err != nil {
						t.Fatalf("%v; %s", err, after.Origin())
					}
					seen[key] = groupOf(t, b)
				}
				if !slices.Contains(allowed, seen[key]) {
					t.Fatalf("call %d, dies %v: %q, want one of %q; %s", n, dies, seen[key], allowed,
						after.Origin())
				}
			}
		}
	}
	t.Log(len(seen), "distinct crashes")
}
