package workshop

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"kaenlog/engine/internal/workshop/level"
	"kaenlog/engine/internal/workshop/program"
	"kaenlog/engine/internal/workshop/world"
)

// This file has the texts in which a search crosses between the page's workers. The page passes
// them on without reading them.
//
//	history    faults with commas between them; a fault is "KIND CALL VARIANT"
//	task       a line for each history
//	result     a line for each outcome: "SEVERITY:HISTORY", where that history lists the faults that
//	           could strike next; or "!" and an error
//	placement  like a history, with the call's name after each fault: "crash 4 0@db.add"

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

func encodeTask(histories []history) string {
	var lines []string
	for _, faults := range histories {
		lines = append(lines, encodeHistory(faults))
	}
	return strings.Join(lines, "\n")
}

// playTask returns a task's result.
func (p player) playTask(task string) (string, error) {
	var lines []string
	for line := range strings.SplitSeq(task, "\n") {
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
	return fmt.Sprintf("%d:%s", o.severity, encodeHistory(o.next))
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
	severityText, faults, _ := strings.Cut(line, ":")
	severity, err := strconv.Atoi(severityText)
	if err != nil {
		return outcome{}, fmt.Errorf("invalid outcome %q", line)
	}
	next, err := decodeHistory(faults)
	return outcome{severity: level.Severity(severity), next: next}, err
}

func encodePlacement(placement []placedFault) string {
	var texts []string
	for _, f := range placement {
		texts = append(texts, encodeHistory(history{f.Fault})+"@"+f.callName)
	}
	return strings.Join(texts, ",")
}

func decodePlacement(text string) (placement []placedFault, _ error) {
	for each := range strings.SplitSeq(text, ",") {
		fault, callName, _ := strings.Cut(each, "@")
		faults, err := decodeHistory(fault)
		if err != nil {
			return nil, err
		}
		for _, f := range faults {
			placement = append(placement, placedFault{f, callName})
		}
	}
	return placement, nil
}
