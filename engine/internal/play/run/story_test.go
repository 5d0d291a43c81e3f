package run

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

func storyOf(t testing.TB, s *Session) storytest.Story {
	_, story, _ := bytes.Cut(s.JSON(), []byte(`,"story":`))
	return storytest.Parse(t, story)
}

// truth is what a cluster holds at one moment.
type truth struct {
	files map[string]map[string][]byte // by replica and name
	facts []string
}

// truthOf reads the files, and asks the running brokers for what is only in memory.
func truthOf(s *probe) (all truth) {
	all.files = map[string]map[string][]byte{}
	fact := func(args ...any) { all.facts = append(all.facts, fmt.Sprintln(args...)) }
	for _, n := range s.cluster.Nodes() {
		fact("broker", n.Name, n.Up(), n.Isolated)
		for _, r := range n.Replicas() {
			id := n.Name + "/" + r.Partition.Name()
			all.files[id] = map[string][]byte{}
			entries, _ := r.Files()
			for _, e := range entries {
				if strings.Contains(e.Name, ".log") {
					all.files[id][e.Name], _ = r.ReadFile(e.Name)
				}
			}
			replicaFacts(r, id, fact)
		}
	}
	for _, c := range s.inStepMode().consumers {
		for p, position := range c.Positions {
			fact("consumer", "consumer:"+c.Name, c.Group, p.Name(), position,
				committedOffset(s.Session, c.Group, p))
		}
		read, polled := s.read[c.Self()], c.Polled
		for i, r := range read[len(read)-len(polled):] {
			fact("polled", "consumer:"+c.Name, r.partition, r.Offset, string(polled[i].Value))
		}
	}
	groupFacts(s, fact)
	transactionFacts(s.Session, fact)
	slices.Sort(all.facts)
	all.facts = slices.Compact(all.facts) // after a reset, a consumer may poll a record again
	return all
}

func replicaFacts(r *sim.Replica, id string, fact func(...any)) {
	if offsets, err := r.Offsets(); err == nil {
		fact("offsets", id, offsets.Start, offsets.End, offsets.HighWatermark)
	} else {
		fact("offsets", id, "unknown")
	}
	for _, segment := range segmentsOf(r) {
		if segment.Unsynced() > 0 {
			fact("unsynced", id, segment.Unsynced())
		}
	}
	if p := r.Partition; r.Leads() {
		fact("leader", p.Name(), "broker:"+r.Name, p.Epoch, len(p.ISR.Names()), r.Up())
	}
	if log := r.Log(); log != nil {
		for _, producer := range log.ProducerIDs() {
			w, _ := log.Window(producer)
			fact("window", id, producer, w.Epoch(), w.Ranges())
		}
	}
}

// factsOf returns the facts of truthOf, from the story.
func factsOf(state storytest.State) (facts []string) {
	fact := func(args ...any) { facts = append(facts, fmt.Sprintln(args...)) }
	for _, a := range state.Where("actors", "role", "broker") {
		fact("broker", a["name"], a["up"], a["isolated"])
	}
	for id, r := range state["replicas"] {
		fact("offsets", id, r["logStart"], r["logEnd"], r["highWatermark"])
	}
	for _, s := range state["segments"] {
		if unsynced := number(s, "size") - number(s, "synced"); unsynced > 0 {
			fact("unsynced", s["replica"], unsynced)
		}
	}
	for id, p := range state["partitions"] {
		fact("leader", id, p["leader"], p["epoch"], len(p["isr"].([]any)), p["unreadable"] == nil)
	}
	for _, w := range state["windows"] {
		var ranges []string
		for _, b := range w["batches"].([]any) {
			ranges = append(ranges, fmt.Sprint(b.(map[string]any)["firstSeq"], "..",
				b.(map[string]any)["lastSeq"]))
		}
		fact("window", w["replica"], w["producerId"], w["epoch"], ranges)
	}
	for _, a := range state["assignments"] {
		if a["standing"] == "moving" || a["position"] == nil {
			continue
		}
		committed := any(-1)
		if c := state["commits"][a.Text("group")+"/"+a.Text("partition")]; c != nil {
			committed = c["offset"]
		}
		fact("consumer", a["actor"], a["group"], a["partition"], a["position"], committed)
	}
	for _, read := range state["reads"] {
		if r := state["records"][read.Text("record")]; read["polled"] == true {
			value, _ := r.Data("value").(string)
			fact("polled", read["actor"], r["partition"], read["offset"], value)
		}
	}
	groupFactsOf(state, fact)
	transactionFactsOf(state, fact)
	slices.Sort(facts)
	return slices.Compact(facts)
}

func number(r storytest.Row, field string) int64 {
	n, _ := strconv.ParseInt(r.Text(field), 10, 64)
	return n
}

