package run

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

type progressReport struct {
	line    int
	done    float64
	warning string
}

type progressReports []progressReport

func (r *progressReports) Progress(line int, done float64, warning string) {
	*r = append(*r, progressReport{line, done, warning})
}

func (r progressReports) firstWarning() int {
	return slices.IndexFunc(r, func(each progressReport) bool { return each.warning != "" })
}

// playMonitored plays a script within a 128th of the usual limits on events and output.
func playMonitored(script string) (*Session, progressReports) {
	var reports progressReports
	s := Play([]byte(script), Options{MaxBytes: MaxBytes / 128, Monitor: &reports})
	return s, reports
}

const stuckConsumer = "config mode=kafka\nsend bad\n" +
	"consumer ann --group cooks auto.offset.reset=earliest --fail-on bad\n"

func TestASteadyLoopGetsAWarningLongBeforeItsRefusal(t *testing.T) {
	for name, c := range map[string]struct{ script, limit string }{
		"one wait":          {stuckConsumer + "wait 7d\n", "events"},
		"many waits":        {stuckConsumer + strings.Repeat("wait 10m\n", 1000), "events"},
		"no cure":           {stuckConsumer + "wait 20m\nheal\nsend tea\nwait 7d\n", "events"},
		"repeated commands": {stuckConsumer + strings.Repeat("heal\nwait 5m\n", 1000), "events"},
		"step mode":         {"send a b c d e f\n" + strings.Repeat("show batch 0\n", 9000), "output"},
	} {
		s, reports := playMonitored(c.script)
		if len(s.Errors) != 1 || s.Errors[0].Code != CodeLimit {
			t.Fatalf("%s: errors %v, want a limit", name, s.Errors)
		}
		first := reports.firstWarning()
		if first < 0 || first > len(reports)/10 ||
			!strings.Contains(reports[first].warning, "limit on "+c.limit) {
			t.Errorf("%s: the first warning is report %d of %d: %v", name, first, len(reports), reports[:4])
		}
	}
}

func TestAScriptThatFitsGetsProgressAndNoWarning(t *testing.T) {
	for name, script := range map[string]string{
		"a short loop":       stuckConsumer + "wait 20m\n",
		"a loop that ends":   stuckConsumer + "wait 20m\nkill ann\nwait 10m\n",
		"a burst, then rest": "config mode=kafka\nload 30/s\nwait 10s\nload 0\nwait 1h\n",
		"step mode":          strings.Repeat("send tea\n", 500),
		"waits at the end": strings.Repeat("send tea\n", 400) + "wait 1s\n" +
			strings.Repeat("send tea\n", 100) + "wait 8d\n",
	} {
		s, reports := playMonitored(script)
		if len(s.Errors) > 0 || len(reports) < 2 || reports.firstWarning() >= 0 {
			t.Fatalf("%s: errors %v, reports %v", name, s.Errors, reports)
		}
		for i, r := range reports[1:] {
			if r.line < reports[i].line || r.done < reports[i].done || r.done > 1 {
				t.Errorf("%s: %v follows %v", name, r, reports[i])
			}
		}
	}
}

func TestAMonitorChangesNoResult(t *testing.T) {
	script := []byte(stuckConsumer + "wait 7d\n")
	o := Options{MaxBytes: MaxBytes / 512, JSON: true, Story: true}
	want := Play(script, o).JSON()
	o.Monitor = &progressReports{}
	if !bytes.Equal(Play(script, o).JSON(), want) {
		t.Error("the JSON differs")
	}
}
