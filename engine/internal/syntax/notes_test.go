package syntax

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/internal/text/narration"
)

func parse(line string) (*Command, *Error) { return NewParser(narration.Language{}).Line(line) }

func notesOn(c *Command, thai bool) []Note {
	return NewParser(narration.Language{Thai: thai}).Notes(c, func(option, name string) bool {
		return option == "--from" && name == "till" || option == "--topic" && name == "bills"
	})
}

func TestARecordThatLooksLikeSomethingElseGetsANote(t *testing.T) {
	const json = "write send --json"
	for line, want := range map[string][]string{ // the column, and a part of the message
		"send tea acks=all":              {"10", "for the option, write --acks all"},
		"send ชา ACKS -1":                {"9", "--acks all"},
		"send a acks:0 drop ack":         {"8", "--acks 0", "15", "--drop ack"},
		"send a -delay":                  {"8", "write --delay"},
		"send a —delay":                  {"8", "write --delay"},
		"send a -acks=1":                 {"8", "--acks 1"},
		"send a drop-request":            {"8", "--drop request"},
		"send a crash after sync keep 3": {"8", "--crash-after sync", "25", "--keep 3"},
		"send a crash_after=answer":      {"8", "--crash-after answer"},
		"send a seq=4 epoch 1":           {"8", "--seq 4", "14", "--epoch 1"},
		"send a b spacing=1s from till":  {"10", "--spacing 1s", "21", "--from till"},
		"send a topic=bills partition 2": {"8", "--topic bills", "20", "--partition 2"},
		"send a —tonic —son":             {"8", "--topic", "15", "--json"},
		"send tea // drop ack":           {"10", "a comment begins with #"},
		"send tea /*why*/":               {"10", "a comment begins with #"},
		"send tea; fetch 0":              {"6", "one command a line"},
		"send tea, rice, soup":           {"6", "spaces only"},
		"send key=t1 value=tea":          {"6", "KEY=VALUE"},
		`send order1='{"id":1}'`:         {"6", json},
		`send a o={"id":2,"qty":3}`:      {"8", json},
		`send {"id": 3}`:                 {"6", json},
		`send { "id": 3 }`:               {"6", json},
		`send [1, 2]`:                    {"6", json},
		`send k=["1"]`:                   {"6", json},
		`send "{"id":1}"`:                {"6", json},

		`send "acks"=all "acks=all" "drop" ack "// a" "tea," "a;" roll`: nil,
		"send acks=many drop it keep calm seq-1 hello from Bangkok":     nil,
		`send http://a.b/c [urgent] [1,2] {} "{\"id\":1}" "{" a,b [`:    nil,
		"send topic=weather partition-0 json":                           nil,
		`send --json {"acks": "all", "a": [1, 2]}`:                      nil,
	} {
		c, err := parse(line)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		notes, thai := notesOn(c, false), notesOn(c, true)
		if len(notes) != len(want)/2 {
			t.Fatalf("%s: %v", line, notes)
		}
		for i, note := range notes {
			if fmt.Sprint(note.Column) != want[2*i] || !strings.Contains(note.Message, want[2*i+1]) ||
				note.Line != 1 || thai[i].Message == note.Message {
				t.Errorf("%s: got %v, want %q", line, note, want[2*i:][:2])
			}
		}
	}
}

func TestKafkasNamesLeadToOurSpelling(t *testing.T) {
	for line, want := range map[string]string{
		"config enable.idempotence=true": "did you mean producer NAME --idempotent?",
		"config ACKS=all":                "did you mean producer NAME --acks 0|1|all?",
		"config linger.ms=5":             "go together, and at once",
		"config enable.auto.commit=true": "did you mean consumer NAME --group G --auto-commit?",
		"poll --from-beginning":          "did you mean seek earliest?",
		"fetch first":                    "use a whole number, earliest or latest",
	} {
		if _, err := parse(line); err == nil || !strings.Contains(err.Message, want) {
			t.Errorf("%s: got %+v, want %q", line, err, want)
		}
	}
}

func TestALineThatCanAffectNoClientGetsANote(t *testing.T) {
	const member = "\nconsumer ann --group cooks --fail-on bad --on-error dead-letter"
	for lines, want := range map[string]string{
		"reset cooks 0":                         "",
		"reset coks 0":                          "did you mean cooks?",
		"reset ann 0":                           "no group ann",
		"fault FindCoordinator,delay=1s":        "",
		"fault Produce,delay=1s,client=ann-dlt": "",
	} {
		p := NewParser(narration.Language{})
		commands, errs := p.Script([]byte("config mode=kafka\n" + lines + member))
		if errs != nil {
			t.Fatalf("%s: %s", lines, errs[0].Message)
		}
		notes := p.Notes(commands[len(commands)-2], nil)
		if (notes == nil) != (want == "") || !strings.Contains(fmt.Sprint(notes), want) {
			t.Errorf("%s: got %v, want %q", lines, notes, want)
		}
	}
}
