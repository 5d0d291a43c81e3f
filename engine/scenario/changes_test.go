package scenario

import (
	"encoding/json"
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/batch"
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
	histories := rapid.Custom(func(t *rapid.T) string {
		return runClusterHistory(t, "epoch").script()
	})
	for seed := range 150 {
		script := histories.Example(seed)
		s := Play([]byte(script), Options{JSON: true})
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
			for _, segment := range n.Segments() {
				data, _ := n.ReadFile(segment.Name())
				want[segment.Name()] = nil
				for pos, b := range batches(data) {
					want[segment.Name()] = append(want[segment.Name()], reportedBatch{segment.Name(),
						int64(pos), b.Size(), b.BaseOffset(), sendOf(t, s, b)})
				}
			}
			if fmt.Sprint(got) != fmt.Sprint(want) {
				t.Fatalf("%s: got %v, want %v after\n%s", n.Name, got, want, script)
			}
		}
	}
}

func sendOf(t *testing.T, s *Session, b batch.Batch) int64 {
	n := s.origins[origin{b.LeaderEpoch(), b.BaseOffset()}]
	if sent := s.sends[n-1].batches[0].bytes; sent.LastOffsetDelta() != b.LastOffsetDelta() ||
		sent.BaseSequence() != b.BaseSequence() {
		t.Fatalf("the batch at %d is not from send %d", b.BaseOffset(), n)
	}
	return int64(n)
}
