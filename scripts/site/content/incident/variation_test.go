package incident

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// A real cluster differs from ours in ways that no script states. These are some of them.

// variations returns a script with one thing varied at a time, by a description of that thing.
func variations(script string) map[string]string {
	all := map[string]string{"brokers that restart 15 s later": delayRestarts(script, 15*time.Second)}
	for _, ms := range []int{10, 50} {
		setting := fmt.Sprint("network.latency.ms=", ms)
		all[setting] = strings.Replace(script, "mode=kafka", "mode=kafka "+setting, 1)
	}
	for _, factor := range []float64{0.9, 1.1} {
		all[fmt.Sprint("every consumer's rate times ", factor)] = scaleRate(script, "", factor)
		for _, match := range consumerRate.FindAllStringSubmatch(script, -1) {
			all[fmt.Sprint(match[2], "'s rate times ", factor)] = scaleRate(script, match[2], factor)
		}
	}
	maps.DeleteFunc(all, func(_, varied string) bool { return varied == script })
	return all
}

var consumerRate = regexp.MustCompile(`(?m)^(consumer (\S+) .*--rate )([\d.]+)`)

// scaleRate changes the speed of one consumer, or of all if the name is "".
func scaleRate(script, name string, factor float64) string {
	return consumerRate.ReplaceAllStringFunc(script, func(line string) string {
		match := consumerRate.FindStringSubmatch(line)
		if name != "" && name != match[2] {
			return line
		}
		rate, _ := strconv.ParseFloat(match[3], 64) // the engine has accepted it
		return fmt.Sprintf("%s%.2f", match[1], rate*factor)
	})
}

// timedLine is a line other than a wait, with the time at which it runs.
type timedLine struct {
	at                  time.Duration
	text, verb, subject string
}

// timeline returns a script's lines, and then an empty one for its end.
func timeline(script string) (lines []timedLine) {
	var now time.Duration
	for line := range strings.Lines(script) {
		words := append(strings.Fields(line), "", "")
		if wait, err := time.ParseDuration(words[1]); words[0] == "wait" && err == nil {
			now += wait
		} else {
			lines = append(lines, timedLine{now, line, words[0], words[1]})
		}
	}
	return append(lines, timedLine{at: now})
}

func (l timedLine) endsBroker() bool {
	return slices.Contains([]string{"stop", "kill", "crash"}, l.verb) && len(l.subject) == 1
}

// delayRestarts keeps each broker down for longer, and leaves all other lines at their times.
func delayRestarts(script string, delay time.Duration) string {
	var lines []timedLine
	isDown := map[string]bool{}
	for _, line := range timeline(script) {
		switch {
		case line.endsBroker():
			isDown[line.subject] = true
		case line.verb == "restart":
			if !isDown[line.subject] {
				lines = append(lines, timedLine{at: line.at, text: "stop " + line.subject + "\n"})
			}
			isDown[line.subject] = false
			line.at += delay
		}
		lines = append(lines, line)
	}
	slices.SortStableFunc(lines, func(a, b timedLine) int { return int(a.at - b.at) })
	var delayed strings.Builder
	var now time.Duration
	for _, line := range lines {
		if line.at > now {
			fmt.Fprintf(&delayed, "wait %dms\n", (line.at - now).Milliseconds())
			now = line.at
		}
		delayed.WriteString(line.text)
	}
	return delayed.String()
}

func TestAVariationChangesOnlyItsOwnThing(t *testing.T) {
	got := delayRestarts("kill A\nrestart A\nwait 1s\nrestart B\nwait 5s\n", 2*time.Second)
	want := "kill A\nwait 1000ms\nstop B\nwait 1000ms\n" +
		"restart A\nwait 1000ms\nrestart B\nwait 3000ms\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	got = scaleRate("consumer ann --rate 2/s\nconsumer bob --rate 2/s\n", "bob", 0.9)
	want = "consumer ann --rate 2/s\nconsumer bob --rate 1.80/s\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
