package kafkaapi

import (
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
)

func groupType(g group.Description) string {
	if g.UsesConsumerProtocol {
		return "consumer"
	}
	return "classic"
}

// listGroups lists the groups that pass both filters. An empty filter passes all.
//
// Source: GroupMetadataManager.listGroups, 4.1.0.
func (b *Broker) listGroups(c call, req *kmsg.ListGroupsRequest) ([]byte, error) {
	var groups []group.Description
	err := c.injected("")
	if err == nil {
		groups, err = b.core.ListGroups()
	}
	var states, types []string
	for _, state := range req.StatesFilter {
		states = append(states, strings.ToLower(strings.TrimSpace(state)))
	}
	for _, name := range req.TypesFilter {
		types = append(types, strings.ToLower(name))
	}
	hasState, hasType := filterOf(states), filterOf(types)
	response, size := &kmsg.ListGroupsResponse{ErrorCode: b.groupCode("", err)}, 0
	for _, g := range groups {
		if hasState(strings.ToLower(string(g.State))) && hasType(groupType(g)) {
			response.Groups = append(response.Groups, kmsg.ListGroupsResponseGroup{Group: g.ID,
				ProtocolType: g.ProtocolType, GroupState: string(g.State), GroupType: groupType(g)})
			size += entryBytes + len(g.ID) + len(g.ProtocolType)
		}
	}
	return b.largeFrame(c, response, size), nil
}
