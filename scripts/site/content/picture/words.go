package picture

// Words are the keys of the sentences that a demo's pictures may need, and the names of the
// values that each step of that key carries; a picture's caption has none. A page's words have
// exactly these.
func Words(name string) map[string][]string {
	words := map[string][]string{name + ".caption": nil}
	for key, values := range steps[name] {
		words[name+"."+key] = values
	}
	if name == "frame" {
		for _, f := range frameFields {
			words["frame."+f] = []string{"from", "to", "size", "value"}
		}
	}
	return words
}

var steps = map[string]map[string][]string{
	"frame": {"whole": {"bytes"}},
	"batch": {
		"sent":        {"bytes", "headerBytes", "records", "baseOffset", "leaderEpoch"},
		"covered":     {"from", "to", "bytes"},
		"stamped":     {"baseOffset", "baseOffsetSent", "leaderEpoch", "leaderEpochSent"},
		"still-right": {"crc", "computed", "from", "to"},
		"wrong":       {"crc", "computed", "from", "to"},
	},
	"marks": {
		"first": markValues, "published": markValues, "open": markValues, "read": markValues,
	},
}

var markValues = []string{"batches", "base", "last", "logEnd", "highWatermark", "lso"}

var frameFields = []string{"size", "api_key", "api_version", "correlation_id", "client_id",
	"transactional_id", "acks", "timeout_ms", "topics", "topic_id", "partitions", "index",
	"records", "baseOffset", "length", "partitionLeaderEpoch", "magic", "crc", "attributes",
	"lastOffsetDelta", "baseTimestamp", "maxTimestamp", "producerId", "producerEpoch",
	"baseSequence", "recordsCount", "recordLength", "recordAttributes", "timestampDelta",
	"offsetDelta", "key", "value", "headersCount", "tags"}
