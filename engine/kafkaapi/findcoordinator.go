package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// These codes are not retriable, and unlike UNSUPPORTED_VERSION they are ones that clients expect.
var (
	errGroups = kerr.New(kerr.GroupAuthorizationFailed, "consumer groups are not supported: "+
		"assign partitions yourself, and do not commit offsets (kcat -C instead of -G)")
	errTransactions = kerr.New(kerr.TransactionalIDAuthorizationFailed,
		"transactions are not supported: remove the transactional id, and use an idempotent producer")
)

var errCoordinatorType = kerr.New(kerr.InvalidRequest, "unknown type of coordinator")

func (b *Broker) findCoordinator(c call, req *kmsg.FindCoordinatorRequest) ([]byte, error) {
	const group, transaction = 0, 1
	err := errCoordinatorType
	switch req.CoordinatorType {
	case group:
		err = errGroups
	case transaction:
		err = errTransactions
	}
	b.warn("%v", err)
	return c.frame(&kmsg.FindCoordinatorResponse{ErrorCode: int16(err.Code), ErrorMessage: &err.Msg,
		NodeID: -1, Port: -1}, 0), nil
}
