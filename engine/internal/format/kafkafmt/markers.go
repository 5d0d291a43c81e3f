package kafkafmt

import (
	"fmt"
	"strings"
)

// LogStartSuffix ends the name of the empty file in a partition's directory that holds the log
// start offset after DeleteRecords. Only klog serve writes it; Kafka ignores it.
const LogStartSuffix = ".start"

const deletedSuffix = ".deleted-topic"

// DeletedTopicFile returns the name of the empty file that klog serve keeps in its data root while
// it removes the topic with this id.
func DeletedTopicFile(id [16]byte) string { return fmt.Sprintf("%x%s", id[:], deletedSuffix) }

// IsDeletedTopicFile reports whether name is a result of DeletedTopicFile.
func IsDeletedTopicFile(name string) bool {
	id, ok := strings.CutSuffix(name, deletedSuffix)
	return ok && len(id) == 32 && strings.Trim(id, "0123456789abcdef") == ""
}
