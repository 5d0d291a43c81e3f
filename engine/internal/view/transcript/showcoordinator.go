package transcript

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

var (
	noCommits     = message{"nothing has been committed yet", "ยังไม่มีการ commit"}
	inTransaction = message{" (in a transaction of producer {0})",
		" (ใน transaction ของ producer {0})"}
	noGroups = message{"no member has started yet", "ยังไม่มี member"}

	coordinatedBy = message{"coordinator {0}; __consumer_offsets has replicas {1} and ISR {2}",
		"coordinator {0} · __consumer_offsets มี replica {1} และ ISR {2}"}
	noOffsetsLog = message{"no coordinator: offsets.topic.replication.factor={0} needs {0} brokers",
		"ไม่มี coordinator เพราะ offsets.topic.replication.factor={0} ต้องมี broker {0} ตัว"}
)

// printCoordinator prints which brokers have the groups, in Kafka mode.
func (w *Writer) printCoordinator() {
	if !w.model.Settings.KafkaMode {
		return
	}
	log := w.model.OffsetsLog
	if log.Replicas == 0 {
		w.print("cluster", noOffsetsLog, w.model.Settings.OffsetsReplicas)
		return
	}
	state := []string{w.model.CoordinatorName()}
	if log.Leader != nil {
		state = append(state, troubles(log.Leader)...)
	}
	w.print("cluster", coordinatedBy, strings.Join(state, ","), log.Replicas.String(),
		cmp.Or(log.ISR.String(), "-"))
}

// showConsumers has a row for each consumer and partition. The totals are in a consumer's first.
// maxShownProcessed keeps a load from making a row of thousands of values.
const maxShownProcessed = 12

func (w *Writer) showConsumers() {
	if len(w.model.Consumers) == 0 {
		w.print("consumer", noProducers)
		return
	}
	table := newTable("lrrrrl", "consumer", "position", "committed", "lost", "repeated", "processed")
	for _, c := range w.model.Consumers {
		var processed syntax.List
		shown := c.Processed
		if older := len(shown) - maxShownProcessed; older > 0 && w.model.Settings.KafkaMode {
			processed.Add(w.words.Say("({0} older)", "(ก่อนหน้านี้ {0})", older))
			shown = shown[older:]
		}
		for _, r := range shown {
			processed.Add(literal.Quote(r.Value))
		}
		totals := []string{itoa(c.Lost()), itoa(c.Repeated), processed.String()}
		if len(c.Positions) == 0 || c.Ended() && w.model.Settings.KafkaMode {
			table.Add(append([]string{c.Name, "-", "-"}, totals...)...)
			continue
		}
		for _, p := range c.Placed() {
			row := []string{Tag(w.model, p) + c.Name, itoa(c.Position(p)), offsetText(c.Group.Committed(p))}
			table.Add(append(row, totals...)...)
			totals = make([]string, len(totals))
		}
	}
	w.printTable(table)
}

func (w *Writer) showOffsets(disk Disk) error {
	w.printCoordinator()
	all, err := disk.OffsetsLog()
	if len(all) == 0 {
		w.print("offsets", noCommits)
		return err
	}
	w.print("offsets", verbatim, event.OffsetsDir)
	align := "rlr"
	if w.model.Groups != nil || w.model.HasTransactions {
		align = "rll"
	}
	table := newTable(align, "offset", "key", "value")
	for _, r := range all {
		if r.IsMarker {
			table.Add(itoa(r.LogOffset), "producer "+itoa(r.ProducerID),
				"("+event.Decision(r.Commit)+" marker)")
			continue
		} else if c := r.Offset; c.Topic != "" {
			value := itoa(c.Offset)
			if r.ProducerID >= 0 {
				value += w.say(inTransaction, r.ProducerID)
			}
			table.Add(itoa(r.LogOffset), c.Group+" "+c.Topic+" "+itoa(c.Partition), value)
			continue
		}
		if r.Consumer != nil {
			table.Add(itoa(r.LogOffset), consumerRecordKey(r.Consumer), consumerRecordValue(r.Consumer))
			continue
		}
		var value strings.Builder
		value.WriteString("generation " + itoa(int64(r.Group.Generation)))
		for _, share := range r.Group.Members {
			value.WriteString(" " + share.Member.Name + "=" + strings.Join(share.Partitions, ","))
		}
		table.Add(itoa(r.LogOffset), r.Group.Name, value.String())
	}
	w.printTable(table)
	return err
}

// memberView is a member as show and the JSON report it.
type memberView struct {
	*model.Run
	state string

	// What it believes it owns or, once it has ended, what the coordinator keeps for it.
	partitions []string
}

