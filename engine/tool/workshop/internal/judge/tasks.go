package judge

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/program"
	"kaenlog/engine/tool/workshop/internal/world"
)

// This file has the texts in which a search crosses between the page's workers. The page passes
// them on without reading them.
//
//	history    faults with commas between them; a fault is "KIND CALL VARIANT"
//	task       a line with the search's name, and one for each history
//	result     a line for each outcome: "SEVERITY:REDOES_WORK:HISTORY", where that history lists the
//	           faults that could strike next; or "!" and an error
//	placement  the search's name, and a history with the call's name after each fault:
//	           "task-data:crash 4 0@db.add"; or "" if there is no fault

func encodeHistory(faults history) string {
	var texts []string
	for _, f := range faults {
		texts = append(texts, fmt.Sprintf("%s %d %d", f.Kind, f.Call, f.Variant))
	}
	return strings.Join(texts, ",")
}

func decodeHistory(text string) (faults history, _ error) {
	if text == "" {
		return nil, nil
	}
	for each := range strings.SplitSeq(text, ",") {
		fault, err := decodeFault(each)
		if err != nil {
			return nil, err
		}
		faults = append(faults, fault)
	}
	return faults, nil
}

func decodeFault(text string) (world.Fault, error) {
	kind, numbers, _ := strings.Cut(text, " ")
	callText, variantText, _ := strings.Cut(numbers, " ")
	call, callErr := strconv.Atoi(callText)
	variant, variantErr := strconv.Atoi(variantText)
	if callErr != nil || variantErr != nil {
		return world.Fault{}, fmt.Errorf("invalid fault %q", text)
	}
	return world.Fault{Kind: world.FaultKind(kind), Call: call, Variant: variant}, nil
}

func encodeTask(name level.SearchName, histories []history) string {
	lines := []string{string(name)}
	for _, faults := range histories {
		lines = append(lines, encodeHistory(faults))
	}
	return strings.Join(lines, "\n")
}

// playTask returns a task's result.
func (e entry) playTask(task string) (string, error) {
	name, histories, _ := strings.Cut(task, "\n")
	p, err := e.playerOf(level.SearchName(name))
	if err != nil {
		return "", err
	}
	var lines []string
	for line := range strings.SplitSeq(histories, "\n") {
		faults, err := decodeHistory(line)
		if err != nil {
			return "", err
		}
		lines = append(lines, encodeOutcome(p.play(faults)))
	}
	return strings.Join(lines, "\n"), nil
}

func encodeOutcome(o outcome) string {
	if o.err != nil {
		return "!" + program.Printable(o.err.Error())
	}
	return fmt.Sprintf("%d:%t:%s", o.severity, o.redoesWork, encodeHistory(o.next))
}

// decodeResults takes the results of some tasks, joined by line breaks.
func decodeResults(text string, played []history) (outcomes []outcome, _ error) {
	lines := strings.Split(text, "\n")
	if len(lines) != len(played) {
		return nil, fmt.Errorf("got %d outcomes for %d histories", len(lines), len(played))
	}
	for i, line := range lines {
		o, err := decodeOutcome(line)
		if err != nil {
			return nil, err
		}
		o.faults = played[i]
		outcomes = append(outcomes, o)
	}
	return outcomes, nil
}

func decodeOutcome(line string) (outcome, error) {
	if message, hasFailed := strings.CutPrefix(line, "!"); hasFailed {
		return outcome{err: errors.New(message)}, nil
	}
	severityText, rest, _ := strings.Cut(line, ":")
	redoesText, faults, _ := strings.Cut(rest, ":")
	severity, severityErr := strconv.Atoi(severityText)
	redoesWork, redoesErr := strconv.ParseBool(redoesText)
	if severityErr != nil || redoesErr != nil {
		return outcome{}, fmt.Errorf("invalid outcome %q", line)
	}
	next, err := decodeHistory(faults)
	return outcome{severity: level.Severity(severity), redoesWork: redoesWork, next: next}, err
}

func encodePlacement(p placement) string {
	if len(p.faults) == 0 {
		return ""
	}
	var texts []string
	for _, f := range p.faults {
		texts = append(texts, encodeHistory(history{f.Fault})+"@"+f.callName)
	}
	return string(p.search) + ":" + strings.Join(texts, ",")
}

func decodePlacement(text string) (p placement, _ error) {
	if text == "" {
		return placement{}, nil
	}
	name, faults, _ := strings.Cut(text, ":")
	p.search = level.SearchName(name)
	for each := range strings.SplitSeq(faults, ",") {
		faultText, callName, _ := strings.Cut(each, "@")
		fault, err := decodeFault(faultText)
		if err != nil {
			return placement{}, err
		}
		p.faults = append(p.faults, placedFault{fault, callName})
	}
	return p, nil
}
