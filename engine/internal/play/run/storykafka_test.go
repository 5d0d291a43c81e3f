package run

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

func TestKafkaModePrintsItsGoldenTranscripts(t *testing.T) {
	update := os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == ""
	for name, script := range scriptsIn(t, "testdata/told") {
		for suffix, thai := range map[string]bool{".txt": false, ".th.txt": true} {
			s, golden := Play(script, Options{Thai: thai}), strings.TrimSuffix(name, ".klog")+suffix
			switch want, _ := os.ReadFile(golden); {
			case s.Exit() != 0:
				t.Errorf("%s: %s", name, errorsOf(s))
			case s.Text() == string(want):
			case update:
				err := os.WriteFile(golden, []byte(s.Text()), 0o644)
				t.Errorf("updated %s (error: %v): review it, then run again", golden, err)
			default:
				t.Errorf("%s differs; UPDATE_GOLDEN=1 rewrites it. Got:\n%s", golden, s.Text())
			}
		}
	}
}

func scriptsIn(t *testing.T, dir string) map[string][]byte {
	names, err := filepath.Glob(dir + "/*.klog")
	scripts := map[string][]byte{}
	for i := 0; err == nil && i < len(names); i++ {
		scripts[names[i]], err = os.ReadFile(names[i])
	}
	if err != nil || names == nil {
		t.Fatalf("cannot read the scripts in %s: %v", dir, err)
	}
	return scripts
}

func TestKafkaModeStoriesAgreeWithTheCluster(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, script := range scriptsIn(t, "testdata/told") {
		checkKafkaStory(t, strings.Split(string(script), "\n"))
	}
	seeds := uint64(100)
	if !testtier.Includes(testtier.Full) {
		seeds = 15
	}
	for seed := range seeds {
		checkKafkaStory(t, anyKafkaLines(rand.New(rand.NewPCG(seed, 0))))
	}
}

// anyKafkaLines uses every command, whether or not it is possible.
func anyKafkaLines(random *rand.Rand) []string {
	pick := func(choices string) string {
		all := strings.Split(choices, "|")
		return all[random.IntN(len(all))]
	}
	lines := []string{"config mode=kafka broker.session.timeout.ms=3000 replica.lag.time.max.ms=4000" +
		pick(" replicas=3| replicas=3 min.insync.replicas=2| replicas=2|") + pick("| partitions=2") +
		pick("| unclean.leader.election.enable=true| network.latency.ms=40| fsync=on") +
		pick("|| segment.bytes=400 retention.ms=3000| segment.bytes=400 cleanup.policy=compact") +
		pick("|| offsets.topic.replication.factor=1| offsets.topic.replication.factor=2|"+
			" offsets.topic.replication.factor=3")}
	for i := range 40 {
		broker, member := pick("A|A|B|C"), pick("k1|k2")
		choices := []string{
			fmt.Sprintf("send k%d=v%d", i%3, i) +
				pick("||| --drop ack| --drop request| --crash-after page-cache"),
			pick("load 2/s|load 0|delete k1|topic orders partitions=3|topic bills"),
			"producer " + pick("p|q") +
				pick("| acks=1| acks=0| retries=1| buffer.memory=20000 max.block.ms=9|"+
					" request.timeout.ms=500 delivery.timeout.ms=900"),
			"consumer " + member + pick("| --group g| --group g max.poll.interval.ms=2000") +
				pick("| --rate 1/s| --rate 1/s --commit before") + " auto.offset.reset=" +
				pick("earliest|earliest|latest|none") +
				pick("||| --fail-on n2| --fail-on n1 --on-error skip| --fail-on n1 --on-error dead-letter"),
			pick("slow C 2s|slow B 40s|kill p|kill app|reset g earliest|reset g 1|topic orders-dlt|" +
				"topic orders min.insync.replicas=1|topic orders min.insync.replicas=3|" +
				"topic orders cleanup.policy=compact"),
			pick("kill|leave|freeze|thaw|seek 0 --from") + " " + member,
			pick("stop|kill|crash|crash --keep 30|isolate|isolate --controller") + " " + broker,
			pick("restart|restart|restart --blank|heal") + " " + broker,
			pick("crash controller|restart controller|restart controller|restart coordinator|heal|" +
				"elect --preferred|elect --unclean"),
			"fault " + pick("off|off|Produce,delay=1s,once|Fetch,drop-response,once|"+
				"OffsetCommit,drop-response,once|JoinGroup,drop-request,once"),
			pick("fsync|roll|retain|compact|compact --crash-after swap|tear 9|flip 70|lookup 0|fetch 0|" +
				"fetch 0 --min-bytes 900 --max-wait 2s"),
			pick("show log|show files|show replicas|show partitions|show groups|show consumers|" +
				"show producers|show offsets|describe groups|describe topics|logs k1|logs p"),
		}
		if lines = append(lines, choices[random.IntN(len(choices))]); random.IntN(2) == 0 {
			lines = append(lines, "wait "+pick("1ms|7ms|300ms|2s|5s"))
		}
	}
	return lines
}

