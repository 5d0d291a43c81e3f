package recording

import (
	"cmp"
	"fmt"
	"os"
)

// The releases of Kafka that the suites run on.
const (
	ReferenceVersion = "4.1.0" // the engine follows it, and the recordings hold its answers
	NewerVersion     = "4.4.0" // RerunsFile holds its answers where they differ
)

// LiveVersion returns the release of Kafka's brokers, clients and tools that this process would
// run. The environment variable KAFKA_VERSION selects it.
func LiveVersion() string { return cmp.Or(os.Getenv("KAFKA_VERSION"), ReferenceVersion) }

// CheckLiveVersion returns an error if KAFKA_VERSION names a release that the suites do not know.
func CheckLiveVersion() error {
	version := LiveVersion()
	if version == ReferenceVersion || version == NewerVersion {
		return nil
	}
	return fmt.Errorf("invalid KAFKA_VERSION %q: use %s or %s", version, ReferenceVersion,
		NewerVersion)
}
