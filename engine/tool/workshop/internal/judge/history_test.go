package judge

import (
	"strings"
	"testing"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/world"
)

func TestFoldingKeepsOneCopyAndCountsTheOthers(t *testing.T) {
	for letters, want := range map[string]string{
		"xaaybcbcbcbzzzz": "xaaybcThe last 2 rows repeat 2 more times.bzThis repeats 3 more times.",
		"baaaabaaaabaaaa": "baThis repeats 3 more times.The last 3 rows repeat 2 more times.",
		strings.Repeat(strings.Repeat("a", 30)+"b", 9): "aThis repeats 29 more times.b" +
			"The last 3 rows repeat 8 more times.",
	} {
		var events []world.Event
		for _, letter := range letters {
			events = append(events, world.Event{Text: string(letter)})
		}
		got := ""
		for _, row := range fold(events, languages[0]) {
			got += row.Text
		}
		if got != want {
			t.Errorf("%s: got %q", letters, got)
		}
	}
}

// Each program takes a new key after 30 tries, which only a long outage shows.
func TestALongOutageGetsAShortHistory(t *testing.T) {
	const program = `
while True:
    for r in consumer.poll():
        n = 0
        while not bank.charge(r.order, (r.order.id, n // 30)):
            n += 1
            RETRY
        consumer.commit(r.offset + 1)`
	for retry, want := range map[string]string{
		"pass":                                   "This repeats 1023 more times.",
		"print('try', n)":                        "with other values",
		"db.add('tries', r.order.id, 1)":         "with other values",
		"db.put('tries', str(n), True)":          "rows are left out",
		"[db.get('t', i) for i in range(n % 7)]": "more times",
	} {
		source := strings.Replace(program, "RETRY", retry, 1)
		r := Judge(level.Find("payment"), []byte(source), Options{maxHistories: 4})
		text := r.Text()
		showsTheEnd := strings.Contains(text, "(17, 34) is new") &&
			strings.Contains(text, "stopped waiting")
		if len(r.History) > 100 || !strings.Contains(text, want) || !showsTheEnd {
			t.Errorf("%s, in %d rows:\n%s", retry, len(r.History), text)
		}
	}
}

func TestALongOutageIsCutEvenIfARoutinePrintComesFirst(t *testing.T) {
	const program = `
queue = []
for turn in range(10):
    queue += consumer.poll()
print("now charging")
for n in range(2000):
    if bank.charge(queue[0].order):
        break
    db.put("tries", str(n), True)`
	e, _ := compile(level.Find("payment"), []byte(program), languages[0])
	outage := e.players()[1]
	run, err := outage.replay(outage.play(nil).next[:1])
	if err != nil {
		t.Fatal(err)
	}
	if rows := shorten(run); len(run.Events) < 2000 || len(rows) > 100 {
		t.Errorf("%d events are shown in %d rows", len(run.Events), len(rows))
	}
}
