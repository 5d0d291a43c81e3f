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

// findCoordinator refuses every key. From version 4 a request has several, and an answer for each.
func (b *Broker) findCoordinator(c call, req *kmsg.FindCoordinatorRequest) ([]byte, error) {
	err := c.injected("")
	if err == nil {
		err = coordinatorRefusal(req.CoordinatorType)
		b.warn("%v", err)
	}
	code, message := int16(wireCode(err)), err.Error()
	response := &kmsg.FindCoordinatorResponse{ErrorCode: code, ErrorMessage: &message,
		NodeID: -1, Port: -1}
	for _, key := range req.CoordinatorKeys {
		response.Coordinators = append(response.Coordinators, kmsg.FindCoordinatorResponseCoordinator{
			Key: key, ErrorCode: code, ErrorMessage: &message, NodeID: -1, Port: -1})
	}
	return c.frame(response, 0), nil
}

func coordinatorRefusal(coordinatorType int8) error {
	const group, transaction = 0, 1
	switch coordinatorType {
	case group:
		return errGroups
	case transaction:
		return errTransactions
	}
	return errCoordinatorType
}
