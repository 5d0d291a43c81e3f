package storytest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/batch"
)

// checkTransactions checks what must hold of the transactions after every event.
func (s State) checkTransactions() error {
	for _, r := range s["replicas"] {
		if _, has := r["lastStable"]; len(s["producers"]) > 0 && !has ||
			r.number("lastStable") > r.number("highWatermark") {
			return fmt.Errorf("the last stable offset of %v", r)
		}
	}
	for id, t := range s["transactions"] {
		partitions, state := t["partitions"].([]any), t.Text("state")
		isDecided := strings.HasPrefix(state, "Prepare")
		for _, p := range t["marked"].([]any) {
			if !isDecided || !slices.Contains(partitions, p) {
				return fmt.Errorf("%v is marked in %v", p, t)
			}
		}
		pending := s.Where("pendingCommits", "transaction", id)
		if (state == "Ongoing") != (t["deadlineMs"] != nil) ||
			pending != nil && t["offsets"] != "added" ||
			state != "Ongoing" && !isDecided && (len(partitions) > 0 || t["offsets"] != "none") {
			return fmt.Errorf("the transaction %v has the pending offsets %v", t, pending)
		}
	}
	return nil
}

// markerOf returns "commit" or "abort" for the record of a control batch.
func markerOf(r *batch.Record) string { return []string{"abort", "commit"}[r.Key[3]] }

// checkOutcomes compares the outcome of each intact copy with the next marker in the files.
func (s State) checkOutcomes(replica string, files map[string][]byte) error {
	var all []batch.Batch
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if log := strings.TrimSuffix(name, ".deleted"); strings.HasSuffix(log, ".log") {
			for _, b := range intactBatches(log, files[name]) {
				all = append(all, b)
			}
		}
	}
	want, next := map[int64]any{}, map[int64]string{} // by offset; by producer id
	for _, b := range slices.Backward(all) {
		for it := b.Records(); b.IsTransactional() && it.Next(); {
			if b.IsControl() {
				next[b.ProducerID()] = markerOf(it.Record())
				continue
			}
			outcomes := map[string]string{"": "open", "commit": "committed", "abort": "aborted"}
			want[b.OffsetOf(it.Record())] = outcomes[next[b.ProducerID()]]
		}
	}
	for _, c := range s.Where("copies", "replica", replica) {
		isIntact := c["standing"] == "cached" || c["standing"] == "synced"
		if outcome := want[c.number("offset")]; isIntact && c["outcome"] != outcome {
			return fmt.Errorf("the copy %v is %v in the files", c, outcome)
		}
	}
	return nil
}
