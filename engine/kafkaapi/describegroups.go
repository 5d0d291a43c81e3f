package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

// allGroupOperations is READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS and ALTER_CONFIGS.
const allGroupOperations = 0xd48

var errDescribeConsumer = kerr.New(kerr.GroupIDNotFound,
	"the group uses the consumer protocol: ask with ConsumerGroupDescribe")

// describeGroups reports each classic group with its members.
//
// Source: KafkaApis.handleDescribeGroupsRequest and GroupMetadataManager.describeGroups, 4.1.0.
func (b *Broker) describeGroups(c call, req *kmsg.DescribeGroupsRequest) ([]byte, error) {
	response := &kmsg.DescribeGroupsResponse{}
	var size responseSize
	for _, id := range req.Groups {
		var d group.Description
		coordinator, err := b.coordinator(c, id)
		if err == nil {
			d, err = coordinator.Describe(id)
		}
		if d.UsesConsumerProtocol {
			d, err = group.Description{State: group.Dead}, errDescribeConsumer
		}
		r, bytes := describedGroup(id, d)
		switch {
		case kerr.CodeOf(err) != kerr.GroupIDNotFound || isInjected(err):
			r.ErrorCode = b.groupCode(id, err)
		case req.Version >= 6: // before, the state Dead says it all
			r.ErrorCode, r.ErrorMessage = int16(kerr.GroupIDNotFound), new(err.Error())
		}
		if req.IncludeAuthorizedOperations && r.ErrorCode == 0 {
			r.AuthorizedOperations = allGroupOperations
		}
		if err := size.add(id, bytes); err != nil {
			return nil, err
		}
		response.Groups = append(response.Groups, r)
	}
	return b.largeFrame(c, response, size.total), nil
}

func describedGroup(id string, d group.Description) (r kmsg.DescribeGroupsResponseGroup, size int) {
	r = kmsg.NewDescribeGroupsResponseGroup()
	r.Group, r.State, r.ProtocolType, r.Protocol = id, string(d.State), d.ProtocolType, d.Protocol
	size = entryBytes + len(id) + len(d.State) + len(d.ProtocolType) + len(d.Protocol)
	for _, m := range d.Members {
		r.Members = append(r.Members, kmsg.DescribeGroupsResponseGroupMember{MemberID: m.ID,
			InstanceID: nullIfEmpty(m.InstanceID), ClientID: m.ClientID, ClientHost: m.ClientHost,
			ProtocolMetadata: m.Metadata, MemberAssignment: m.Assignment})
		size += entryBytes + len(m.ID) + len(m.InstanceID) + len(m.ClientID) + len(m.ClientHost) +
			len(m.Metadata) + len(m.Assignment)
	}
	return r, size
}
