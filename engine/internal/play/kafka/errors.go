package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/kerr"
)

// This file sorts error codes as the Java clients do.

// Package kerr lacks these codes, because only a fault rule causes them.
const (
	replicaNotAvailable        kerr.Code = 9
	coordinatorLoadInProgress  kerr.Code = 14
	clusterAuthorizationFailed kerr.Code = 31
	listenerNotFound           kerr.Code = 72
	inconsistentTopicID        kerr.Code = 103
)

// isStaleMetadata reports whether Java maps a code to an InvalidMetadataException.
func isStaleMetadata(code kerr.Code) bool {
	switch code {
	case kerr.UnknownTopicOrPartition, kerr.LeaderNotAvailable, kerr.NotLeaderOrFollower,
		replicaNotAvailable, client.NetworkException, kerr.KafkaStorageError, listenerNotFound,
		kerr.FencedLeaderEpoch, kerr.PreferredLeaderNotAvailable, kerr.EligibleLeadersNotAvailable,
		kerr.ElectionNotNeeded, kerr.UnknownTopicID, inconsistentTopicID:
		return true
	}
	return false
}

// isCoordinatorError reports whether a consumer looks for its coordinator again after a code.
func isCoordinatorError(code kerr.Code) bool {
	return code == kerr.CoordinatorNotAvailable || code == kerr.NotCoordinator ||
		code == kerr.RequestTimedOut
}

// isFatalForIdempotence reports whether an idempotent producer fails all batches after an error.
func isFatalForIdempotence(code kerr.Code) bool {
	switch code {
	case clusterAuthorizationFailed, kerr.TransactionalIDAuthorizationFailed, kerr.ProducerFenced,
		kerr.UnsupportedVersion, kerr.InvalidProducerIDMapping:
		return true
	}
	return false
}

func isSequenceError(code kerr.Code) bool {
	return code == kerr.OutOfOrderSequenceNumber || code == kerr.UnknownProducerID
}

// isRetriableFetchError reports whether a consumer repeats a fetch that has failed with a code.
func isRetriableFetchError(code kerr.Code) bool {
	switch code {
	case kerr.NotLeaderOrFollower, kerr.FencedLeaderEpoch, kerr.UnknownLeaderEpoch,
		kerr.KafkaStorageError, kerr.OffsetNotAvailable, kerr.UnknownTopicOrPartition,
		kerr.UnknownTopicID, kerr.UnknownServerError, replicaNotAvailable, inconsistentTopicID:
		return true
	}
	return false
}

// newException returns the exception to which Java maps a code.
func newException(code kerr.Code, origin event.ExceptionOrigin) event.Exception {
	return event.Exception{Name: event.ExceptionName(code), Err: code, Origin: origin}
}
