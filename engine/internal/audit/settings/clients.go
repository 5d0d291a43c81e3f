package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
)

// clientDefaults are those that differ from Kafka 4.1's.
var clientDefaults = map[Client]map[string]string{
	Spring:     {Linger: "0"},
	Librdkafka: {Idempotence: "false", InFlight: "1000000", DeliveryTimeout: "300000"},
}

var usesLibrdkafka = scan.Pattern(`confluent[-_]kafka|Confluent\.Kafka|[Rr]d_?[Kk]afka|` +
	`kafka\.ConfigMap|new (Producer|Consumer)Config(\(\))?\s*\{`)

func detectClient(entries []scan.Entry, code string) Client {
	switch {
	case slices.ContainsFunc(entries, isOfSpring), strings.Contains(code, "springframework.kafka"):
		return Spring
	case strings.Contains(code, "org.apache.kafka"):
	case usesLibrdkafka().MatchString(code),
		slices.ContainsFunc(entries, func(e scan.Entry) bool { return isOnlyOfLibrdkafka(e.Key) }):
		return Librdkafka
	}
	return Java
}

var hasImports = scan.Pattern(`(?m)^\s*(from \S+ )?import `)

// withoutCounters drops a program's own variables and arguments that are called retries.
func withoutCounters(entries []scan.Entry, code string) []scan.Entry {
	isProgram, takesArguments := hasImports().MatchString(code), otherClient(code) != ""
	hasSettings := map[int]bool{} // by document
	for _, e := range entries {
		if e.Form != scan.Literal && (e.Key == Acks || squash(e.Key) == "bootstrapservers") ||
			e.Form == scan.Property && (!isProgram || strings.HasSuffix(e.File, ".properties") ||
				e.Key != Retries && slices.Contains(knownNames, e.Key)) {
			hasSettings[e.Document] = true
		}
	}
	return slices.DeleteFunc(entries, func(e scan.Entry) bool {
		return e.Key == Retries && !hasSettings[e.Document] &&
			(e.Form == scan.Property || e.Form == scan.Identifier && !takesArguments)
	})
}

// otherClient names a library that some code uses and that is no Client, or returns "".
func otherClient(code string) string {
	for _, sign := range [][2]string{{"kafkajs", "KafkaJS"}, {"sarama", "Sarama"},
		{"segmentio/kafka-go", "kafka-go"}, {"kgo.", "franz-go"}, {"aiokafka", "aiokafka"},
		{"from kafka ", "kafka-python"}, {"Producer(bootstrap_servers", "kafka-python"}} {
		if strings.Contains(code, sign[0]) {
			return sign[1]
		}
	}
	return ""
}
