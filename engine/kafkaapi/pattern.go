package kafkaapi

import (
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
)

const (
	// maxPatternBytes bounds the memory of a compiled pattern, which repeats can multiply by 1,000.
	maxPatternBytes = 1024

	// maxPatternTerms bounds the time to match a subscription, during which all groups wait.
	// It counts letters, classes and operators: a{100} has 101.
	maxPatternTerms = 2048
)

var errLongPattern = fmt.Errorf("it has more than %d bytes", maxPatternBytes)

// compilePattern returns a filter that passes the names which a pattern matches whole. The syntax
// is RE2's, as in Kafka.
func compilePattern(pattern string) (func(name string) bool, error) {
	if len(pattern) > maxPatternBytes {
		return nil, errLongPattern
	}
	re, err := regexp.Compile(pattern)
	if err != nil {
		return nil, err
	}
	re.Longest()
	return func(name string) bool {
		return slices.Equal(re.FindStringIndex(name), []int{0, len(name)})
	}, nil
}

// matchTopics implements broker.GroupHooks.MatchTopics. As in Kafka, internal topics can match too.
func (b *Broker) matchTopics(pattern string) (names []string, err error) {
	if len(pattern) > maxPatternBytes {
		return nil, errLongPattern
	}
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err == nil && countTerms(parsed) > maxPatternTerms {
		return nil, fmt.Errorf("its repeats expand to more than %d terms; use * or + in place of {N}",
			maxPatternTerms)
	}
	matches, err := compilePattern(pattern)
	if err != nil {
		return nil, err
	}
	for _, t := range b.core.Metadata().Topics() {
		if matches(t.Name) {
			names = append(names, t.Name)
		}
	}
	return names, nil
}

// countTerms counts a pattern's letters, classes and operators, with its repeats written out.
func countTerms(re *syntax.Regexp) int {
	if re.Op == syntax.OpLiteral {
		return len(re.Rune)
	}
	count := 0
	for _, sub := range re.Sub {
		count += countTerms(sub)
	}
	if re.Op == syntax.OpRepeat {
		count *= max(re.Min, re.Max, 1)
	}
	return 1 + count
}
