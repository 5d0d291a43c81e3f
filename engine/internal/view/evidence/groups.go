package evidence

import (
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"hash/crc32"
	"slices"
	"strconv"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// Group is what kafka-consumer-groups --describe prints about one group. The tool prints "-" for a
// text that is empty here.
type Group struct {
	Name string

	// These are the columns of --state. State is empty if that fails too.
	Coordinator, Strategy, State string
	Members                      int

	Notice      string // the tool's warning or error, if any
	IsAvailable bool   // if not, the tool fails, and there are no Offsets
	Offsets     []GroupOffset
}

// GroupOffset is the row of a partition that has an owner or a committed offset.
type GroupOffset struct {
	Partition *model.Partition
	Current   int64 // -1 without a commit
	LogEnd    int64 // the high watermark, despite the column's name

	ConsumerID, Host, ClientID string
}

// HasCommit reports whether Current and Lag have values.
func (o GroupOffset) HasCommit() bool { return o.Current >= 0 }

// Lag is negative if the commit is beyond the high watermark.
func (o GroupOffset) Lag() int64 { return o.LogEnd - o.Current }

var (
	noCoordinator = message{
		"TimeoutException: the tool could not reach a coordinator for group {0}.",
		"TimeoutException: เครื่องมือติดต่อ coordinator ของ group {0} ไม่ได้"}
	noLogEnd = message{
		"TimeoutException: the tool could not get the end offset of {1} for group {0}.",
		"TimeoutException: เครื่องมือขอ end offset ของ {1} ให้ group {0} ไม่ได้"}
	unknownGroup = message{
		"GroupIdNotFoundException: group {0} does not exist at the coordinator.",
		"GroupIdNotFoundException: coordinator ไม่รู้จัก group {0}"}
	emptyGroup = message{
		"Nobody is a member of group {0} at the moment.",
		"ตอนนี้ group {0} ไม่มี member"}
	rebalancingGroup = message{
		"Group {0} is in a rebalance, so its partitions may change owners.",
		"group {0} กำลัง rebalance เจ้าของ partition จึงอาจเปลี่ยน"}
)

// DescribeGroups returns, by name, the groups that have offsets or that a member has asked for.
//
// Source: ConsumerGroupCommand.collectGroupsOffsets and collectGroupsState, 4.1.0.
//
// Differs from Kafka: it takes no time, so it fails where the tool would first retry.
func DescribeGroups(m *model.Model, words narration.Language) (all []Group) {
	for _, g := range m.AllGroups() {
		if g.State != group.Dead || slices.Contains(m.Groups, g) {
			all = append(all, describeGroup(m, g, words))
		}
	}
	return all
}

func describeGroup(m *model.Model, g *model.Group, words narration.Language) Group {
	if m.Settings.KafkaMode && !isServing(m, m.OffsetsLog.Leader) {
		return Group{Name: g.Name, Notice: words.Format(noCoordinator, g.Name)}
	}
	if g.State == group.Dead {
		return Group{Name: g.Name, Notice: words.Format(unknownGroup, g.Name)}
	}
	described := Group{Name: g.Name, State: string(g.State), Members: len(g.Listed)}
	if m.Settings.KafkaMode {
		described.Coordinator = m.CoordinatorName()
	}
	if g.State == group.Stable || g.UsesConsumerProtocol {
		described.Strategy = g.Assignor
	}
	switch g.State {
	case group.Stable:
	case group.Empty:
		described.Notice = words.Format(emptyGroup, g.Name)
	default:
		described.Notice = words.Format(rebalancingGroup, g.Name)
	}

	offsets := offsetsOf(m, g)
	for _, row := range offsets {
		p := row.Partition
		if p.Leaderless || !isServing(m, p.Leader.Broker) {
			described.Notice = words.Format(noLogEnd, g.Name, p.Name)
			return described
		}
	}
	described.Offsets = offsets
	described.IsAvailable = true
	return described
}

// isServing reports whether the process that was elected as a leader still runs. b may be nil.
func isServing(m *model.Model, b *model.Broker) bool {
	if b == nil {
		return false
	}
	if m.Settings.KafkaMode {
		return !b.IsDefunct()
	}
	return b.Up
}

func offsetsOf(m *model.Model, g *model.Group) (rows []GroupOffset) {
	for _, p := range m.Partitions {
		row := GroupOffset{Partition: p, Current: g.Committed(p), LogEnd: p.HighWatermark()}
		for _, listed := range g.Listed {
			if slices.Contains(listed.Partitions, p.Name) {
				row.ConsumerID = memberID(listed)
				row.ClientID = listed.ClientID
				row.Host = hostOf(m, row.ClientID)
			}
		}
		if row.HasCommit() || row.ConsumerID != "" {
			rows = append(rows, row)
		}
	}
	return rows
}

// memberID returns an id of Kafka's form. A classic one has eight hex digits in place of the UUID.
func memberID(listed model.Listing) string {
	if listed.Member.Settings.UsesConsumerProtocol {
		var id []byte
		for range 4 {
			id = binary.BigEndian.AppendUint32(id, crc32.ChecksumIEEE(append([]byte(listed.ID), id...)))
		}
		return base64.RawURLEncoding.EncodeToString(id)
	}
	hash := uint64(crc32.ChecksumIEEE([]byte(listed.ID)))
	digits := strconv.FormatUint(1<<32|hash, 16)[1:] // the extra bit keeps leading zeros
	return cmp.Or(listed.Member.InstanceID, listed.Member.Name) + "-" + digits
}

// hostOf makes up an address for each consumer's name, because the simulation has none.
func hostOf(m *model.Model, name string) string {
	number := slices.Index(m.Consumers, m.Consumer(name)) + 1
	return "/10.0." + strconv.Itoa(number/256) + "." + strconv.Itoa(number%256)
}
