package compat

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"kaenlog/scripts/doctable"
)

// area is a part of the product, with the names of its exceptions separated by spaces.
type area struct{ name, exceptions string }

// corrections lists each exception under the last format version that had the wrong result. The
// upgrade notes have a table for each version, so that whoever upgrades can skip the older ones.
var corrections = map[int][]area{
	6: {
		{"the workshop", "workshop-verdicts"},
		{"`klog audit`", "audit-extra-clients audit-merges audit-topic-config"},
		{"the Go packages", "invalid-paths"},
	},
	5: {
		{"`klog audit`", "audit-empty-file audit-reading audit-retries"},
		{"Kafka mode", "client-logs unstored-dead-letters headline-hot-partition headline-stale-reset"},
		{"embedding", "incident-pairs printed-rates slider-steps"},
	},
	4: {
		{"`klog audit`", "audit-clients audit-parts audit-refusals audit-replicas audit-unknown"},
		{"`klog play`", "prompt-reset"},
		{"Kafka mode", "added-partitions cleaning-timers cooperative-backlog default-assignors " +
			"dropped-member-backlog fault-rule-names innocent-records later-waits"},
		{"embedding", "mdx-check settings-button"},
	},
	3: {
		{"`klog serve`", "lost-settings storage-errors"},
		{"scenarios", "early-limits whole-election"},
		{"embedding", "silent-elements"},
	},
	2: {
		{"`klog serve`", "full-disk produce-timestamps transactions wire-answers"},
		{"logs", "compaction-range emptied-segment fetch-after-roll saved-log-start " +
			"snapshot-timestamps unreadable-compression"},
		{"log repair", "salvage-swap verify-startup"},
		{"scenarios", "long-dash-options operations-limit reelected-leader"},
		{"embedding", "exercise-goals"},
	},
}

// upgradeNotes returns the page with a version's notes. Release 1.0.0 is version 6.
func upgradeNotes(version int) string {
	if version < 6 {
		return "scripts/compat/testdata/README.md"
	}
	return "compatibility.md"
}

func TestEachExceptionHasAReasonAndAmendsOnlyResults(t *testing.T) {
	for _, e := range readExceptions(t) {
		for _, p := range e.patches {
			if _, err := os.Stat("testdata/" + p.Name); err != nil || !correctable.MatchString(p.Name) {
				t.Errorf("exception %s: %s is not a record of results", e.name, p.Name)
			}
		}
		if e.reason == "" {
			t.Errorf("exception %s needs a reason", e.name)
		}
	}
}

func TestManualTables(t *testing.T) {
	unlisted := map[string]exception{}
	for _, e := range readExceptions(t) {
		unlisted[strings.TrimSuffix(e.name, ".txtar")] = e
	}
	for version, areas := range corrections {
		table := doctable.Table{{"area", "corrected result"}}
		for _, a := range areas {
			for _, name := range strings.Fields(a.exceptions) {
				e, found := unlisted[name]
				if !found {
					t.Fatalf("corrections has %s twice, or there is no such exception", name)
				}
				delete(unlisted, name)
				table.Add(a.name, e.reason)
			}
		}
		doctable.Check(t, upgradeNotes(version), fmt.Sprint("exceptions-", version), table.String())
	}
	for name := range unlisted {
		t.Errorf("add the exception %s to corrections in manual_test.go", name)
	}
}
