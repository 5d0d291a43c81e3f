package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// durabilitySettings are those that must never pass unread.
var durabilitySettings = []string{MinISR, Replicas, Unclean, Acks, Idempotence, AutoCommit, Reset}

// mentionPatterns match a setting's name in the result of asWords, however it was spelt. They also
// have the values that can mean nothing else.
var mentionPatterns = map[string]pattern{
	MinISR: scan.Pattern(`in ?sync ?replica\w*|min(imum)? ?(isr|in ?sync( ?replica\w*)?)|` +
		`\bisr min`),
	Replicas: scan.Pattern(`repl(ica|ication)? ?factor|replicas\b|replicas? ?(assignment|count)|` +
		`\b(replication|rf) ?(=|\d|$)|rpk topic create`),
	Retries: scan.Pattern(`(kafka|producer)( max)? retries`), // alone, the word is too common
	Commits: scan.Pattern(`receive atmost once|strategy pre processing`),
	Unclean: scan.Pattern(`unclean ?(leader|election)`),
	Acks: scan.Pattern(`(\b|required?|producer|kafka|request|set|with)acks|` +
		`(required?|producer|leader|\bno) ?ack(nowledge?ments?)?\b|\back (level|policy)|` +
		`\backnowledge?ments\b|require ?(none|one)\b|wait ?for ?local|sarama no response`),
	Idempotence: scan.Pattern(`idempoten(ce|t)|enable ?idempotency`),
	AutoCommit:  scan.Pattern(`auto ?commit`),
	Reset: scan.Pattern(`offset ?reset|reset ?offset\b|from ?beginning|offsets ?initial|` +
		`(start(ing)?|initial) ?offset|offset ?(newest|oldest)|seek ?to ?end`),
}

var (
	// stems are in every match of those patterns. They spare most text the slower test.
	stems = []string{"ack", "repl", "sync", "isr", "rf", "unclean", "idempot", "commit", "offset",
		"beginning", "require", "wait", "response", "seek", "retries", "atmost", "pre_processing", "rpk"}

	// separateNames handles an escape or a flag that touches a name.
	separateNames = strings.NewReplacer(`\t`, " ", `\n`, " ", "#011", " ",
		"-Dacks", " acks", "-Xacks", " acks", "ACKs", "Acks")

	// somethingElse matches what only looks like a setting: that of an internal topic, of a database
	// or of another system, or a longer name.
	somethingElse = scan.Pattern(
		`\b(offsets? topic|transaction state|state (log|topic)|(config|offset|status) storage|` +
			`confluent|control center|ksql|kafkastore|remote log|share coordinator|dfs|` +
			`deadletterqueue|(heartbeats|checkpoints|syncs|metrics?) topic|cruise control)` +
			`( [a-z]+){0,5} (replication( factor)?|replicas|min isr)|` +
			`offsets commit required acks|(throttled|eligible leader|offline) replicas|` +
			`(datasource|hikari|jdbc|hibernate|conn|connection|db)( \w+){0,3} auto ?commit|` +
			`auto ?commit (interval|threshold|on error|callback)|log start offset|` +
			`idempotent (producer|consumer|key|handler|repository|receiver)|acks late|async ?acks`)
)

// asWords writes a text in lower case, with one space in the place of each separator and each hump.
// It keeps "=", so that no match reaches from a name into a value.
func asWords(text string) string {
	words := make([]byte, 0, len(text))
	isUpper := func(i int) bool { return i >= 0 && 'A' <= text[i] && text[i] <= 'Z' }
	isLower := func(i int) bool { return i >= 0 && i < len(text) && 'a' <= text[i] && text[i] <= 'z' }
	for i := range len(text) {
		isKept := isUpper(i) || isLower(i) || text[i] == '=' || '0' <= text[i] && text[i] <= '9'
		isHump := isUpper(i) && (!isUpper(i-1) || isLower(i+1))
		if (!isKept || isHump) && len(words) > 0 && words[len(words)-1] != ' ' {
			words = append(words, ' ')
		}
		if isKept {
			words = append(words, text[i])
		}
	}
	return strings.ToLower(string(words))
}

// mentionedSettings returns the durability settings that a text names.
func mentionedSettings(text string) (names []string) {
	lower := strings.ToLower(text)
	if !slices.ContainsFunc(stems, func(stem string) bool { return strings.Contains(lower, stem) }) {
		return nil
	}
	words := somethingElse().ReplaceAllString(asWords(separateNames.Replace(text)), "=")
	for _, name := range slices.Concat(durabilitySettings, []string{Retries, Commits}) {
		if rest := mentionPatterns[name]().ReplaceAllString(words, "="); rest != words {
			names, words = append(names, name), rest
		}
	}
	return names
}
