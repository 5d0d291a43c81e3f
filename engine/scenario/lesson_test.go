package scenario_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

type lessonAnswer struct {
	playgroundAnswer
	Goal struct {
		Holds bool
		Unmet struct{ Code, Feedback string }
	}
}

func TestNoControlChangesTheSetupOrWritesAForbiddenCommand(t *testing.T) {
	const setup = "config fsync=on\nsend tea --drop ack\nexpect log=tea\n"
	for _, c := range []struct {
		own  string
		edit request
		want string // the reader's part, or "!" and part of the refusal
	}{
		{"", request{"edit": "button", "name": "retry"}, "resend\n"},
		{"", request{"edit": "button", "name": "send"}, "!send is not allowed in this lesson"},
		{"", request{"edit": "flip", "pos": "70", "actor": "broker:A", "partition": "orders-0"},
			"!crash is not allowed"},
		{"", request{"edit": "records", "records": "rice"}, "!send is not allowed"},
		{"", request{"edit": "records", "records": "rice", "commands": ""}, "send rice\n"},
		{"resend\n", request{"edit": "undo"}, ""},
		{"send x\nsend y\n", request{"edit": "undo"}, "send x\n"},
		{"\n", request{"edit": "undo"}, "!setup"},
		{"", request{"edit": "switch", "name": "idempotent", "on": "true", "commands": ""}, "!setup"},
		{"", request{"edit": "switch", "name": "auto-commit", "on": "true"}, "!consumer is not allowed"},
		{"wait 1s\nwait 2s\n", request{"edit": "button", "name": "retry", "steps": "4"},
			"wait 1s\nresend\n"},
		{"wait 1s\n", request{"edit": "button", "name": "retry", "steps": "0"}, "resend\n"},
		{"", request{"setup": "send rice"}, "!must begin with the lesson's setup"},
		{"", request{"commands": "retry"}, `!"retry", which is not a command`},
	} {
		r := request{"setup": strings.ReplaceAll(strings.TrimSpace(setup), "\n", "\r\n"),
			"commands": "resend, WAIT"}
		maps.Copy(r, c.edit)
		got := askPlayground[lessonAnswer](t, setup+c.own, r)
		if why, isRefused := strings.CutPrefix(c.want, "!"); isRefused &&
			!strings.Contains(got.Refusal, why) || !isRefused && got.Script != setup+c.want {
			t.Errorf("%v after %q gives %q, refusal %q; want %q", c.edit, c.own, got.Script,
				got.Refusal, c.want)
		}
	}
	ready := askPlayground[lessonAnswer](t, setup, request{"setup": setup, "commands": "resend"})
	if got := ready.Controls.States[0].Ready; !slices.Equal(got, []string{"retry", "retry-any"}) {
		t.Errorf("the ready buttons are %v", got)
	}
}

func TestAGoalCannotBeMetByTypingAroundTheRules(t *testing.T) {
	for _, c := range []struct{ setup, commands, own, wantCode string }{
		{"send tea", "resend", "# again\nshow log\nRESEND\nexpect log-end=2", ""},
		{"send tea", "resend", "send tea", "not-allowed"},
		{"send tea", "resend", "# a comment\r> \"Send\" tea", "not-allowed"},
		{"send tea", "resend", "resend\nconsumer c", "not-allowed"},
		{"send tea", "resend", "resend\nresend 9", "impossible"},
		{"send tea", "resend", "resend\nrsend", "syntax"},
		{"send tea", "resend", "resend\n#" + strings.Repeat("x", 1<<20), "limit"},
		{"config retention.ms=5", "", "config log.retention.hours=1\nsend tea tea", "not-allowed"},
		{"config retention.ms=5", "", "config fsync=off\nsend tea tea", ""},
	} {
		got := askPlayground[lessonAnswer](t, c.setup+"\n"+c.own,
			request{"setup": c.setup, "commands": c.commands, "goal": "expect log=tea,tea"})
		code := ""
		if len(got.Errors) > 0 {
			code = got.Errors[0].Code
		}
		if code != c.wantCode || got.Goal.Holds != (code == "") {
			t.Errorf("%.40q: errors %v, goal %v; want %q", c.own, got.Errors, got.Goal, c.wantCode)
		}
	}
}

func TestFeedbackIsTheAuthorsCommentOrASentence(t *testing.T) {
	for _, c := range []struct{ script, goal, lang, want string }{
		{"send a", "expect log=a # Met.\nexpect log=\"#\" #  Not # yet. ", "en", "Not # yet."},
		{"crash", "send --json {\"a\":\"#\"} --drop", "en", "The lesson's goal has a mistake: "},
		{"", "send --from p --json \"#\" # Start p.", "en", "Start p."},
		{"", `expect log=tea,"a,b"`, "en", `The log holds no record, but should hold tea, "a,b".`},
		{"send tea", "expect log-end=1 log=", "th", "record ใน log ตอนนี้คือ tea แต่เป้าหมายคือไม่มี"},
		{"send a", "resend\nexpect verdict=DUPLICATE", "en",
			"The check went on from where you stopped. " +
				"The last batch was appended, but should be recognised as a duplicate."},
		{"config replicas=2 partitions=2", "expect --on B segments=2", "en",
			"Broker B, Partition orders-0: The log has 1 segment, but should have 2."},
		{"consumer c", "expect --from c committed=1", "en",
			"Consumer c: The committed offset is none, but should be 1."},
		{"", "expect values=a", "en", "Nothing has been read yet."},
		{"", "resend", "en", "The goal cannot be checked yet: there is nothing to resend"},
		{"\ntear 1", "expect log=", "en", "Line 2 has an error, so the goal is not checked: tear needs"},
	} {
		got := askPlayground[lessonAnswer](t, c.script, request{"goal": c.goal, "lang": c.lang})
		if !strings.HasPrefix(got.Goal.Unmet.Feedback, c.want) {
			t.Errorf("%q after %q says %q, want %q", c.goal, c.script, got.Goal.Unmet.Feedback, c.want)
		}
	}
}
