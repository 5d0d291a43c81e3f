package wire

import (
	"regexp"
	"strconv"
	"strings"

	"kaenlog/scripts/check/referee"
)

// like matches a difference that is written as "CASE, KEY: KAFKA OURS" against whole-line patterns.
// In them, NONE is a field that one side does not have.
func like(patterns ...string) func(referee.Diff) bool {
	all := strings.ReplaceAll(strings.Join(patterns, "|"), "NONE", regexp.QuoteMeta(referee.Absent))
	re := regexp.MustCompile("^(?:" + all + ")$")
	return func(d referee.Diff) bool {
		return re.MatchString(d.Case + ", " + d.Key + ": " + d.Kafka + " " + d.Ours)
	}
}

// Only the offsets of a partition's answer follow from its error code.
const (
	onlyKafkaStores = `(BaseOffset: \d+ -1|LogStartOffset: 0 -1)`
	onlyWeStore     = `(BaseOffset: -1 \d+|LogStartOffset: -1 0)`
)

var (
	inPatternJoin  = like(`group-consumer-patterns, pattern\d 1 .*: (Then|Assignment)\..*`)
	isPatternEpoch = like(`group-consumer-patterns, pattern\d .*(Epoch|Then\.[ab]): .*`)
)

// isOneEpochLater matches an epoch, or a member of consumerState, that differs in nothing else.
func isOneEpochLater(d referee.Diff) bool {
	digits, _, _ := strings.Cut(d.Ours, "/")
	epoch, err := strconv.Atoi(digits)
	return isPatternEpoch(d) && err == nil && d.Kafka == strconv.Itoa(epoch+1)+d.Ours[len(digits):]
}

