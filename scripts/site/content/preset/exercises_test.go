package preset

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/source"
)

const solved = 0

// attempts has, for each exercise, some presses and the number of the feedback that they get. A
// press is BUTTON, BUTTON:FIELD=VALUE or settings:NAME=VALUE.
var attempts = map[string]map[string]int{
	"exercise-log": {
		"poll":                1,
		"replay poll process": 2,
		"replay poll process poll:member=accounts process:member=accounts": solved,
	},
	"exercise-catch-up-first": {
		"poll process":                     1,
		"add-partition poll":               2,
		"add-partition poll process":       2,
		"poll add-partition add-partition": 3,
		"add-partition":                    4,
		"poll add-partition":               solved,
		"poll process add-partition":       solved,
	},
	"exercise-third-order": {
		"fetch-wait:min-bytes=71":                           2,
		"fetch-wait:min-bytes=72":                           3,
		"fetch-wait:min-bytes=143":                          3,
		"fetch-wait:min-bytes=144":                          solved,
		"fetch-wait:min-bytes=215":                          solved,
		"fetch-wait:min-bytes=216":                          4,
		"fetch-wait:min-bytes=100 fetch-wait:min-bytes=200": solved,
	},
	"exercise-twice-and-never": {
		"poll process consumer poll process send poll commit":          1,
		"poll process consumer poll process send poll commit consumer": solved,
	},
	"exercise-groups": {
		"commit leave":              1,
		"process commit add-member": 2,
		"process leave add-member":  3,
		"add-member process:member=kitchen1 commit:member=kitchen1 leave:member=kitchen1": 3,
		"process commit add-member leave:member=kitchen1":                                 solved,
	},
	"exercise-reused-offset": {
		"send poll process send crash":              2,
		"send poll process crash send":              3,
		"send poll process crash restart poll send": 4,
		"send poll process crash restart send":      solved,
	},
	"exercise-forgotten-tea": {
		"send send send send":      1,
		"send send send send send": solved,
		"roll restart":             1,
		"roll send restart":        solved,
	},
	"exercise-producer": {
		"settings:acks=all settings:linger.ms=100":   1,
		"settings:acks=all settings:linger.ms=5000":  2,
		"settings:linger.ms=1000":                    3,
		"settings:linger.ms=1000 settings:retries=0": 4,
		"settings:linger.ms=1000 settings:acks=0":    4,
		"settings:linger.ms=1000 settings:acks=all":  solved,
	},
	"exercise-replication": {
		"send":                         1,
		"send wait:duration=10s":       2,
		"send wait:duration=10s elect": 3,
		"crash:broker=B send wait:duration=10s crash restart:broker=B elect-unclean": solved,
	},
	"exercise-failures": {
		"stop:broker=A":                                     1,
		"restart:broker=C stop:broker=A":                    2,
		"stop:broker=A restart:broker=C":                    2,
		"stop:broker=A wait:duration=3m restart:broker=C":   2,
		"restart:broker=C wait:duration=1s stop:broker=A":   2,
		"restart:broker=C wait:duration=10s kill:broker=A":  2,
		"restart:broker=C wait:duration=10s crash:broker=A": 2,
		"restart:broker=C wait:duration=10s stop:broker=B":  3,
		"restart:broker=C wait:duration=10s stop:broker=A":  solved,
	},
	"exercise-correct-the-order": {
		"send txn-abort":                   1,
		"txn-abort begin send":             5,
		"txn-abort begin send txn-offsets": solved,
	},
	"exercise-roll-once": {
		"send send send send":      2,
		"send send send send roll": 3,
		"send send send roll send": 3,
		"send send roll send send": 3,
		"roll send send send send": 4,
		"send roll send send send": solved,
	},
	"exercise-cancel-for-good": {
		"delete roll compact poll process":                           1,
		"delete roll compact wait:duration=25h compact poll":         2,
		"delete roll compact poll process wait:duration=25h compact": solved,
	},
}

func TestEachMistakeGetsItsOwnFeedback(t *testing.T) {
	testtier.Require(t, testtier.CI)
	var errs source.Errors
	presets, _ := Load(os.DirFS("../../../.."), &errs)
	if err := errs.Err(); err != nil {
		t.Fatal(err)
	}
	for name, all := range attempts {
		for presses, want := range all {
			if got := feedbackAfter(t, presets[name], presses); got != want {
				t.Errorf("%s: %s gets feedback %d, want %d", name, presses, got, want)
			}
		}
	}
}

func feedbackAfter(t *testing.T, p Preset, presses string) (feedback int) {
	goal, expects := strings.Split(p.Goal, "\n"), 0
	for i, line := range goal {
		if strings.HasPrefix(line, "expect ") {
			expects++
			goal[i] += fmt.Sprint(" # ", expects)
		}
	}
	for press := range strings.FieldsSeq(presses) {
		button, setting, _ := strings.Cut(press, ":")
		field, value, _ := strings.Cut(setting, "=")
		request := map[string]string{"setup": p.Setup, "commands": p.Commands,
			"goal": strings.Join(goal, "\n")}
		if button == "settings" {
			request["edit"], request["name"], request["value"] = "setting", field, value
		} else {
			request["edit"], request["name"], request[field] = "button", button, value
		}
		data, _ := scenario.Playground()([]byte(p.Script), request)
		var answer struct {
			Script, Refusal string
			Goal            struct {
				Unmet struct {
					Feedback int `json:",string"`
				}
			}
		}
		err := json.Unmarshal(data, &answer)
		if err != nil || answer.Refusal != "" || !slices.Contains(strings.Fields(p.Controls), button) {
			t.Fatalf("%s: cannot press %s: %s %v", presses, button, answer.Refusal, err)
		}
		p.Script, feedback = answer.Script, answer.Goal.Unmet.Feedback
	}
	return feedback
}