// checkKafkaStory compares the tables after each line with the brokers' files and the model.
func checkKafkaStory(t *testing.T, lines []string) {
	t.Helper()
	s, thai := New(Options{JSON: true, Story: true}), New(Options{Thai: true, Story: true})
	var truths []truth
	var script []string
	for _, line := range lines {
		_, _ = thai.RunLine(line) // an impossible command is a step too
		if _, _ = s.RunLine(line); len(s.commands) > len(truths) {
			script, truths = append(script, line), append(truths, kafkaTruthOf(s))
		}
	}
	told := storyOf(t, s)
	err := told.Replay(func(step int, state storytest.State) error {
		for replica, files := range truths[step].files {
			if err := state.CheckFiles(replica, files); err != nil {
				return err
			}
		}
		got := kafkaFactsOf(state)
		for _, want := range truths[step].facts {
			if !got[want] {
				return fmt.Errorf("the story lacks %s", want)
			}
		}
		return checkStandings(state)
	})
	if err == nil {
		err = storytest.CheckTranslation(told, storyOf(t, thai))
	}
	isInOrder := slices.IsSortedFunc(slices.Concat(told.Steps...),
		func(a, b storytest.Event) int { return strings.Compare(string(a.TimeMs), string(b.TimeMs)) })
	if err != nil || !told.Complete || !isInOrder {
		t.Fatalf("%v (in order: %t)\n%s", err, isInOrder, strings.Join(script, "\n"))
	}
	checkDocumented(t, told)
}

func kafkaTruthOf(s *Session) truth {
	all := truth{files: map[string]map[string][]byte{}}
	fact := func(args ...any) { all.facts = append(all.facts, fmt.Sprintln(args...)) }
	for _, p := range s.model.Partitions {
		fact(p.Name, "broker:"+p.Leader.Name, p.Leaderless, p.Epoch, len(p.ISR.Names()),
			len(p.ELR.Names()))
		for _, l := range p.Replicas {
			id, files := l.Name+"/"+p.Name, map[string][]byte{}
			entries, _ := s.replica(l).Files()
			for _, e := range entries {
				files[e.Name], _ = s.ReadFile(l, e.Name)
			}
			all.files[id] = files
			fact(id, l.Up, l.IsZombie(), l.Start, l.End, l.HighWatermark, len(l.Windows))
		}
	}
	for _, c := range s.model.Consumers {
		fact("consumer:"+c.Name, !c.Ended())
		for p, position := range c.Positions {
			if !c.Ended() {
				fact("consumer:"+c.Name, p.Name, position)
			}
		}
	}
	for _, r := range s.model.Records() {
		fact(fmt.Sprint("r", r.ID), r.Acknowledged(), r.Failed())
	}
	return all
}

func kafkaFactsOf(state storytest.State) map[string]bool {
	facts := map[string]bool{}
	fact := func(args ...any) { facts[fmt.Sprintln(args...)] = true }
	for id, p := range state["partitions"] {
		fact(id, p["leader"], p["leaderless"], p["epoch"], len(p["isr"].([]any)), len(p["elr"].([]any)))
	}
	for id, l := range state["replicas"] {
		fact(id, state["actors"][l.Text("actor")]["up"], l["zombie"], l["logStart"], l["logEnd"],
			l["highWatermark"], len(state.Where("windows", "replica", id)))
	}
	for id, a := range state["actors"] {
		fact(id, a["up"])
	}
	for _, a := range state["assignments"] {
		fact(a["actor"], a["partition"], a["position"])
	}
	for id, r := range state["records"] {
		fact(id, r["acknowledged"], r["exception"] != nil)
	}
	return facts
}
