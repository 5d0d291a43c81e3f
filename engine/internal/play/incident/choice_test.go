package incident

import (
	"strings"
	"testing"
)

func TestAChoiceEditsOnlyTheLinesThatItNames(t *testing.T) {
	for _, test := range []struct {
		name, script string
		choice       Choice
		want         string
	}{
		{"a setting replaces its earlier value", "producer p acks=1 retries=3 # @p",
			Choice{Set: "@p acks=all"}, "producer p retries=3 acks=all # @p"},
		{"an option replaces its earlier value", "load 1/s --keys 1 # busy @load",
			Choice{Set: "@load --keys 9"}, "load 1/s --keys 9 # busy @load"},
		{"lines share a name", "producer a # @p\nproducer b # @pp\nproducer c # @c @p",
			Choice{Set: "@p acks=1"},
			"producer a acks=1 # @p\nproducer b # @pp\nproducer c acks=1 # @c @p"},
		{"a name in a record is no name", "send \"# @x\"\nwait 1s # @x",
			Choice{Run: "@x wait 2s"}, "send \"# @x\"\nwait 2s"},
		{"several lines replace one", "# @alert\r\nwait 1s\r\n",
			Choice{Run: "  @alert stop A\n\n  @alert restart A"}, "stop A\nrestart A\nwait 1s"},
		{"a name alone removes its line", "stop A # @stop\nwait 1s",
			Choice{Run: "@stop"}, "\nwait 1s"},
		{"a new line gets the settings", "producer a # @p\n# @more",
			Choice{Set: "@p acks=1", Run: "@more producer b # @p"},
			"producer a acks=1 # @p\nproducer b acks=1 # @p"},
		{"an exclusion removes a setting from its own lines",
			"producer a retries=3 # @a\nproducer b retries=3", Choice{Set: "@a !retries acks=1"},
			"producer a acks=1 # @a\nproducer b retries=3"},
		{"an exclusion overrules earlier and later edits", "producer p # @p",
			Choice{Set: "@p retries=1\n@p acks=1 !retries\n@p retries=2 linger.ms=0"},
			"producer p acks=1 linger.ms=0 # @p"},
		{"two settings are valid only together", "consumer c # @c",
			Choice{Set: "@c --on-error skip\n@c --fail-on x"},
			"consumer c --on-error skip --fail-on x # @c"},
	} {
		got, err := test.choice.Apply(test.script)
		if err != nil || got != test.want+"\n" {
			t.Errorf("%s: got %q and %v, want %q", test.name, got, err, test.want)
		}
	}
}

func TestAChoiceThatCannotApplySaysWhy(t *testing.T) {
	for choice, want := range map[Choice]string{
		{Set: "acks=1"}:        "must begin with the name",
		{Run: "@ stop A"}:      "must begin with the name",
		{Set: "@til acks=1"}:   "no line is named @til",
		{Run: "@later stop A"}: "no line is named @later",
		{Set: "@alert acks=1"}: "has no command",
	} {
		_, err := choice.Apply("producer till # @till\n# @alert\n")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", choice, err, want)
		}
	}
}
