package repairs

import (
	"crypto/rand"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee/realkafka"
)

// item is an item of klog's JSON reports.
type item struct {
	Type, File, Text, Reason, Was, Now string

	Offset, NextOffset      int64
	ProducerID, FirstOffset int64
	LastOffset              *int64
}

// partition returns the directory of the data root that an item is about, or "".
func (i item) partition() string {
	if parts := strings.Split(i.File, "/"); len(parts) > 1 && strings.HasPrefix(parts[1], topic) {
		return parts[1]
	}
	return ""
}

// operator follows the manual, knowing only what klog prints.
type operator struct {
	t      *testing.T
	shell  shell
	manual string

	reports   map[string][]item // of the repairs, by partition
	recovered map[string]bool   // partitions
	repairDir string            // the value of the manual's $repair
}

// row is a row of the table in step 3.
type row struct {
	label  string // the start of its first cell
	fault  string // matches the file of a fault
	note   string // is in the text of a note
	repair func(o *operator, found []item)
}

// rows has the manual's order. Those without a repair need a backup.
var rows = []row{
	{"anything in `__cluster_metadata-0`", `/__cluster_metadata-0/`, "", nil},
	{"a partition with no segment", `-\d+$`, "lost its last segment", nil},
	{"a directory not named", `/lost\+found$`, "", each("mv DIRECTORY .")},
	{"`log-start-offset-checkpoint`", `/log-start-offset-checkpoint$`, "", each("mv FILE FILE.cut")},
	{"another `*-offset-checkpoint`", `(-checkpoint|\.snapshot|/segment-manifest)$`, "",
		each("mv FILE FILE.cut")},
	{"`partition.metadata`", `/partition\.metadata$`, "sets the partition aside",
		each("cp data/orders-1/partition.metadata data/orders-0/")},
	{"a `.log`, `.index`, `.timeindex` or `.txnindex`", `(\.log|index)(\.swap)?$`,
		"may have lost its tail", (*operator).repairLog},
}

func readManual(t *testing.T) string {
	page, err := os.ReadFile("../../../../site/docs/repair.md")
	must(t, err)
	_, section, _ := strings.Cut(string(page), "## My broker does not start")
	section, _, _ = strings.Cut(section, "\n#")
	return section
}

func TestTheManualHasTheRowsThatTheSuiteFollows(t *testing.T) {
	_, table, _ := strings.Cut(readManual(t), "| --- | --- |\n")
	table, _, _ = strings.Cut(table, "\n\n")
	lines := strings.Split(table, "\n")
	if !slices.EqualFunc(lines, rows, func(line string, r row) bool {
		return strings.HasPrefix(strings.TrimSpace(line), "| "+r.label)
	}) {
		t.Errorf("rows does not match the table in repair.md:\n%s", table)
	}
}

func (r row) fits(i item) bool {
	return i.Type == "fault" && regexp.MustCompile(r.fault).MatchString(i.File) ||
		i.Type == "note" && r.note != "" && strings.Contains(i.Text, r.note)
}

// follow carries out steps 2 to 4.
func (o *operator) follow() {
	for pass := 0; o.repairOnce(); pass++ {
		if pass == 3 {
			o.t.Fatal("the repairs do not end")
		}
	}
	o.must("rm -f data/.kafka_cleanshutdown", item{})
	o.must("klog verify data", item{})
}

// repairOnce applies to each partition, and to the root, the first row that fits.
func (o *operator) repairOnce() (repaired bool) {
	items, _ := o.try("klog verify data", item{})
	byPartition := map[string][]item{}
	for _, i := range items {
		byPartition[i.partition()] = append(byPartition[i.partition()], i)
	}
	for partition, items := range byPartition {
		for _, r := range rows {
			found := slices.DeleteFunc(slices.Clone(items), func(i item) bool { return !r.fits(i) })
			if len(found) == 0 {
				continue
			} else if r.repair == nil {
				o.t.Fatalf("the manual asks for a backup: %+v", found)
			}
			r.repair(o, found)
			if repaired = true; partition != "" {
				break
			}
			items = slices.DeleteFunc(items, r.fits)
		}
	}
	return repaired
}