// Each id has a row, with its reason, in scripts/check/referee/differences.md.
var suite = &referee.Suite{Name: "wire", Kept: map[string]func(referee.Diff) bool{
	"apis": like(
		`(api-versions, version [0-4]|txn-feature, ApiVersions): `+
			`(ApiKeys\.\w+: \S+ NONE|ApiKeys.AddPartitionsToTxn: 0-5 0-3|SupportedFeatures.*)`,
		`txn-versions, AddPartitionsToTxn of a broker: Outcome: answered closed`,
		`unsupported, another API: Outcome: answered closed`),
	"error-message": like(`.*Partitions\[\d\]\.ErrorMessage: null \(text\)`,
		`coordinators, .*Coordinators\[\d\]\.ErrorMessage: (null)? \(text\)`,
		`group-consumer-admin, .* of several: Groups\[0\]\.ErrorMessage: null \(text\)`,
		`share-group, ShareGroupHeartbeat: ErrorMessage: null \(text\)`),
	"limits": like(
		`unsupported, over 10,000 partitions: Outcome: answered closed`,
		`default-size, 17 MiB when decompressed: \S+(ErrorCode: 0 10|`+onlyKafkaStores+`)`),

	"unknown-server-error": like(
		`(framing|compression), undecodable .*ErrorCode: -1 87`,
		`records, (an endless record length|gzip, offset deltas \S+): \S+ErrorCode: -1 87`,
		`record-sets, length 2147483647: \S+ErrorCode: -1 87`,
		`metadata, neither.*, version 1[23]: \S*ErrorCode: -1 42`,
		`record-sets, null records: Outcome: unanswered answered`),
	"invalid-read": like(
		`(fetch|list-offsets), isolation level 2: \S+: (-1 \d+|0 NONE)`,
		`fetch-limits, -1 bytes .*: \S+(: -1 \d+|RecordBatches: (0 1|1 0)|`+
			`RecordBatches\[0\]\S+ (NONE \S+|\S+ NONE))`),
	"damaged-stream": like(`framing, sloppy .*: \S+(ErrorCode: 0 87|BaseOffset: \d+ -1)`),
	"offset-deltas": like(
		`records, what was stored: \S+\[6\]\.Records: 12@\S+,12@\S+ 12@\S+,13@\S+`,
		`records, what was stored: \S+\[7\]\.(Records: 514@\S+ 14@\S+|Size: 82 81)`),
	"refused-but-stored": like(`produce, the log end after those: \S+Offset: 2 0`),
	"deleted-max-timestamp": like(
		`special-offsets, after a deletion at -3: \S+(Offset: 0 2|Timestamp: past\+40 past\+20)`,
		`log-start, past the largest timestamp, the largest timestamp: `+
			`\S+(Offset: 10 11|Timestamp: now-68 now-69)`),
	"segment-without-timestamps": like(`special-offsets, version \d+ at \d+: ` +
		`\S+(Offset: -1 2|Timestamp: -1 past\+30|LeaderEpoch: -1 0)`),
	"negative-epoch": like(
		`idempotence, a gap in epoch -1: \S+(ErrorCode: 0 45|`+onlyKafkaStores+`)`,
		`idempotence, epoch -2: \S+(ErrorCode: 47 0|`+onlyWeStore+`)`),

	"admin-error-message": like(
		`(create-errors|create-partitions|delete-topics|recreated), .*ErrorMessage: null \(text\)`),
	"config-defaults": like(
		`describe-configs, a topic: \S+\.(file.delete.delay.ms|flush.messages)\.(Value|Synonyms): .*`,
		`describe-configs, .*\.(flush.ms|segment.jitter.ms)\.Synonyms: \[\] \S+`,
		// The suite starts Kafka with our defaults of these.
		`describe-configs, .*\.(retention.ms|segment.ms)\.(Source: 4 5|Synonyms: \[4:.*)`),
	"broker-configs": like(
		`describe-configs, the broker: \S+ReadOnly: false true`,
		`describe-configs, a topic: \S+min.insync.replicas\.(Source: 3 5|Synonyms: \[3:.*)`,
		`describe-configs, the default broker: \S+(Configs: 1 0|min.insync.replicas\S+ \S+ NONE)`,
		`describe-configs, other resources: Resources\[[12]\]\.Error(Code: 0 42|Message: .*)`,
		`alter-configs, the default broker: \S+Error(Code: 0 42|Message: null \(text\))`),
	"log-dirs":            like(`log-dirs, version 4: \S+(Total|Usable)Bytes: 1 -1`),
	"unsupported-configs": like(`config-values, unsupported .*: ErrorCode: 0 40`),

	"offsets-topic": like(
		`(group|txn)-log, its settings: \S+segment.bytes.Value: 104857600 8388608`,
		`txn-log, its settings: \S+compression.type.Value: uncompressed producer`,
		`(group|txn)-log, (CreateTopics|CreatePartitions|IncrementalAlterConfigs): `+
			`\S+(ErrorCode: (0|36) 17|ErrorMessage: null \(text\))`),
	"offset-expiry": like(
		`group-commit, .* with a retention time: Log\S+(Version: 1 4|ExpireTimestamp: now\+0 -1)`),
	"abandoned-requests": like(
		`group-abandoned, .* (repeats|abandons) a waiting request, answer to \d+: \w+: NONE \S*`),
	"assignor-tie": like(`group-assignors, tie[13] 3 .*: ` +
		`(Protocol: range \S+|Members\[\d\]\.ProtocolMetadata: .*)`),
	"odd-group-requests": like(
		`group-assignors, repeated 3 .*`,
		`group-pending, .* with an instance id: (ErrorCode: -1 25|MemberID:  b.1)`,
		`group-static, blank 1 .*`,
		`group-delete-offsets, .* twice: Log\[1\]\S+ \S+ NONE`),
	"mixed-groups":    like(`group-consumer-classic, JoinGroup in a consumer group: ErrorCode: 0 23`),
	"pattern-at-once": func(d referee.Diff) bool { return inPatternJoin(d) || isOneEpochLater(d) },

	"overtaken-batch": like(
		`txn-overtaken, .* the second batch: \S+(ErrorCode: 45 0|BaseOffset: -1 0)`),
	"last-epoch": like(`txn-last-epoch, .* commit: __transaction_state\S+` +
		`(Next: -1/-1 p2/-1|Previous: -1 p1|Size: \d+ \d+)`),

	"fetch-sessions": like(`fetch, session \d, epoch 0: SessionID: \(id\) 0`),
	"restart-window": like(
		`restart, the first again: \S+(ErrorCode: 45 0|BaseOffset: -1 0|LogAppendTime: -1 now\+0)`),
	"restart-epoch": like(
		`restart, (the log end: \S+LeaderEpoch|what was stored: \S+\[2\]\.Epoch): 2 0`),
}}
