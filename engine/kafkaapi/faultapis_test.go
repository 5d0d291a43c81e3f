package kafkaapi

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/scripts/check/testtier"
)

// faultRequest returns a valid request about the topics, which exist unless the API creates them.
// writes is whether it changes the disk.
func (f *fixture) faultRequest(key kmsg.Key, version int16,
	topics ...string) (req kmsg.Request, writes bool) {
	if req, writes = f.txnFaultRequest(key, topics); req != nil {
		req.SetVersion(version)
		return req, writes
	}
	if namesGroups(key) || key == kmsg.ListGroups {
		return f.groupFaultRequest(key, version, topics)
	}
	req = key.Request()
	req.SetVersion(version)
	for _, name := range topics {
		var id [16]byte
		if t := f.core.Metadata().Topic(name); t != nil {
			id = t.ID
		}
		switch r := req.(type) {
		case *kmsg.ProduceRequest:
			r.Acks, r.Topics = -1, append(r.Topics, kmsg.ProduceRequestTopic{Topic: name, TopicID: id,
				Partitions: []kmsg.ProduceRequestTopicPartition{{Records: unnumbered()}}})
			writes = true
		case *kmsg.FetchRequest:
			t := fetchRequest(name, 0).Topics[0]
			t.TopicID, r.ReplicaID, r.MinBytes, r.MaxWaitMillis = id, -1, 1, 500
			r.Topics = append(r.Topics, t)
		case *kmsg.ListOffsetsRequest:
			r.Topics = append(r.Topics, kmsg.ListOffsetsRequestTopic{Topic: name, Partitions: []kmsg.
				ListOffsetsRequestTopicPartition{{Timestamp: -1, CurrentLeaderEpoch: -1}}})
		case *kmsg.MetadataRequest:
			r.AllowAutoTopicCreation, writes = true, true
			r.Topics = append(r.Topics, kmsg.MetadataRequestTopic{Topic: &name})
		case *kmsg.CreateTopicsRequest:
			r.Topics, writes = append(r.Topics, kmsg.CreateTopicsRequestTopic{Topic: name,
				NumPartitions: 1, ReplicationFactor: 1}), true
		case *kmsg.DeleteTopicsRequest:
			r.TopicNames, writes = append(r.TopicNames, name), true
			r.Topics = append(r.Topics, kmsg.DeleteTopicsRequestTopic{TopicID: id})
		case *kmsg.CreatePartitionsRequest:
			r.Topics = append(r.Topics, kmsg.CreatePartitionsRequestTopic{Topic: name, Count: 2})
			writes = true
		case *kmsg.DeleteRecordsRequest:
			r.Topics, writes = append(r.Topics, kmsg.DeleteRecordsRequestTopic{Topic: name,
				Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: 1}}}), true
		case *kmsg.DescribeConfigsRequest:
			r.Resources = append(r.Resources, kmsg.DescribeConfigsRequestResource{
				ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: name})
		case *kmsg.IncrementalAlterConfigsRequest:
			r.Resources, writes = append(r.Resources, kmsg.IncrementalAlterConfigsRequestResource{
				ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: name, Configs: []kmsg.
						IncrementalAlterConfigsRequestResourceConfig{{Name: "segment.ms", Value: new("9")}}}), true
		case *kmsg.AlterConfigsRequest:
			r.Resources, writes = append(r.Resources, kmsg.AlterConfigsRequestResource{
				ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: name, Configs: []kmsg.
						AlterConfigsRequestResourceConfig{{Name: "segment.ms", Value: new("9")}}}), true
		case *kmsg.DescribeLogDirsRequest:
			r.Topics = append(r.Topics, kmsg.DescribeLogDirsRequestTopic{Topic: name})
		case *kmsg.ApiVersionsRequest:
			r.ClientSoftwareName, r.ClientSoftwareVersion = "till", "1"
		case *kmsg.InitProducerIDRequest:
			writes = true
		case *kmsg.DescribeClusterRequest:
		default:
			f.t.Fatalf("add a request for %s to faultRequest", key.Name())
		}
	}
	return req, writes
}

