package crashfs_test

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"testing"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix for changes to a topic. root_test.go has its creation.

// topicChanges list the steps of each change. A crash must leave the state after a whole step.
var topicChanges = map[string][]func(*broker.Broker) error{
	"delete, and create again": {deleteTopic, func(b *broker.Broker) error {
		_, err := b.CreateTopic(topic, 1, nil, false)
		return err
	}},
	"add partitions": {func(b *broker.Broker) error { return b.AddPartitions(topic, 4, false) }},
	"alter": {func(b *broker.Broker) error {
		return b.AlterTopic(topic, func([]meta.Override) ([]meta.Override, error) {
			return []meta.Override{{Name: "retention.ms", Text: "5"}, {Name: "segment.ms", Text: "7"}}, nil
		}, false)
	}},
	"delete records": {deleteRecords(1), deleteRecords(broker.Latest)},
}

func deleteTopic(b *broker.Broker) error { return b.DeleteTopic(b.Metadata().Topic(topic).ID) }

func deleteRecords(offset int64) func(*broker.Broker) error {
	return func(b *broker.Broker) error {
		_, err := b.DeleteRecords(b.Partitions()[1].ID(), offset)
		return err
	}
}

// withTopic returns a broker whose topic has two partitions with a batch each.
func withTopic(t *testing.T, fsys vfs.FS) *broker.Broker {
	b, err := openRoot(t, fsys)
	if err == nil {
		_, err = b.CreateTopic(topic, 2, overrides, false)
	}
	for _, e := range produce(b, numbered(t, 0), numbered(t, 0)) {
		err = errors.Join(err, e.Err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// topicsOf describes all that a client can learn about a broker's topics.
func topicsOf(b *broker.Broker) (text string) {
	for _, t := range b.Metadata().Topics() {
		text += fmt.Sprintf("%s %x %v:", t.Name, t.ID, t.Overrides())
		for _, m := range t.Partitions() {
			log := b.Partition(m.ID()).Log
			text += fmt.Sprintf(" %d..%d %v", log.Start(), log.LogEnd(), log.ProducerIDs())
		}
	}
	return text
}

// reopenedTopics starts a broker on f, which must then hold nothing of a deleted topic.
func reopenedTopics(t *testing.T, f *crashfs.FS) string {
	b, err := openRoot(t, disk(f))
	if err != nil {
		t.Fatalf("%v; %s", err, f.Origin())
	}
	files, _ := disk(f).ReadDir(path.Dir(where))
	for _, file := range files {
		if kafkafmt.IsDeletedTopicFile(file.Name) ||
			file.Name == meta.PartitionName(topic, 1) && len(b.Partitions()) < 2 {
			t.Fatalf("%s is left; %s", file.Name, f.Origin())
		}
	}
	return topicsOf(b)
}

func TestAChangeToATopicSurvivesEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	for name, steps := range topicChanges {
		t.Run(name, func(t *testing.T) {
			b := withTopic(t, disk(crashfs.New()))
			states := []string{topicsOf(b)}
			for _, step := range steps {
				if err := step(b); err != nil || slices.Contains(states, topicsOf(b)) {
					t.Fatalf("a step changes nothing: %v", err)
				}
				states = append(states, topicsOf(b))
			}
			seen := map[string]string{}
			for _, dies := range []bool{true, false} {
				for n := 0; interruptChange(t, steps, states, n, dies, seen); n += stride {
				}
			}
			t.Log(len(seen), "distinct crashes")
		})
	}
}

// interruptChange checks the crashes after call n has failed, and reports whether there was one.
func interruptChange(t *testing.T, steps []func(*broker.Broker) error, states []string, n int,
	dies bool, seen map[string]string) bool {
	f := crashfs.New()
	fsys := vfstest.Wrap(disk(f))
	b, done := withTopic(t, fsys), 0
	happened := interrupt(f, fsys, n, dies)
	for done < len(steps) && steps[done](b) == nil {
		done++
	}
	more := happened()
	if got := topicsOf(b); got != states[done] {
		t.Fatalf("call %d: after %d steps the broker has %q, want %q", n, done, got, states[done])
	}
	allowed := states[done:min(done+2, len(states))]
	for after := range nameCrashes(f) {
		key := fmt.Sprint(look(t, after))
		if _, ok := seen[key]; !ok {
			seen[key] = reopenedTopics(t, after)
		}
		if !slices.Contains(allowed, seen[key]) {
			t.Fatalf("call %d, dies %v: %q, want one of %q; %s", n, dies, seen[key], allowed,
				after.Origin())
		}
	}
	if dies { // a restart without a power cut, and then a power cut
		first := reopenedTopics(t, f)
		if second := reopenedTopics(t, f.Crash(nil)); !slices.Contains(allowed, first) ||
			second != first {
			t.Fatalf("call %d: %q and then %q, want one of %q", n, first, second, allowed)
		}
	}
	return more
}
