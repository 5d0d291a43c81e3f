package event

import (
	"strings"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/kerr"
)

// The exceptions of a producer that have no error code of their own.
const (
	BufferExhaustedException = "BufferExhaustedException"
	IllegalArgumentException = "IllegalArgumentException"
	KafkaException           = "KafkaException"
)

// lastCode is the highest error code of Kafka 4.1.0.
const lastCode = 133

// irregularExceptions has the names that do not follow from their code's.
var irregularExceptions = map[kerr.Code]string{
	2: "CorruptRecordException", 7: "TimeoutException", 10: "RecordTooLargeException",
	11: "ControllerMovedException", 12: "OffsetMetadataTooLarge", 18: "RecordBatchTooLargeException",
	36: "TopicExistsException", 40: "InvalidConfigurationException", 49: "InvalidPidMappingException",
	50: "InvalidTxnTimeoutException", 61: "DelegationTokenDisabledException",
	64: "UnsupportedByAuthenticationException", 68: "GroupNotEmptyException",
	96: "FeatureUpdateFailedException", 97: "PrincipalDeserializationException",
	128: "InvalidRegularExpression",
}

// ExceptionName returns the class by which Java reports an error code.
func ExceptionName(code kerr.Code) string {
	if name, ok := irregularExceptions[code]; ok {
		return name
	} else if code > lastCode {
		code = kerr.UnknownServerError
	}
	name := ""
	for word := range strings.SplitSeq(fault.CodeName(code), "_") {
		name += word[:1] + strings.ToLower(word[1:])
	}
	for _, suffix := range []string{"Error", "Exception", "Failed", "Number"} {
		name = strings.TrimSuffix(name, suffix)
	}
	return name + "Exception"
}

// ExceptionNames lists all that a callback can get.
func ExceptionNames() []string {
	names := []string{BufferExhaustedException, IllegalArgumentException, KafkaException}
	for code := kerr.UnknownServerError; code <= lastCode; code++ {
		if code != kerr.None {
			names = append(names, ExceptionName(code))
		}
	}
	return names
}