// groupFaultRequest is faultRequest for the group g, which it first gives a member or offsets.
func (f *fixture) groupFaultRequest(key kmsg.Key, version int16,
	topics []string) (req kmsg.Request, writes bool) {
	f.create(topics[0])
	commit := commitRequest("g", 0, 1)
	commit.Topics = slices.Repeat(commit.Topics, len(topics))
	fetch := &kmsg.OffsetFetchRequest{Group: "g", Groups: []kmsg.OffsetFetchRequestGroup{{Group: "g"}}}
	deletion := &kmsg.OffsetDeleteRequest{Group: "g"}
	for i, name := range topics {
		commit.Topics[i].Topic = name
		t := kmsg.OffsetFetchRequestTopic{Topic: name, Partitions: []int32{0}}
		fetch.Topics = append(fetch.Topics, t)
		deletion.Topics = append(deletion.Topics, kmsg.OffsetDeleteRequestTopic{Topic: name,
			Partitions: []kmsg.OffsetDeleteRequestTopicPartition{{}}})
	}
	fetch.Groups[0] = onlyGroup(fetch)
	join := func() *kmsg.JoinGroupResponse {
		return ask[*kmsg.JoinGroupResponse](f, joinRequest(3, ""))
	}
	ask[kmsg.Response](f, commit)
	switch key {
	case kmsg.FindCoordinator:
		req = &kmsg.FindCoordinatorRequest{CoordinatorKey: "g", CoordinatorKeys: []string{"g"}}
	case kmsg.JoinGroup: // the member is stored when it syncs
		r := joinRequest(0, "")
		req, r.InstanceID = r, new("static")
	case kmsg.SyncGroup:
		req, writes = syncRequest(join()), true
	case kmsg.Heartbeat:
		req = &kmsg.HeartbeatRequest{Group: "g", MemberID: join().MemberID, Generation: 1}
	case kmsg.LeaveGroup:
		id := join().MemberID
		req, writes = &kmsg.LeaveGroupRequest{Group: "g", MemberID: id,
			Members: []kmsg.LeaveGroupRequestMember{{MemberID: id}}}, true
	case kmsg.OffsetCommit:
		req, writes = commit, true
	case kmsg.OffsetFetch:
		req = fetch
	case kmsg.OffsetDelete:
		req, writes = deletion, true
	case kmsg.DescribeGroups:
		req = &kmsg.DescribeGroupsRequest{Groups: []string{"g"}}
	case kmsg.DeleteGroups:
		req, writes = &kmsg.DeleteGroupsRequest{Groups: []string{"g"}}, true
	case kmsg.ConsumerGroupHeartbeat:
		req, writes = consumerJoin("g", "a"), true
	case kmsg.ConsumerGroupDescribe:
		ask[kmsg.Response](f, consumerJoin("g", "a"))
		req = &kmsg.ConsumerGroupDescribeRequest{Groups: []string{"g"}}
	case kmsg.ShareGroupHeartbeat:
		req = &kmsg.ShareGroupHeartbeatRequest{GroupID: "g"}
	default:
		req = key.Request()
	}
	req.SetVersion(version)
	return req, writes
}

// txnFaultRequest is faultRequest for an open transaction. It returns nil for the other APIs.
func (f *fixture) txnFaultRequest(key kmsg.Key, topics []string) (req kmsg.Request, writes bool) {
	begin := func() *transactor {
		p := f.transactor("x", txn.V1)
		p.send(p.addOffsetsRequest())
		return p
	}
	switch key {
	case kmsg.AddPartitionsToTxn:
		return begin().addRequest(0, topics...), true
	case kmsg.AddOffsetsToTxn:
		return f.transactor("x", txn.V1).addOffsetsRequest(), true
	case kmsg.TxnOffsetCommit:
		return begin().offsetsRequest(0, 1, topics...), true
	case kmsg.EndTxn:
		return begin().endRequest(true), true
	case kmsg.WriteTxnMarkers:
		return begin().abortRequest(topics...), true
	case kmsg.ListTransactions:
		return key.Request(), false
	case kmsg.DescribeTransactions:
		return &kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{begin().id}}, false
	case kmsg.DescribeProducers:
		r := &kmsg.DescribeProducersRequest{}
		for _, name := range topics {
			r.Topics = append(r.Topics,
				kmsg.DescribeProducersRequestTopic{Topic: name, Partitions: []int32{0}})
		}
		return r, false
	}
	return nil, false
}

