package lessons

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func (rs *readers) admin() *broker { return as[*broker](rs.topics["orders"][0]) }

func (rs *readers) groupID(group string) string { return rs.admin().group(group) }

func (rs *readers) describe(group string) kmsg.DescribeGroupsResponseGroup {
	described := call[*kmsg.DescribeGroupsResponse](rs.admin(),
		&kmsg.DescribeGroupsRequest{Version: 4, Groups: []string{rs.groupID(group)}}).Groups[0]
	must(rs.t, kerr.ErrorForCode(described.ErrorCode))
	return described
}

// committed returns -1 for none.
func (rs *readers) committed(r *reader, partition int) int64 {
	p := call[*kmsg.OffsetFetchResponse](rs.admin(), &kmsg.OffsetFetchRequest{Version: 5,
		Group: rs.groupID(r.group), Topics: []kmsg.OffsetFetchRequestTopic{
			{Topic: rs.prefix + r.topic, Partitions: []int32{int32(partition)}}},
	}).Topics[0].Partitions[0]
	must(rs.t, kerr.ErrorForCode(p.ErrorCode))
	return p.Offset
}

// isPending reports whether an open transaction has an offset for the partition.
func (rs *readers) isPending(r *reader, partition int) bool {
	return call[*kmsg.OffsetFetchResponse](rs.admin(), &kmsg.OffsetFetchRequest{Version: 7,
		Group: rs.groupID(r.group), RequireStable: true, Topics: []kmsg.OffsetFetchRequestTopic{
			{Topic: rs.prefix + r.topic, Partitions: []int32{int32(partition)}}},
	}).Topics[0].Partitions[0].ErrorCode == kerr.UnstableOffsetCommit.Code
}

// generation reads the coordinator's generation from its log, since no response has it.
func (rs *readers) generation(group string) (generation int32) {
	b, id := rs.admin(), rs.groupID(group)
	for offset, end := int64(0), b.listOffset(offsetsTopic, asConsumer, latest); offset < end; {
		r := b.fetchOn(b.conn, offsetsTopic, offset, 1, noLimit, 0)
		decoded, next := r.decode(offset)
		must(rs.t, errors.Join(r.err, kerr.ErrorForCode(r.code), decoded.Err))
		for _, one := range decoded.Records {
			var key kmsg.GroupMetadataKey
			var value kmsg.GroupMetadataValue
			if key.ReadFrom(one.Key) == nil && key.Version == 2 && key.Group == id {
				must(rs.t, value.ReadFrom(one.Value))
				generation = value.Generation
			}
		}
		offset = next
	}
	if rs.describe(group).State == "CompletingRebalance" { // it is written with its assignment
		generation++
	}
	return generation
}

// subject is whom an expect line is about.
type subject struct {
	*readers
	reader      *reader // the one that is named, the current one, or any of the group
	from, group bool    // the line has that option
}

func (rs *readers) subject(control *player) subject {
	s := subject{readers: rs, reader: rs.current}
	if name := control.option("--from", ""); name != "" {
		s.reader, s.from = rs.named(name), true
	}
	if name := control.option("--group", ""); name != "" {
		s.group = true
		s.reader = rs.all[slices.IndexFunc(rs.all, func(r *reader) bool { return r.group == name })]
	}
	return s
}

// covers reports whether r is the subject, or in its group if wholeGroup is set.
func (s subject) covers(r *reader, wholeGroup bool) bool {
	return r == s.reader || wholeGroup && r.group == s.reader.group
}

func joined[T cmp.Ordered](items []T) string {
	slices.Sort(items)
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(items), "[]"), " ", ",")
}

// observe returns nil if an expectation is not about consumers.
func (s subject) observe(name, partition string) any {
	r, index := s.reader, int(number(s.t, cmp.Or(partition, "0")))
	switch name {
	case "sms":
		return s.topics["orders"][0].spell("values", s.texted)
	case "position":
		return s.do(r, "position", index).Position
	case "committed":
		return s.committed(r, index)
	case "lag":
		return s.lag(partition)
	case "processed", "repeated":
		return s.observeWork(name)
	case "group-state":
		return s.describe(r.group).State
	case "generation":
		if s.from {
			return s.do(r, "state").Generation
		}
		return s.generation(r.group)
	case "members":
		var names []string
		for _, m := range s.describe(r.group).Members {
			names = append(names, m.ClientID)
		}
		return joined(names)
	case "assigned", "idle", "revoked":
		return s.observeShares(name)
	}
	return nil
}

func (s subject) observeWork(name string) any {
	var records []record
	repeated := 0
	for _, d := range s.processed {
		if s.covers(d.by, s.group) {
			if records = append(records, d.record); d.repeated {
				repeated++
			}
		}
	}
	if name == "repeated" {
		return repeated
	}
	return s.topics["orders"][0].spell("values", records)
}

func (s subject) observeShares(name string) any {
	var partitions []int
	switch name {
	case "assigned":
		for _, r := range s.all {
			if s.covers(r, s.group) && !(s.group && r.stopped) {
				partitions = append(partitions, r.Assigned...)
			}
		}
	case "revoked":
		for _, d := range s.revoked {
			if s.covers(d.by, !s.from) && !slices.Contains(partitions, d.partition) {
				partitions = append(partitions, d.partition)
			}
		}
	case "idle":
		return len(slices.DeleteFunc(s.running(), func(r *reader) bool {
			return !s.covers(r, true) || r.Joining || r.Generation < 0 || len(r.Assigned) > 0
		}))
	}
	return joined(partitions)
}

func (s subject) lag(partition string) (lag int64) {
	for i, p := range s.topics[s.reader.topic] {
		if partition == fmt.Sprint(i) ||
			partition == "" && (!s.from || slices.Contains(s.reader.Assigned, i)) {
			start, highWatermark, _ := p.target.offsets()
			lag += highWatermark - max(start, s.committed(s.reader, i))
		}
	}
	return lag
}
