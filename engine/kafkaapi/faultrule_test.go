package kafkaapi

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/fault"
)

func TestRulesAreRead(t *testing.T) {
	for text, want := range map[string]fault.Rule{
		"Produce,topic=Orders,error=NOT_LEADER_OR_FOLLOWER,every=3": {API: "Produce",
			Topic: "Orders", Action: fault.Error, Code: 6, Every: 3},
		"fetch,ONCE,delay=1.5s": {API: "Fetch", Action: fault.Delay, DelayMs: 1500, Every: 1, Times: 1},

		"INIT_PRODUCER_ID,drop-request": {API: "InitProducerId",
			Action: fault.DropRequest, Every: 1},
		"ApiVersions, drop-response, always": {API: "ApiVersions", Action: fault.DropResponse, Every: 1},
	} {
		want.Text = text
		if got, err := parseRule(text); got != want || err != nil {
			t.Errorf("%s: got %+v, %v", text, got, err)
		}
	}
}

func TestAnErrorIsANameOrACode(t *testing.T) {
	for text, want := range map[string]string{
		"unknown_server_error":        "UNKNOWN_SERVER_ERROR",
		"-1":                          "UNKNOWN_SERVER_ERROR",
		"NOT_LEADER_FOR_PARTITION":    "NOT_LEADER_OR_FOLLOWER",
		"5":                           "LEADER_NOT_AVAILABLE",
		"SHARE_SESSION_LIMIT_REACHED": "SHARE_SESSION_LIMIT_REACHED", // Kafka 4.1's last
		"32767":                       "CODE_32767",
	} {
		r, err := parseRule("Produce,error=" + text)
		if code := r.Code; fault.CodeName(code) != want || err != nil {
			t.Errorf("%s: got %s, %v", text, fault.CodeName(code), err)
		}
	}
}

func TestAnInvalidRuleSaysWhatToWrite(t *testing.T) {
	for text, want := range map[string]string{
		"":                              "start the rule with Produce, Fetch, ",
		"CreateAcls,drop-request":       `unknown API "CreateAcls": start the rule with Produce, `,
		"delay=2s":                      " InitProducerId",
		"Produce":                       "no action: add a comma and drop-request, drop-response, ",
		"Produce,topic=a,once":          "no action",
		"Produce,drop-ack":              `unknown part "drop-ack": use topic=NAME, group=ID, cl`,
		"Produce,drop-request,":         `unknown part ""`,
		"Produce,drop-request=3":        "write drop-request alone, and every=N for a count",
		"Produce,delay":                 "delay needs a value, as in delay=2s",
		"Produce,delay=2":               "use a time from 1ms to 1d, such as 500ms or 2s",
		"Produce,delay=0s":              "use a time",
		"Produce,delay=2d":              "use a time",
		"Produce,delay=1s,error=6":      `only one action: write separate rules for "delay=1s" and`,
		"Produce,delay=1s,once,every=2": "a rule can have only one frequency",
		"Produce,delay=1s,once,times=2": `"times=2" contradicts "once"`,
		"Produce,delay=1s,times=0":      "1 or more",
		"Produce,delay=1s,after=-1":     "0 or more",
		"Produce,delay=1s,client=":      "leave it out for any client",
		"Produce,topic=a,topic=b":       "a rule can have only one topic: write separate rules",
		"Produce,delay=1s,every=0":      `invalid every "0": use a whole number, 1 or more`,
		"Produce,delay=1s,every=x":      "use a whole number",
		"Produce,topic=*,delay=1s":      "leave it out for any topic",
		"Produce,topic=,delay=1s":       "leave it out for any topic",
		"InitProducerId,topic=a":        "InitProducerId requests name no topic: leave out topic=",
		"ListGroups,group=a":            "ListGroups requests name no group: leave out group=",
		"Heartbeat,group=,delay=1s":     "leave it out for any group",
		"Produce,error=NOT_LEADER":      "did you mean NOT_LEADER_OR_FOLLOWER?",
		"Produce,error=RequestTimedOut": "did you mean REQUEST_TIMED_OUT?",
		"Produce,error=NONE":            "means success: name an error",
		"Produce,error=-2":              "or its code: -1, or 1 to 32767",
		"Produce,error=32768":           "or its code",
		"Produce,error=":                "or its code",

		"Produce,delay=1s,every=99999999999999999999": "use a whole number",
	} {
		var cfg Config
		if err := cfg.AddFault(text); err == nil || !strings.Contains(err.Error(), want) ||
			cfg.faults != nil {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
