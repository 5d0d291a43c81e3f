package cluster

import (
	"encoding/json"
	"io"
	"strings"
	"testing"

	"kaenlog/engine/tool/audit"
)

const auditPrefix = "audit-"

// All have short timeouts, since Kafka waits them out in real time.
const (
	careless = "acks=1\nsession.timeout.ms=6000\nauto.commit.interval.ms=10000"
	strict   = "replication.factor=2\nmin.insync.replicas=2\nrequest.timeout.ms=2000\n" +
		"delivery.timeout.ms=4000"
	noRetries = "acks=all\nretries=0\nrequest.timeout.ms=2000"
)

// foundScripts returns what klog audit finds today, so a changed search needs new recordings.
func foundScripts(t *testing.T) (scripts []script) {
	for _, c := range []struct{ settings, problems string }{
		{careless, "lost duplicated reordered skipped repeated"},
		{strict, "unavailable"},
		{noRetries, "failed"},
	} {
		open := func(string) (io.ReadCloser, error) {
			return io.NopCloser(strings.NewReader(c.settings)), nil
		}
		var report struct {
			Problems map[string]struct{ Script string }
		}
		out := audit.Command(open).Run(strings.Fields("- --faults 1 --format json"))
		must(t, json.Unmarshal(out.Stdout, &report))
		for id := range strings.FieldsSeq(c.problems) {
			text := report.Problems[id].Script
			scripts = append(scripts, script{auditPrefix + id, text, turn(text)})
		}
	}
	return scripts
}
