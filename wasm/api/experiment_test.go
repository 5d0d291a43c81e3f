package api

import (
	"strings"
	"testing"

	"kaenlog/engine/demo"
)

func TestAnExperimentThatThereIsNotIsRefusedByName(t *testing.T) {
	for _, name := range []string{"", "everyCut", "EveryCut", "every-cut ", "produce"} {
		told, err := Experiment(name, nil)
		e := ErrorOf(err)
		if told != nil || e.Code != CodeUsage || !strings.Contains(e.Message, ": use ") ||
			!strings.Contains(e.Message, "every-cut") {
			t.Errorf("%q: %s, %+v; want usage and the names that there are", name, told, e)
		}
	}
}

func TestANumberOfAnExperimentIsWrittenAsThoseOfTheDemos(t *testing.T) {
	for _, c := range []struct{ name, option, good string }{
		{"cut", "at", "256"}, {"every-cut", "to", "1"}, {"every-cut", "from", "1425"},
		{"resend", "segmentBytes", "256"},
	} {
		for _, text := range []string{c.good, "+" + c.good, "0" + c.good,
			"-0", c.good + ".0", "0x" + c.good, "1_" + c.good, c.good + "\x00",
			"340282366920938463463374607431768211456"} {
			_, err := Experiment(c.name, []demo.Set{{Name: c.option, Text: text}})
			if e := ErrorOf(err); text == c.good && e != nil || text != c.good && (e == nil ||
				e.Code != CodeInvalidOption || e.Field != c.option) {
				t.Errorf("%s with %s %q: %+v", c.name, c.option, text, e)
			}
		}
	}
}

func setsOf(options []string) []demo.Set {
	var given []demo.Set
	for _, o := range options {
		name, text, _ := strings.Cut(o, "=")
		given = append(given, demo.Set{Name: name, Text: text})
	}
	return given
}

func TestBadOptionsOfCutsSayWhich(t *testing.T) {
	const bytes = "use a whole number of bytes from "
	for _, c := range []struct{ name, option, field, message string }{
		{"cut", "at=1426", "at", `invalid at "1426": ` + bytes + "0 to 1425"},
		{"cut", "at=-1", "at", `invalid at "-1": ` + bytes + "0 to 1425"},
		{"cut", "at=7.5", "at", `invalid at "7.5": ` + bytes + "0 to 1425"},
		{"cut", "at", "at", `invalid at "": ` + bytes + "0 to 1425"},
		{"cut", "truncate=maybe", "truncate", `invalid truncate "maybe": use true or false`},
		{"cut", "from=1", "from", `unknown option "from": use at, truncate`},
		{"every-cut", "from=1426", "from", `invalid from "1426": ` + bytes + "0 to 1425"},
		{"every-cut", "to=x", "to", `invalid to "x": ` + bytes + "0 to 1425"},
		{"every-cut", "from=700 to=699", "to", `invalid to "699": ` + bytes + "700 to 1425"},
		{"every-cut", "at=1", "at", `unknown option "at": use from, to`},
	} {
		told, err := Experiment(c.name, setsOf(strings.Fields(c.option)))
		e := ErrorOf(err)
		if told != nil || e == nil || e.Name != ErrorName || e.Code != CodeInvalidOption ||
			e.Field != c.field || e.Message != c.message {
			t.Errorf("%s %s: %s %+v, want %s", c.name, c.option, told, e, c.message)
		}
	}
}

func TestBadOptionsOfAStorySayWhich(t *testing.T) {
	const moves = "send, lose-request, lose-ack, restart, or again:N to resend batch N"
	for _, c := range []struct{ name, text, field, message string }{
		{"idempotent", "2", "idempotent", `invalid idempotent "2": use true or false`},
		{"segmentBytes", "257", "segmentBytes", `invalid segmentBytes "257": use 0 or 256`},
		{"segmentBytes", "", "segmentBytes", `invalid segmentBytes "": use 0 or 256`},
		{"moves", "sent", "moves", `invalid moves "sent": use ` + moves},
		{"moves", "again:1", "moves", `invalid moves "again:1": use ` + moves},
		{"move", "send", "move", `unknown option "move", did you mean moves?`},
		{"pid", "1", "pid", `unknown option "pid": use idempotent, segmentBytes, moves`},
	} {
		told, err := Experiment("resend", []demo.Set{{Name: c.name, Text: c.text}})
		e := ErrorOf(err)
		if told != nil || e == nil || e.Name != ErrorName || e.Code != CodeInvalidOption ||
			e.Field != c.field || e.Message != c.message {
			t.Errorf("%s %q: %s %+v, want %s", c.name, c.text, told, e, c.message)
		}
	}
}
