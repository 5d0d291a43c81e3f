package scenario_test

import (
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestAnOptionOrASettingIsNoName(t *testing.T) {
	for _, line := range []string{
		"producer @", "producer @ till", "producer p --transactional --id @", "topic @",
		"consumer @", "consumer c --group @", "consumer c --group=@", "consumer c --topic @",
		"consumer c --group g --instance @", "leave @", "freeze @", "thaw @",
		"send tea --from @", "poll --from @", "process --to @", "txn offsets --consumer @",
		"expect members=@", "expect members=ann,@", "expect lag=0 --group @",
		kafka + "producer @", kafka + "consumer @", kafka + "kill @", kafka + "logs @",
		kafka + "rate @ 1/s", kafka + "reset @ earliest", kafka + "load 1/s --from @",
	} {
		for _, word := range []string{"-idempotent", "acks=all", "-9", "–x", `"acks"=all`, `-"x"`} {
			refuses(t, strings.ReplaceAll(line, "@", word), scenario.CodeSyntax, "a name is missing")
		}
	}
}

func TestARefusedNameGetsAdviceThatWorks(t *testing.T) {
	quotes := func(name string) string { return ` (if the name is "` + name + `", quote it)` }
	for line, want := range map[string]string{
		"producer -idempotent":      "use producer NAME --idempotent" + quotes("-idempotent"),
		"producer acks=all":         "use producer NAME --acks all" + quotes("acks=all"),
		"producer acks=many":        "use producer NAME --acks A" + quotes("acks=many"),
		kafka + "producer acks=all": "use producer NAME acks=all" + quotes("acks=all"),
		kafka + "reset -x earliest": "use reset GROUP OFFSET" + quotes("-x"),
		"topic partitions=3":        "use topic NAME partitions=3",
		"consumer c --group id=g":   "use --group G" + quotes("id=g"),
		"poll --topic -x":           "use --topic NAME" + quotes("-x"),
		"poll --topic name=x":       "use --topic NAME", // no topic can have that name
	} {
		errs := play(line, scenario.Options{}).Errors()
		if len(errs) != 1 || !strings.HasSuffix(errs[0].Message, want) {
			t.Errorf("%s: got %v, want %q", line, errs, want)
		}
	}
	refuses(t, `poll --topic "-x"`, scenario.CodeImpossible, `create it with topic "-x"`)
}

func TestAQuotedNameWorksAndIsPrintedQuoted(t *testing.T) {
	for _, script := range []string{
		`topic "-t"; producer @ --transactional --id @; txn begin; send tea --from @ --topic "-t"; ` +
			`txn commit; consumer @ --group @ --instance @ --topic "-t"; rebalance; poll --from @; ` +
			`expect members=@ values=tea --group @; leave @`,
		kafka + `producer @; consumer ann --group @; rate @ 1/s; send tea; wait 5s; ` +
			`expect log=tea members=ann --group @; logs @; kill @`,
	} {
		for _, name := range []string{`"-idempotent"`, `"acks=all"`, `"—x"`} {
			script := strings.ReplaceAll(script, "@", name)
			text := passes(t, script)
			for line := range strings.SplitSeq(script, "; ") {
				if strings.Contains(line, `"`) && !strings.Contains(text, "> "+line+"\n") {
					t.Errorf("%s is not repeated as it was written:\n%s", line, text)
				}
			}
			if strings.Contains(text, " "+strings.Trim(name, `"`)+" ") && name != `"acks=all"` {
				t.Errorf("%s is printed without its quotes:\n%s", name, text)
			}
		}
	}
	passes(t, kafka+`producer "-x"; fault Produce,client=-x,drop-request; send tea; wait 1s; `+
		"expect log=")
}
