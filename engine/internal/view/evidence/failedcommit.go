package evidence

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/kerr"
)

// This file has the client library's lines about a commit that fails.
//
// Source: ConsumerCoordinator for the classic protocol, and CommitRequestManager and
// AbstractMembershipManager for the consumer protocol, 4.1.0.

// noResponse is NETWORK_EXCEPTION, the outcome of a request whose connection has ended.
const noResponse kerr.Code = 13

var (
	commitRefused    = message{"A commit request failed: {0}.", "commit request ไม่สำเร็จ: {0}"}
	autoCommitFailed = message{"An auto-commit failed: {0}.", "auto-commit ไม่สำเร็จ: {0}"}
	commitGivenUp    = message{
		"The rebalance goes ahead without its auto-commit: {0}.",
		"rebalance ต่อโดยที่ auto-commit ไม่สำเร็จ: {0}"}
)

func (c *consumerLog) commitFailed(e event.Committed) {
	log := func(level Level, errorName string, template message) {
		c.fold(lineKind{level: level, errorName: errorName, template: template}, c.commitText(e.Commit))
	}
	code := e.Outcome
	isClassic := !c.run.Settings.UsesConsumerProtocol
	isRetriable := fault.Retriable(code)
	isStale := code == kerr.StaleMemberEpoch

	switch {
	case !e.Sent || code == noResponse: // there is no error code to report
	case isClassic && isRetriable:
		log(Warn, codeName(code), commitRefused)
	case isClassic, isStale, code == kerr.UnknownMemberID, code == kerr.TopicAuthorizationFailed:
		log(Error, codeName(code), commitRefused)
	}
	if !e.Auto || isClassic && isRetriable {
		return
	}
	log(Warn, commitException(code), autoCommitFailed)
	if e.BeforeRebalance && !isRetriable && !isStale {
		log(Error, commitException(code), commitGivenUp)
	}
}

// commitException returns the exception with which an auto-commit ends.
func commitException(code kerr.Code) string {
	switch code {
	case noResponse:
		return "DisconnectException"
	case kerr.UnknownMemberID, kerr.IllegalGeneration:
		return event.CommitFailedException
	}
	return event.ExceptionName(code)
}