// checkStandings checks what the story concludes against the offsets and sizes that it reports.
func checkStandings(state storytest.State) error {
	if err := checkRoles(state); err != nil {
		return err
	}
	readable, held := map[string]bool{}, map[string]bool{}
	for id, c := range state["copies"] {
		if c["standing"] != "cached" && c["standing"] != "synced" {
			continue
		}
		log, b := state["replicas"][c.Text("replica")], state["batches"][c.Text("batch")]
		committed := number(c, "offset") < number(log, "highWatermark")
		if state["controllers"] != nil && log["role"] == "offline" {
			committed = c["committed"] == true // as it was when the broker went down
		}
		synced := number(b, "pos")+number(b, "size") <=
			number(state["segments"][b.Text("segment")], "synced")
		if c["committed"] != committed || synced != (c["standing"] == "synced") {
			return fmt.Errorf("copy %s is %v in %v", id, c, log)
		}
		if record := c.Text("record"); number(c, "offset") >= number(log, "logStart") {
			leads := state["partitions"][log.Text("partition")]["leader"] == log["actor"]
			held[record], readable[record] = true, readable[record] || leads && committed
		}
	}
	for id, r := range state["records"] {
		why, _ := r["unreadable"].(map[string]any)
		if readable[id] != (why == nil) || why["code"] == "lost" && held[id] ||
			why["code"] == "not-on-leader" && !held[id] ||
			why != nil && strings.HasSuffix(why["text"].(string), ": .") {
			return fmt.Errorf("record %s is %v; readable: %v, held: %v", id, r, readable[id], held[id])
		}
	}
	return nil
}

// checkStory runs the lines that next returns until it returns "", and compares the story with the
// cluster after each of them.
func checkStory(t *testing.T, next func(*Session) string) storytest.Story {
	t.Helper()
	s := newProbe(Options{JSON: true, Story: true})
	thai, plain := New(Options{Thai: true, Story: true}), New(Options{JSON: true})
	var truths []*truth
	var script []string
	for line := next(s.Session); line != ""; line = next(s.Session) {
		for _, each := range []*Session{thai, plain} {
			_, _ = each.RunLine(line) // an impossible command is a step too
		}
		if _, err := s.runLine(line); err != nil {
			t.Fatalf("%v after\n%s\n%s", err, strings.Join(script, "\n"), line)
		}
		if len(s.commands) == len(truths) {
			continue
		}
		script, truths = append(script, line), append(truths, nil)
		if s.cluster != nil {
			s.cluster.Unmetered(func() { truths[len(truths)-1] = new(truthOf(s)) })
		}
	}
	told := storyOf(t, s.Session)
	err := told.Replay(func(step int, state storytest.State) error {
		if truths[step] == nil {
			return nil
		}
		return truths[step].check(state)
	})
	if err == nil {
		err = storytest.CheckTranslation(told, storyOf(t, thai))
	}
	if err != nil || len(told.Steps) != len(truths) || !told.Complete {
		t.Fatalf("%v\n%d steps of\n%s", err, len(told.Steps), strings.Join(script, "\n"))
	}
	without := bytes.TrimSuffix(plain.JSON(), []byte("}"))
	if !bytes.HasPrefix(s.JSON(), append(without, `,"story":`...)) ||
		s.cluster != nil && s.cluster.Work() != plain.cluster.Work() {
		t.Fatalf("the story changes the run of\n%s", strings.Join(script, "\n"))
	}
	if err := s.checkExpectations(); err != nil {
		t.Fatalf("%v after\n%s", err, strings.Join(script, "\n"))
	}
	return told
}

// checkDocumented looks for a story's kinds in the manual, and for its tables and fields in the
// README of package story.
func checkDocumented(t *testing.T, told storytest.Story) {
	t.Helper()
	// Earlier sections use some of the same names for other things.
	kinds := readFromHeading(t, "../../../../site/docs/json.md", "### Kinds of event")
	tables := readFromHeading(t, "../../view/story/README.md", "## State tables")
	for _, e := range append(slices.Concat(told.Steps...), storytest.Event{Kind: "setup",
		Changes: told.Setup}) {
		if !strings.Contains(kinds, "`"+e.Kind+"`") {
			t.Fatalf("json.md lacks the kind %s", e.Kind)
		}
		for _, c := range e.Changes {
			_, row, _ := strings.Cut(tables, "\n| `"+c.Table+"` |")
			row, _, _ = strings.Cut(row, "\n")
			for field := range c.Set {
				if !strings.Contains(row, "`"+field+"`") {
					t.Fatalf("story/README.md lacks the field %s of %s", field, c.Table)
				}
			}
		}
	}
}

// readFromHeading returns the part of a Markdown file that follows a heading.
func readFromHeading(t *testing.T, path, heading string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	_, text, found := strings.Cut(string(data), "\n"+heading+"\n")
	if !found {
		t.Fatalf("%s lacks the heading %q", path, heading)
	}
	return text
}

func (want *truth) check(state storytest.State) error {
	if len(state["replicas"]) != len(want.files) {
		return fmt.Errorf("%d replicas, want %d", len(state["replicas"]), len(want.files))
	}
	for replica, files := range want.files {
		if err := state.CheckFiles(replica, files); err != nil {
			return err
		}
	}
	got := factsOf(state)
	same := func(got, want string) bool {
		start, unknown := strings.CutSuffix(want, "unknown\n")
		return got == want || unknown && strings.HasPrefix(got, start)
	}
	if !slices.EqualFunc(got, want.facts, same) {
		return fmt.Errorf("the story has\n%s\nand the cluster\n%s", got, want.facts)
	}
	return checkStandings(state)
}

func TestTheStoryOfEachCourseScenarioAddsUpToTheFiles(t *testing.T) {
	testtier.Require(t, testtier.CI)
	names, _ := filepath.Glob("../../../../site/content/scenarios/*.klog")
	if len(names) == 0 {
		t.Fatal("no scenarios")
	}
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		lines := append(strings.FieldsFunc(string(data), func(r rune) bool { return r == '\n' }), "")
		if strings.Contains(string(data), "mode=kafka") {
			checkKafkaStory(t, lines)
			continue
		}
		told := checkStory(t, func(*Session) (line string) {
			line, lines = lines[0], lines[1:]
			return line
		})
		checkDocumented(t, told)
	}
}
