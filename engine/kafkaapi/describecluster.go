package kafkaapi

import (
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// Kafka's EndpointType: which nodes a DescribeCluster request asks for.
const brokerEndpoints, controllerEndpoints = 1, 2

var (
	errControllerEndpoint = kerr.New(kerr.MismatchedEndpointType,
		"this is a broker, not a controller: connect with bootstrap.servers")
	errUnknownEndpoint = kerr.New(kerr.UnsupportedEndpointType,
		"unknown endpoint type: use 1, for brokers")
)

// describeCluster lists the one broker, which is also the controller.
//
// Source: AuthHelper.computeDescribeClusterResponse, 4.1.0.
func (b *Broker) describeCluster(c call, req *kmsg.DescribeClusterRequest) ([]byte, error) {
	var err error
	if req.EndpointType == controllerEndpoints {
		err = errControllerEndpoint
	} else if req.EndpointType != brokerEndpoints {
		err = errUnknownEndpoint
	}
	response := kmsg.NewPtrDescribeClusterResponse()
	if err = cmp.Or(c.injected(""), err); err != nil {
		response.ErrorCode, response.ErrorMessage = b.adminResult("cluster", err)
		return c.frame(response, 0), nil
	}
	response.ClusterID, response.ControllerID = clusterID, b.core.NodeID()
	response.Brokers = []kmsg.DescribeClusterResponseBroker{
		{NodeID: b.core.NodeID(), Host: c.conn.Host, Port: c.conn.Port}}
	if req.IncludeClusterAuthorizedOperations {
		response.ClusterAuthorizedOperations = allClusterOperations
	}
	return c.frame(response, 0), nil
}