// viewMembers returns the coordinator's members, and then those that run outside the group.
//
// A member is "idle" if it has got no partition, and "outside" if it runs but the coordinator does
// not list it. It is "unjoined" if the coordinator lists it, but it believes that it is out of the
// group. A "stale" row is an old member id that its process has stopped using.
func viewMembers(g *model.Group) (all []memberView) {
	var listed []*model.Run
	for _, l := range g.Members() {
		v := memberView{l.Member, "stale", l.Partitions}
		if !l.IsStale() {
			if v.state, listed = string(v.State), append(listed, v.Run); v.Idle() {
				v.state = "idle"
			}
			if !v.Ended() {
				v.partitions = v.Owned
			}
			if v.State == event.Stable && (l.Revoking != nil || v.Incoming() != nil) {
				v.state = "reconciling"
			}
		}
		all = append(all, v)
	}
	for _, c := range g.Consumers {
		if c.IsMember && !c.Ended() && !slices.Contains(listed, c.Run) {
			all = append(all, memberView{c.Run, "outside", c.Owned})
		}
	}
	return all
}

// showGroups has a row for each member and partition, and for each that lacks the other.
func (w *Writer) showGroups() {
	w.printCoordinator()
	if w.model.Groups == nil {
		w.print("group", noGroups)
	}
	for _, g := range w.model.Groups {
		table := newTable("lllrrrr", "member", "state", "partition", "position", "committed", "HW", "lag")
		owned := map[*model.Partition]bool{}
		add := func(member, state string, p *model.Partition, position int64) {
			table.Add(member, state, p.Name, offsetText(position), offsetText(g.Committed(p)),
				itoa(p.Leader.Bounds().HighWatermark), itoa(g.Lag(p)))
		}
		for _, v := range viewMembers(g) {
			if v.Frozen {
				v.state += ",frozen"
			}
			if v.LacksCoordinator && !v.Ended() {
				v.state += ",no-coordinator"
			}
			if len(v.partitions) == 0 {
				table.Add(v.Name, v.state, "-")
			}
			for _, name := range v.partitions {
				p := w.model.Partition(name)
				state := v.state
				if v.IsStuckIn(p) && !v.Ended() {
					state += ",stuck"
				}
				add(v.Name, state, p, v.Position(p))
				owned[p] = true
			}
		}
		var partitions jsonenc.Array
		for _, p := range model.PartitionsOf(g.Topics) {
			if !owned[p] {
				add("-", "", p, -1)
			}
			partitions.Add(jsonenc.Object{"topic", p.Topic.Name, "partition", int64(p.Index),
				"committed", g.Committed(p), "lag", g.Lag(p)})
		}
		w.printGroupState(g)
		w.printTable(table)
		w.describeGroup(g, "partitions", partitions)
	}
}

// describeGroup adds a group to the step's JSON, with more names and values in turn.
func (w *Writer) describeGroup(g *model.Group, more ...any) {
	if !w.json {
		return
	}
	var members jsonenc.Array
	for _, v := range viewMembers(g) {
		members.Add(jsonenc.Object{"name", v.Name, "state", v.state, "frozen", v.Frozen,
			"generation", int64(v.Generation), "assigned", v.partitions})
	}
	if g.UsesConsumerProtocol {
		more = append(more, "protocol", "consumer")
	}
	var leader any
	if g.Leader != nil {
		leader = g.Leader.Name
	}
	field := w.step.field("groups")
	all, _ := (*field).(jsonenc.Array)
	all.Add(append(jsonenc.Object{"name", g.Name, "state", string(g.State),
		"generation", int64(g.Generation), "leader", leader, "members", members}, more...))
	*field = all
}

func (w *Writer) showTransactions(disk Disk) error {
	if !w.model.HasTransactions {
		w.print("txn", noTransactors)
		return nil
	}
	w.step.allTransactions = true
	table := newTable("llrrrl", "id", "state", "producer", "epoch", "timeout", "partitions")
	for _, t := range w.model.Transactions {
		left := "-"
		if t.State == txn.Ongoing {
			left = narration.Duration(t.StartMs + int64(t.TimeoutMs) - w.model.NowMs)
		}
		table.Add(t.ID, string(t.State), itoa(t.Producer.ID), itoa(int64(t.Producer.Epoch)), left,
			join(txnPartitionNames(t.Partitions)))
	}
	w.printTable(table)
	records, err := disk.TransactionsLog()
	table = newTable("rllrrl", "offset", "id", "state", "producer", "epoch", "partitions")
	for _, t := range records {
		table.Add(itoa(t.LogOffset), t.ID, string(t.State), itoa(t.Producer.ID),
			itoa(int64(t.Producer.Epoch)), join(txnPartitionNames(t.Partitions)))
	}
	w.print("txn", verbatim, event.TransactionsDir)
	w.printTable(table)
	return err
}
