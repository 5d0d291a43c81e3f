package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

var errNoProtocol = kerr.New(kerr.InconsistentGroupProtocol,
	"from version 5, SyncGroup needs the protocol's type and name")

// syncGroup answers with the member's assignment, once the leader has sent it.
//
// Source: KafkaApis.handleSyncGroupRequest, 4.1.0.
func (b *Broker) syncGroup(c call, req *kmsg.SyncGroupRequest) ([]byte, error) {
	groupID := req.Group
	result := b.sync(c, req)
	return c.frame(&kmsg.SyncGroupResponse{ErrorCode: b.groupCode(groupID, result.Err),
		ProtocolType: nullIfEmpty(result.ProtocolType), Protocol: nullIfEmpty(result.Protocol),
		MemberAssignment: result.Assignment}, len(result.Assignment)), nil
}

func (b *Broker) sync(c call, req *kmsg.SyncGroupRequest) group.SyncResult {
	coordinator, err := b.coordinator(c, req.Group)
	if err != nil {
		return group.SyncResult{Err: err}
	}
	if req.Version >= 5 && (req.ProtocolType == nil || req.Protocol == nil) {
		return group.SyncResult{Err: errNoProtocol}
	}
	done := make(chan struct{})
	s := &group.Sync{Generation: req.Generation, ProtocolType: req.ProtocolType,
		Protocol: req.Protocol, Assignments: map[string][]byte{}, Done: func() { close(done) },
		Group: req.Group, MemberID: req.MemberID,
		InstanceID: nameOrEmpty(req.InstanceID)}
	for _, a := range req.GroupAssignment {
		s.Assignments[a.MemberID] = a.MemberAssignment
	}
	coordinator.Sync(s)
	s.Assignments = nil // they refer to the payload, which a waiting request must not keep
	if err := c.awaitGroup(done); err != nil {
		return group.SyncResult{Err: err}
	}
	return s.Result
}
