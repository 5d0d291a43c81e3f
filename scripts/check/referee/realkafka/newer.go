package realkafka

import (
	"strings"

	"kaenlog/scripts/check/referee/recording"
)

// newerAPI rewrites the drivers for recording.NewerVersion. They use internal classes of Kafka,
// some of which have moved or changed since the reference release.
var newerAPI = strings.NewReplacer(
	"kafka.common.record.", "kafka.common.record.internal.",
	"kafka.common.utils.Exit", "kafka.common.utils.internals.Exit",
	"log.closeHandlers()", "log.closeQuietly()",
	"log.flush(true);", "log.prepareActiveSegmentForClose(); log.flush(true);",
	"noCaching(), guard)", "noCaching(), guard, (short) version)",
	"b.lastSeq)", "b.lastSeq())",
	"b.lastOffset)", "b.lastOffset())",
)

// readSource returns an embedded file, adapted to the release that this process runs.
func readSource(name string) ([]byte, error) {
	data, err := sources.ReadFile(name)
	if err != nil || recording.LiveVersion() == recording.ReferenceVersion {
		return data, err
	}
	return []byte(newerAPI.Replace(string(data))), nil
}