// errorCodes returns the codes other than 0 anywhere in a response.
func errorCodes(v reflect.Value) (codes []int64) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			codes = append(codes, errorCodes(v.Index(i))...)
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.Name == "ErrorCode" && value.Int() != 0 {
				codes = append(codes, value.Int())
			}
			codes = append(codes, errorCodes(value)...)
		}
	}
	return codes
}

// faultResult is what a request did.
type faultResult struct {
	dropped, wrote bool
	codes, delays  []int64
}

// underRule sends a request about topics a and b to a new broker. The rule may be "".
func underRule(t *testing.T, key kmsg.Key, version int16, rule string) (faultResult, bool) {
	f, delays := startWithRules(t, Config{})
	if key != kmsg.Metadata && key != kmsg.CreateTopics && namesTopics(key) {
		f.produce("a", unnumbered())
		f.produce("b", unnumbered())
	}
	req, writes := f.faultRequest(key, version, "a", "b")
	if rule != "" {
		f.addFault(apiName(key) + "," + rule)
	}
	before := f.disk.State()
	frame, err := f.Handle(&f.conn, payload(req))
	result := faultResult{dropped: errors.Is(err, ErrDropped), delays: *delays,
		wrote: !reflect.DeepEqual(before, f.disk.State())}
	if !result.dropped {
		response := req.ResponseKind()
		if err != nil || response.ReadFrom(responseBody(response, frame)) != nil {
			t.Fatalf("%s: frame % x, %v", rule, frame, err)
		}
		result.codes = errorCodes(reflect.ValueOf(response))
	}
	if refusalOf(key) == 0 && f.warnings.Len() > 0 {
		t.Errorf("%s: warns %s", rule, &f.warnings)
	}
	return result, writes
}

func TestEveryAPIHonoursEveryAction(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, a := range advertised() {
		key := kmsg.Key(a.ApiKey)
		if key == kmsg.Produce {
			a.MinVersion = 3 // the lower ones are refused
		}
		for _, version := range []int16{a.MinVersion, a.MaxVersion} {
			t.Run(fmt.Sprint(key.Name(), version), func(t *testing.T) {
				plain, writes := underRule(t, key, version, "")
				var unknown []int64 // Metadata says that of each topic that it has just created
				if key == kmsg.Metadata {
					unknown = []int64{3, 3}
				}
				if plain.wrote != writes || !slices.Equal(plain.codes, unknown) && refusalOf(key) == 0 {
					t.Fatalf("without a rule: %+v", plain)
				}
				want := map[string]faultResult{
					"drop-request":  {dropped: true},
					"drop-response": {dropped: true, wrote: writes},
					"delay=2s":      {delays: []int64{2000}, wrote: writes, codes: plain.codes},
				}
				parts := 1
				if namesTopics(key) {
					parts = 2
					want["topic=b,error=6"] = faultResult{wrote: writes, codes: []int64{6}}
					want["topic=b,drop-request"] = faultResult{dropped: true}
					want["topic=c,drop-request"] = plain
				}
				if key == kmsg.Metadata {
					want["topic=b,error=6"] = faultResult{wrote: writes, codes: []int64{3, 6}}
				}
				if key == kmsg.OffsetDelete || key == kmsg.OffsetFetch && version > 1 ||
					key == kmsg.DescribeLogDirs {
					parts = 1 // the whole group or directory fails
				}
				if namesGroups(key) {
					want["group=g,error=6"] = faultResult{codes: slices.Repeat([]int64{6}, parts)}
					want["group=h,drop-request"] = plain
				}
				// The broker's own errors with these codes cause a warning, or are sent as others.
				for _, code := range []int64{-1, 56, 100} {
					want[fmt.Sprint("error=", code)] = faultResult{codes: slices.Repeat([]int64{code}, parts)}
				}
				for rule, want := range want {
					if got, _ := underRule(t, key, version, rule); !reflect.DeepEqual(got, want) {
						t.Errorf("%s: got %+v, want %+v", rule, got, want)
					}
				}
			})
		}
	}
}
