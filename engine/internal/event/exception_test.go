package event

import (
	"slices"
	"testing"

	"kaenlog/engine/kerr"
)

func TestExceptionsHaveJavasNames(t *testing.T) {
	for code, want := range map[kerr.Code]string{
		-1: "UnknownServerException", 5: "LeaderNotAvailableException", 7: "TimeoutException",
		13: "NetworkException", 29: "TopicAuthorizationException", 45: "OutOfOrderSequenceException",
		56: "KafkaStorageException", 59: "UnknownProducerIdException",
		133: "ShareSessionLimitReachedException", 999: "UnknownServerException",
	} {
		if got := ExceptionName(code); got != want || !slices.Contains(ExceptionNames(), got) {
			t.Errorf("code %d: got %s, want %s, and listed", code, got, want)
		}
	}
}
