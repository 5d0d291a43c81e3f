package run

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/testtier"
)

type reportedBatch struct {
	File                         string
	Pos, Size, BaseOffset, Batch int64
}

type reportedBroker struct {
	Removed  []string
	Batches  []reportedBatch
	Segments []struct {
		File      string
		Size      int64
		Rewritten bool
	}
}

// apply updates a picture of the log, by file, as klog.d.mts describes.
func (b reportedBroker) apply(files map[string][]reportedBatch) {
	clip := func(file string, size int64) {
		kept := files[file]
		for len(kept) > 0 && kept[len(kept)-1].Pos+kept[len(kept)-1].Size > size {
			kept = kept[:len(kept)-1]
		}
		files[file] = kept
	}
	for _, file := range b.Removed {
		delete(files, file)
	}
	for _, s := range b.Segments {
		if s.Rewritten {
			clip(s.File, 0)
		}
	}
	for _, added := range b.Batches {
		clip(added.File, added.Pos)
		files[added.File] = append(files[added.File], added)
	}
	for _, s := range b.Segments {
		clip(s.File, s.Size)
	}
}

func TestTheStepsAddUpToEachBrokersLog(t *testing.T) {
	testtier.Require(t, testtier.CI)
	histories := rapid.Custom(func(t *rapid.T) string {
		return runClusterHistory(t, "epoch").script()
	})
	for seed := range 150 {
		script := histories.Example(seed)
		s, origins := playWithOrigins(t, script)
		var result struct {
			Steps []struct{ Brokers []reportedBroker }
		}
		if err := json.Unmarshal(s.JSON(), &result); err != nil {
			t.Fatal(err)
		}
		for _, node := range s.cluster.Nodes() {
			n := node.Replica(s.cluster.Leader().Partition)
			got, want := map[string][]reportedBatch{}, map[string][]reportedBatch{}
			for _, step := range result.Steps[3:] { // config has no brokers yet
				step.Brokers[n.ID].apply(got)
			}
			for _, segment := range segmentsOf(n) {
				data, _ := n.ReadFile(segment.Name())
				want[segment.Name()] = nil
				for pos := int64(0); pos < int64(len(data)); pos += batch.Batch(data[pos:]).Size() {
					b := batch.Batch(data[pos:])
					want[segment.Name()] = append(want[segment.Name()], reportedBatch{segment.Name(),
						pos, b.Size(), b.BaseOffset(), sendOf(t, s, origins, b)})
				}
			}
			if fmt.Sprint(got) != fmt.Sprint(want) {
				t.Fatalf("%s: got %v, want %v after\n%s", n.Name, got, want, script)
			}
		}
	}
}

// origin identifies a batch on all replicas of a partition.
type origin struct {
	epoch int32
	base  int64
}

// playWithOrigins also returns the send of each batch that a leader of orders-0 has written.
func playWithOrigins(t *testing.T, script string) (*Session, map[origin]int) {
	s, origins := New(Options{JSON: true}), map[origin]int{}
	for line := range strings.SplitSeq(script, "\n") {
		s.last.batches = nil
		if _, err := s.RunLine(line); err != nil {
			t.Fatalf("%v in\n%s", err, script)
		}
		for _, b := range s.last.batches {
			if b.Partition == s.cluster.Leader().Partition && b.Written.Size > 0 {
				origins[origin{b.Partition.Epoch, b.Assigned.Base}] = s.last.send.Number
			}
		}
	}
	return s, origins
}

func sendOf(t *testing.T, s *Session, origins map[origin]int, b batch.Batch) int64 {
	n := origins[origin{b.LeaderEpoch(), b.BaseOffset()}]
	sent := s.inStepMode().step.Sends()[n-1].Batches[0].Records
	if sent.LastOffsetDelta() != b.LastOffsetDelta() ||
		sent.BaseSequence() != b.BaseSequence() {
		t.Fatalf("the batch at %d is not from send %d", b.BaseOffset(), n)
	}
	return int64(n)
}
