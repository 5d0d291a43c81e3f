package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

var (
	errCoordinatorType = kerr.New(kerr.InvalidRequest, "unknown type of coordinator")
	errNoCoordinator   = kerr.New(kerr.CoordinatorNotAvailable,
		"the coordinator cannot start: see the broker's warnings")
)

// The types of coordinator.
const groupCoordinator, transactionCoordinator = 0, 1

// findCoordinator names this broker for every group and transactional id. From version 4 a request
// has several keys.
//
// Source: KafkaApis.handleFindCoordinatorRequest, 4.1.0.
func (b *Broker) findCoordinator(c call, req *kmsg.FindCoordinatorRequest) ([]byte, error) {
	if req.Version < 4 {
		r := b.coordinatorOf(c, req.CoordinatorType, req.CoordinatorKey)
		if r.ErrorCode == 0 {
			r.ErrorMessage = new(kerr.None.String())
		}
		return c.frame(&kmsg.FindCoordinatorResponse{ErrorCode: r.ErrorCode,
			ErrorMessage: r.ErrorMessage, NodeID: r.NodeID, Host: r.Host, Port: r.Port}, 0), nil
	}
	response := &kmsg.FindCoordinatorResponse{}
	for _, key := range req.CoordinatorKeys {
		response.Coordinators = append(response.Coordinators,
			b.coordinatorOf(c, req.CoordinatorType, key))
	}
	return c.frame(response, 0), nil
}

func (b *Broker) coordinatorOf(c call, coordinatorType int8,
	key string) kmsg.FindCoordinatorResponseCoordinator {
	err := c.injected("")
	switch {
	case coordinatorType == groupCoordinator:
		if _, err = b.coordinator(c, key); err != nil && !isInjected(err) {
			err = errNoCoordinator
		}
	case err != nil:
	case coordinatorType == transactionCoordinator:
		if _, err = b.core.TxnCoordinator(); err != nil {
			err = errNoCoordinator
		}
	default:
		err = errCoordinatorType
		b.warn("%v", err)
	}
	if err != nil {
		return kmsg.FindCoordinatorResponseCoordinator{Key: key, NodeID: -1, Port: -1,
			ErrorCode: b.groupCode(key, err), ErrorMessage: new(err.Error())}
	}
	return kmsg.FindCoordinatorResponseCoordinator{Key: key, NodeID: b.core.NodeID(),
		Host: c.conn.Host, Port: c.conn.Port, ErrorMessage: new("")}
}