func each(command string) func(*operator, []item) {
	return func(o *operator, found []item) {
		for _, i := range found {
			o.must(command, i)
		}
	}
}

// repairLog cuts a partition's tail or rebuilds its indexes. If that is refused or has been done,
// it salvages the partition.
func (o *operator) repairLog(found []item) {
	partition := found[0].partition()
	if !o.recovered[partition] {
		o.recovered[partition] = true
		if o.tryRepair("klog recover data/orders-0", found[0]) {
			return
		}
	}
	o.salvage(found[0])
}

// salvage accepts the outcomes of transactions that klog cannot keep. The prediction checks them.
func (o *operator) salvage(about item) {
	const command = `klog recover data/orders-0 --salvage "$repair/salvaged"`
	o.repairDir = "repair." + rand.Text() // as mktemp would name it
	if !o.tryRepair(command, about) {
		items := o.must(command+" --force", about)
		if !slices.ContainsFunc(items, func(i item) bool { return i.Type == "transaction" }) {
			o.t.Errorf("%s: only a change of outcome may need --force", about.File)
		}
		o.save(items, about)
	}
	o.must(`mv data/orders-0 "$repair/damaged"`, about)
	o.must(`mv "$repair/salvaged" data/orders-0`, about)
}

// tryRepair runs a command, and saves its report if it succeeds.
func (o *operator) tryRepair(command string, about item) bool {
	items, exit := o.try(command, about)
	if exit != 0 {
		return false
	}
	if slices.ContainsFunc(items, func(i item) bool { return i.Now != "" && i.Now != "open" }) {
		o.t.Errorf("%s: %s has changed an outcome without --force", about.File, command)
	}
	o.save(items, about)
	return true
}

func (o *operator) save(report []item, about item) {
	o.reports[about.partition()] = append(o.reports[about.partition()], report...)
}

func (o *operator) must(command string, about item) []item {
	items, exit := o.try(command, about)
	if exit != 0 {
		o.t.Fatalf("%s, for %s: exit status %d\n%+v", command, about.File, exit,
			slices.DeleteFunc(items, func(i item) bool { return i.Type != "fault" }))
	}
	return items
}

// try runs a command of the manual with the names of an item in place of its examples.
func (o *operator) try(command string, about item) (items []item, exit int) {
	if !regexp.MustCompile("[` ]" + regexp.QuoteMeta(command) + "(`|\n| &&)").MatchString(o.manual) {
		o.t.Fatalf("the manual does not have the command %q", command)
	}
	name := about.partition()
	return o.run(strings.NewReplacer("orders-1", partitionName(0), "orders-0", name,
		"$repair", o.repairDir, `"`, "",
		"FILE", about.File, "DIRECTORY", about.File).Replace(command))
}

func (o *operator) run(command string) (items []item, exit int) {
	if strings.HasPrefix(command, "klog ") {
		command += " --format json"
	}
	stdout, stderr, exit := o.shell.run(command)
	var report struct{ Items []item }
	if stdout != "" {
		must(o.t, json.Unmarshal([]byte(stdout), &report))
	} else if exit != 0 {
		return []item{{Type: "fault", Reason: stderr}}, exit
	}
	return report.Items, exit
}

// checkTopicIDRecipe follows "A lost topic id", and compares the result with Kafka's own file.
func checkTopicIDRecipe(t *testing.T, root string, want []byte) {
	dump, err := realkafka.Java("kafka.tools.DumpLogSegments", "--cluster-metadata-decoder",
		"--files", filepath.Join(root, "__cluster_metadata-0", "00000000000000000000.log"))
	must(t, err)
	out, err := dump.Output()
	must(t, err)
	record := regexp.MustCompile(`TOPIC_RECORD.*"name":"` + topic + `","topicId":"(.*?)"`)
	id := record.FindSubmatch(out)
	if id == nil || strings.TrimSpace(string(want)) != "version: 0\ntopic_id: "+string(id[1]) {
		t.Errorf("the cluster metadata has %q, and partition.metadata %q", id, want)
	}
}
