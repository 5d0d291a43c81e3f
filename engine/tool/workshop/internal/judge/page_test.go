package judge

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/scripts/check/testtier"
)

type pageAnswer struct {
	Tasks         []string
	Result        string
	Report        json.RawMessage
	Run, Survival *pageRun
}

type pageRun struct {
	Cards     []pageCard
	Rows      []pageRow
	Faults    []string
	OtherData bool
	Placement string
}

type pageRow struct {
	Kind, Call, Text string
	IsMarked         bool
	Cards            []pageCard
	Message          *struct{ IsDropped bool }
}

type pageCard struct {
	ID     string
	Copies []struct{ Condition, Position string }
	Rows   []struct {
		Label string
		Flag  struct {
			Text     string
			IsMarked bool
		}
		Cells []struct {
			Value, Word string
			IsMarked    bool
		}
		Entries []struct {
			Key, Value          string
			IsPending, IsMarked bool
		}
	}
	Batches []struct {
		Fields   []struct{ Bytes string }
		IsMarked bool
	}
}

// String writes a card on one line. "!" follows what is marked, and "?" what is pending.
func (c pageCard) String() string {
	var words []string
	mark := map[bool]string{true: "!"}
	pending := map[bool]string{true: "?"}
	for _, each := range c.Copies {
		words = append(words, each.Condition, each.Position)
	}
	for _, row := range c.Rows {
		words = append(words, row.Label)
		for _, cell := range row.Cells {
			words = append(words, "["+strings.TrimSpace(cell.Value+" "+cell.Word)+"]"+mark[cell.IsMarked])
		}
		for _, e := range row.Entries {
			words = append(words, e.Key+"="+e.Value+pending[e.IsPending]+mark[e.IsMarked])
		}
		words = append(words, row.Flag.Text+mark[row.Flag.IsMarked])
	}
	for _, b := range c.Batches {
		words = append(words, b.Fields[len(b.Fields)-1].Bytes+mark[b.IsMarked])
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// cardAt returns a card after the first row whose text has some words.
func (r *pageRun) cardAt(id, words string) string {
	cards := r.Cards
	for _, row := range r.Rows {
		cards = slices.Concat(row.Cards, cards)
		if strings.Contains(row.Text, words) {
			return cards[slices.IndexFunc(cards, func(c pageCard) bool { return c.ID == id })].String()
		}
	}
	return "no such row"
}

// judgeInPage drives a search as the page does.
func judgeInPage(t *testing.T, lv *level.Level, source, like string, workers int) pageAnswer {
	t.Helper()
	decode := func(object jsonenc.Object, err error) (answer pageAnswer) {
		if err == nil {
			err = json.Unmarshal(jsonenc.Append(nil, object), &answer)
		}
		if err != nil {
			t.Fatal(err)
		}
		return answer
	}
	var search PageSearch
	answer := decode(search.Start(lv, []byte(source), languages[0], like))
	for answer.Report == nil {
		var results []string
		for _, task := range answer.Tasks {
			results = append(results, decode(PlayTask(lv, []byte(source), languages[0], task)).Result)
		}
		answer = decode(search.Continue(strings.Join(results, "\n"), workers))
	}
	return answer
}

func programNamed(t *testing.T, lv *level.Level, name string) string {
	t.Helper()
	for _, file := range programsOf(t, lv.Name).Files {
		if file.Name == name {
			return string(file.Data)
		}
	}
	if name != "start" {
		t.Fatalf("%s has no program %s", lv.Name, name)
	}
	return lv.Start
}

func TestTheRowsThatDoTheDamageAreMarked(t *testing.T) {
	for name, want := range map[string][]string{
		"produce": {"log.append", "network.ack", "note"},
		"dedup":   {"log.append", "log.append", "network.ack"},
		"commit":  {"consumer.commit"},
		"points":  {"db.add"},
		"payment": {"bank.charge", "bank.charge"},
	} {
		lv := level.Find(name)
		var marked []string
		for _, row := range judgeInPage(t, lv, lv.Start, "", 1).Run.Rows {
			if row.IsMarked {
				marked = append(marked, cmp.Or(row.Call, row.Kind))
			}
		}
		if !slices.Equal(marked, want) {
			t.Errorf("%s: marked %v, want %v", name, marked, want)
		}
	}
}

func TestThePageGetsTheCommandsReport(t *testing.T) {
	lv := level.Find("commit")
	sources := []string{"x = db is db", `"a b".rsplit(None, 1 << 60)`, "exit()", "1 // 0"}
	for _, file := range programsOf(t, lv.Name).Files {
		sources = append(sources, string(file.Data))
	}
	for i, source := range sources {
		want := jsonenc.Append(nil, Judge(lv, []byte(source), Options{}).JSON())
		if got := judgeInPage(t, lv, source, "", i%4).Report; string(got) != string(want) {
			t.Errorf("%q: got %s\nwant %s", source, got, want)
		}
	}
}

func TestThePageGetsTheCommandsReportInEachSearch(t *testing.T) {
	testtier.Require(t, testtier.CI)
	lv := level.Find("dead-letter")
	for _, file := range programsOf(t, lv.Name).Files {
		want := jsonenc.Append(nil, Judge(lv, file.Data, Options{Workers: 2}).JSON())
		if got := judgeInPage(t, lv, string(file.Data), "", 2).Report; string(got) != string(want) {
			t.Errorf("%s: got %s\nwant %s", file.Name, got, want)
		}
	}
}

// atTheEnd is the text of a failure's last row.
const atTheEnd = "The goal is not met."

func TestThePictureFollowsTheHistory(t *testing.T) {
	const outsideTransaction = "fails1.checks-outside-the-transaction"
	for _, c := range []struct{ level, program, row, card, want string }{
		{"produce", "start", "The power fails", "program", "power-off"},
		{"produce", "start", "The power fails", "log", "[seq 0 page cache]"},
		{"produce", "start", "The log loses", "log", "[seq 0 lost]"},
		{"produce", "start", atTheEnd, "producers",
			"[seq 0 acked at 0]! [seq 0 acked at 0] [seq 2 acked at 1] [seq 3 acked at 2]"},
		{"dedup", "start", atTheEnd, "log",
			"[seq 0 on disk]! [seq 0 on disk] [seq 2 on disk] [seq 3 on disk] [seq 0 duplicate]!"},
		{"recovery", "start", "changes from", "file", "..................... .......... .............x"},
		{"commit", "start", "Cooks order 17", "kitchen", "cooked [#17]"},
		{"commit", "start", "Cooks order 17", "program", "running position 3"},
		{"commit", "start", "crashes", "program", "crashed"},
		{"commit", "start", atTheEnd, "broker", "topic orders [#17] [#12]! [#14]! [#21] committed 4"},
		{"parallel", "start", "cooks drop", "kitchen", "cooking cooked [#12]"},
		{"parallel", "start", "Returns order 17", "broker",
			"topic orders [#17] [#12] [marker] [#14] [#21] no commit yet"},
		{"points", "start", atTheEnd, "database",
			`table seen 17=True 12=True 14=True table points "blue"=50 "gold"=30!`},
		{"points", outsideTransaction, "Sets the key", "database", "table seen 17=True?"},
		{"points", outsideTransaction, "Commits the transaction", "database",
			`table seen 17=True table points "gold"=30`},
		{"points", outsideTransaction, "Commits offset", "program",
			"frozen position 3 running position 3"},
		{"payment", "start", atTheEnd, "bank", "charged [#17]! [#17 again]! [#12] [#14]"},
		{"outbox", "start", "crashes", "shop", "new orders [#12] [#14] confirmed"},

		{"parallel", "fails0.sees-gaps-only-inside-a-poll", atTheEnd, "broker",
			"topic orders [#35] [#8] [#41] [marker] [#26] [#3] [#19] [#50] committed 3!"},
		{"dedup", "fails0.one-counter-for-all-producers", "Refuses", "producers",
			"[seq 0 acked at 0] [seq 0 acked at 3] [seq 1 no ack] [seq 3 no ack] [seq 3 no ack]"},
	} {
		lv := level.Find(c.level)
		run := judgeInPage(t, lv, programNamed(t, lv, c.program), "", 1).Run
		if got := run.cardAt(c.card, c.row); got != c.want {
			t.Errorf("%s, %s after %q:\n got %s\nwant %s", c.level, c.card, c.row, got, c.want)
		}
	}
}

func TestTheLastPictureShowsWhatTheHeadlineMisses(t *testing.T) {
	for _, c := range []struct{ level, program, card, want string }{
		{"recovery", "", "file", "..................... .......... .............x!"},
		{"commit", "", "kitchen", "cooked [#17] [#21] [#12 missing]! [#14 missing]!"},
		{"dead-letter", "", "broker",
			"topic orders [#17] [#12]! [#14] [#21] committed 4 topic orders-dlt [#12 missing]!"},
		{"parallel", "", "kitchen", "cooking cooked [#12] [#14] [#21] [#17 missing]!"},
		{"outbox", "", "broker", "topic orders [#12] [#14] [#17 missing]!"},
		{"payment", "pass", "bank", "charged [#17 missing]! [#12 missing]! [#14 missing]!"},
		{"points", "pass", "database", `table points "gold"=missing! "blue"=missing!`},
		{"outbox", "producer.send('orders', shop.receive())", "database", "table orders 17=missing!"},
	} {
		lv := level.Find(c.level)
		run := judgeInPage(t, lv, cmp.Or(c.program, lv.Start), "", 1).Run
		if got := run.cardAt(c.card, atTheEnd); got != c.want {
			t.Errorf("%s, %s:\n got %s\nwant %s", c.level, c.card, got, c.want)
		}
	}
}

func TestEachFailureEndsWithItsDamageMarked(t *testing.T) {
	testtier.Require(t, testtier.Full)
	const doesNoDamage = "fails0.one-at-a-time"
	for _, lv := range level.All() {
		for _, file := range programsOf(t, lv.Name).Files {
			if !strings.HasPrefix(file.Name, "fails") || file.Name == doesNoDamage {
				continue
			}
			answer := judgeInPage(t, lv, string(file.Data), "", 1)
			last := answer.Run.Rows[len(answer.Run.Rows)-1]
			if last.Text == atTheEnd && !strings.Contains(fmt.Sprint(last.Cards), "!") {
				t.Errorf("%s, %s: nothing is marked: %.200s", lv.Name, file.Name, answer.Report)
			}
		}
	}
}

func TestAProgramThatFillsTheServicesGetsASmallPicture(t *testing.T) {
	for name, source := range map[string]string{
		"produce": "batch = network.receive()\nwhile True:\n  log.append(batch)",
		"points":  "for i in range(300):\n  db.put(str(i % 9), i, 'x' * 500)",
	} {
		run := judgeInPage(t, level.Find(name), source, "", 1).Run
		for _, row := range run.Rows {
			for _, card := range row.Cards {
				if len(card.String()) > 7000 || strings.Count(card.String(), "[") > 8 {
					t.Fatalf("%s: %s", name, card)
				}
			}
		}
	}
}

func TestASolutionSurvivesTheFaultsThatBrokeTheStart(t *testing.T) {
	testtier.Require(t, testtier.CI)
	kindsOf := func(run *pageRun) (kinds []string) {
		placement, _ := decodePlacement(run.Placement)
		for _, fault := range placement.faults {
			kinds = append(kinds, string(fault.Kind))
		}
		return kinds
	}
	for _, lv := range level.All() {
		failure := judgeInPage(t, lv, lv.Start, "", 2).Run
		held := judgeInPage(t, lv, programNamed(t, lv, "holds.solution"), failure.Placement, 2)
		if len(held.Run.Faults) > 0 || !slices.Equal(kindsOf(held.Survival), kindsOf(failure)) {
			t.Errorf("%s: %q broke the start, and it survives %q", lv.Name, failure.Faults,
				held.Survival.Faults)
		}
		if last := held.Survival.Rows[len(held.Survival.Rows)-1]; last.Text != "The goal is met." {
			t.Errorf("%s ends with %q", lv.Name, last.Text)
		}
	}
}

func TestARepairedProgramSurvivesInTheSearchThatBrokeIt(t *testing.T) {
	for _, c := range []struct {
		level, wrong, fault string
		isOtherData         bool
	}{
		{"dead-letter", "fails1.gives-up-after-25", "a long outage that begins on line 4", false},
		{"dead-letter", "fails1.newest-reject-first", "a crash just before the call on line 4", true},
	} {
		lv := level.Find(c.level)
		failure := judgeInPage(t, lv, programNamed(t, lv, c.wrong), "", 1).Run
		run := judgeInPage(t, lv, programNamed(t, lv, "holds.solution"), failure.Placement, 1).Survival
		if !slices.Equal(run.Faults, []string{c.fault}) || run.OtherData != c.isOtherData ||
			len(run.Rows) > 40 {
			t.Errorf("%s: %d rows, %q, other data: %v", c.wrong, len(run.Rows), run.Faults, run.OtherData)
		}
	}
}

func TestASurvivalCrashesAtTheSameCallEvenIfTheSearchSkipsThat(t *testing.T) {
	lv := level.Find("points")
	failure := judgeInPage(t, lv, lv.Start, "", 1).Run
	run := judgeInPage(t, lv, programNamed(t, lv, "holds.solution"), failure.Placement, 1).Survival
	const call = "@db.add"
	if !strings.HasSuffix(failure.Placement, call) || !strings.HasSuffix(run.Placement, call) {
		t.Errorf("%s broke the start, and it survives %s", failure.Placement, run.Placement)
	}
}

func TestAWrongMessageFromThePageIsAnError(t *testing.T) {
	lv := level.Find("commit")
	var search PageSearch
	_, unstarted := search.Continue("0:false:", 1)
	_, placement := search.Start(lv, []byte(lv.Start), languages[0], "task-data:crash")
	_, task := PlayTask(lv, []byte(lv.Start), languages[0], "task-data\ncrash x 0")
	_, name := PlayTask(lv, []byte(lv.Start), languages[0], "long-outage\n")
	if _, err := search.Start(lv, []byte(lv.Start), languages[0], ""); err != nil {
		t.Fatal(err)
	}
	_, count := search.Continue("0:false:\n0:false:", 1)
	_, outcome := search.Continue("x", 1)
	for i, err := range []error{unstarted, placement, task, name, count, outcome} {
		if err == nil {
			t.Errorf("message %d was accepted", i)
		}
	}
}
