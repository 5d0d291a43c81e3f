package frames

import (
	"bytes"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"

	"kaenlog/engine/batch"
)

// An outcome is what the client sees, followed by what happens to the log, as in "NONE, appends".
// The client sees the error codes of a Produce response, or one of these.
const (
	closes       = "closes"
	waits        = "waits" // for the rest of the frame
	noResponse   = "no response"
	noResult     = "a response without a result"
	otherRequest = "a response to another API or version"
)

const (
	appends        = "appends"
	appendsChanged = "appends a changed batch"
)

// describeResults names the error code of each partition in a response.
func describeResults(codes []int16) (names []string) {
	for _, code := range codes {
		name := "NONE"
		if code != 0 {
			name = kerr.TypedErrorForCode(code).Message
		}
		names = append(names, name)
	}
	if len(names) == 0 {
		return []string{noResult}
	}
	slices.Sort(names) // Kafka answers in the order of a hash table
	return names
}

// outcome describes what a broker did with the bytes sent. added is what its log has gained.
func outcome(seen []string, sent, added []byte) string {
	parts := slices.Clone(seen)
	for len(added) > 0 {
		size := batch.Batch(added).Size()
		// Every broker writes its own base offset and leader epoch, which no CRC covers.
		if bytes.Contains(sent, added[posCRC:size]) {
			parts = append(parts, appends)
		} else {
			parts = append(parts, appendsChanged)
		}
		added = added[size:]
	}
	return strings.Join(parts, ", ")
}
