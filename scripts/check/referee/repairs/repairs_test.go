package repairs

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
)

var suite = referee.Suite{Name: "repairs"}

func TestMain(m *testing.M) { suite.Main(m) }

// stopped is a broker that wrote the script and ended.
type stopped struct {
	name    string
	root    files
	cleaned files // see compact

	broker *realkafka.Broker // nil unless live
	bin    string
}

func TestKafkaServesWhatTheManualRepaired(t *testing.T) {
	testtier.Require(t, testtier.CI)
	var s stopped
	if referee.Live() {
		s.bin = buildKlog(t)
	}
	for _, s.name = range []string{"clean-stop", "kill"} {
		t.Run(s.name, func(t *testing.T) {
			s.write(t)
			s := s
			if !referee.Live() {
				t.Parallel()
			}
			t.Run("partitions", func(t *testing.T) { s.repair(t, false) })
			t.Run("checkpoints", func(t *testing.T) { s.repair(t, true) })
		})
	}
}

// write gets Kafka's files. Only one partition is recorded, because all are equal.
func (s *stopped) write(t *testing.T) {
	input := fmt.Sprint(script, logStart, topicSettings)
	partition := filesOf(t, referee.Answers(t, s.name+"/written", input, func() recording.Facts {
		s.broker = referee.StartBroker(t, realkafka.Options{Settings: brokerSettings})
		if writeScript(t, s.broker); s.name == "kill" {
			s.broker.Kill()
		}
		must(t, s.broker.Stop())
		s.root = readFiles(t, s.broker.LogDir)
		first := s.root.below(partitionName(0))
		if s.name == "clean-stop" {
			checkTopicIDRecipe(t, s.broker.LogDir, first[metadataFile])
		}
		for n := range damages {
			if s.root.below(partitionName(n)).digest() != first.digest() {
				t.Fatalf("partition %d differs from the first", n)
			}
		}
		return first.normalized().facts()
	}))
	if s.cleaned == nil {
		s.cleaned = filesOf(t, referee.Answers(t, "compacted", input, func() recording.Facts {
			return compact(t, partition).facts()
		}))
	}
	if !referee.Live() {
		s.root = rootOf(partition, s.name == "clean-stop")
	}
}

// rootOf returns a data root like Kafka's, without its internal topics.
func rootOf(partition files, cleanStop bool) files {
	root := files{"meta.properties": []byte("version=1\n")}
	for file := range checkpoints {
		root[file] = fmt.Appendf(nil, "0\n%d\n", len(damages))
	}
	for n := range damages {
		root.add(partitionName(n), partition)
		for file, offset := range checkpoints {
			root[file] = fmt.Appendln(root[file], topic, n, offset)
		}
	}
	if cleanStop {
		root[".kafka_cleanshutdown"] = []byte{}
	}
	return root
}

func (s *stopped) damaged() files {
	root := maps.Clone(s.root)
	maps.DeleteFunc(root, func(name string, _ []byte) bool { return strings.HasPrefix(name, topic) })
	for n, d := range damages {
		partition := s.root.below(partitionName(n))
		if d.swapStep > 0 {
			kafkaSwap(partition, s.cleaned, d.swapStep)
		}
		d.apply(partition)
		root.add(partitionName(n), partition)
	}
	return root
}

func (s *stopped) shell(t *testing.T, root files) shell {
	if !referee.Live() {
		return newMemoryShell(t, root)
	}
	dir := filepath.Dir(s.broker.LogDir)
	for _, pattern := range []string{"damaged-*", "lost+found"} { // of the previous repair
		left, _ := filepath.Glob(filepath.Join(dir, pattern))
		for _, name := range left {
			must(t, os.RemoveAll(name))
		}
	}
	root.write(t, s.broker.LogDir)
	return realShell{t, dir, s.bin}
}

// repair damages every partition, and with checkpoints the root too. It follows the manual, and
// compares what Kafka then serves with what klog reported.
func (s *stopped) repair(t *testing.T, checkpoints bool) {
	root, start := s.damaged(), int64(logStart)
	if checkpoints {
		damageRoot(root)
		start = 0 // as the manual warns
	}
	o := &operator{t: t, shell: s.shell(t, root), manual: readManual(t),
		reports: map[string][]item{}, recovered: map[string]bool{}}
	outcomes := o.repairAll()
	var ours recording.Facts
	for n, result := range outcomes {
		ours.Add(result.name+": repaired files", o.shell.partition(partitionName(n)).digest())
		result.predict(t, start).addTo(&ours, result.name)
	}
	if untouched := o.shell.partition(partitionName(0)); len(o.reports[partitionName(0)]) > 0 ||
		untouched.digest() != s.root.below(partitionName(0)).digest() {
		t.Errorf("a healthy partition was repaired: %+v", o.reports[partitionName(0)])
	}
	name := strings.SplitN(t.Name(), "/", 2)[1]
	suite.Compare(t, name, referee.Answers(t, name, script, func() recording.Facts {
		facts := s.restart(t, outcomes, ours)
		o.must("klog verify data", item{}) // no false alarm on what Kafka rebuilt and appended
		return facts
	}), ours)
}

// repairAll returns an outcome for each damage.
func (o *operator) repairAll() []outcome {
	outcomes := make([]outcome, len(damages))
	for n, d := range damages {
		if d.cutFile != "" {
			name := partitionName(n)
			o.reports[name], _ = o.run("klog recover data/" + name + "/" + d.cutFile + " --force")
		}
	}
	o.follow()
	dump, _ := o.run("klog dump data --records")
	byName := map[string]*outcome{}
	for n, d := range damages {
		outcomes[n] = outcome{damage: d, reports: o.reports[partitionName(n)]}
		byName[partitionName(n)] = &outcomes[n]
	}
	var kept []int64
	for _, i := range dump {
		if i.Type == "record" {
			kept = append(kept, i.Offset)
		} else if i.Type == "partition" {
			if result := byName[i.partition()]; result != nil {
				result.kept, result.end = kept, i.NextOffset
			}
			kept = nil
		}
	}
	return outcomes
}

// restart starts Kafka on the repaired root. Its answers name the files that they hold for, so a
// recording differs from ours once a repair writes other bytes.
func (s *stopped) restart(t *testing.T, outcomes []outcome, ours recording.Facts) recording.Facts {
	must(t, s.broker.Restart())
	defer s.broker.Kill()
	c := connect(t, s.broker.Addr)
	defer c.Close()
	var facts recording.Facts
	for n, result := range outcomes {
		digest, _ := ours.Get(result.name + ": repaired files")
		facts.Add(result.name+": repaired files", digest)
		c.observe(n, result.nextSequence()).addTo(&facts, result.name)
	}
	return facts
}
