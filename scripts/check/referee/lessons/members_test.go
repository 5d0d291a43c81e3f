package lessons

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Java consumers live in real time, so a script's waits and timeouts are divided by speedUp. Its
// other commands take real time too, which a wait just short of a timeout cannot afford.
const (
	speedUp      = 4
	heartbeat    = 100 * time.Millisecond
	initialDelay = 500 * time.Millisecond // in which members that start together have all joined

	// How long nothing must change before a group is taken to be stable, or to wait for a member.
	quietIfStable  = 4 * heartbeat
	quietIfWaiting = 3 * initialDelay
)

// reader is a consumer of a script, and the application around it.
type reader struct {
	consumerState
	name, group, topic string
	run                string // the name of its current KafkaConsumer in the JVM
	member             bool
	stepped            bool // it has polled in this run
	stopped            bool // frozen or closed
	thawed             bool // but its heartbeats have not resumed yet
	polled             []delivery
}

// delivery is a record in the hands of a reader.
type delivery struct {
	record
	partition int
	by        *reader
	repeated  bool
}

// readers plays the commands of consumers.
type readers struct {
	*router
	java     *javaConsumers
	settings map[string]string // of a KafkaConsumer

	all       []*reader // by name
	current   *reader
	runs      int
	processed []delivery
	revoked   []delivery // partitions, in the last rebalance or poll
	texted    []record   // by process --sms
}

func newReaders(r *router, java *javaConsumers) *readers {
	rs := &readers{router: r, java: java, settings: map[string]string{
		"bootstrap.servers": r.kafka.Addr, "enable.auto.commit": "false", "fetch.max.wait.ms": "10",
		"heartbeat.interval.ms": fmt.Sprint(heartbeat.Milliseconds()), "retry.backoff.ms": "20",
		"metadata.max.age.ms": "100"}}
	for _, preset := range []string{"session.timeout.ms=45000", "max.poll.interval.ms=300000",
		"auto.offset.reset=earliest", "partition.assignment.strategy=range"} {
		rs.configure(preset)
	}
	return rs
}

// configure applies a SETTING=VALUE, and reports whether it is one of consumers.
func (rs *readers) configure(arg string) bool {
	switch name, value, _ := strings.Cut(arg, "="); name {
	case "session.timeout.ms", "max.poll.interval.ms":
		rs.settings[name] = fmt.Sprint(number(rs.t, value) / speedUp)
	case "auto.offset.reset":
		rs.settings[name] = value
	case "partition.assignment.strategy":
		rs.settings[name] = "org.apache.kafka.clients.consumer." + map[string]string{"range": "Range",
			"roundrobin": "RoundRobin", "cooperative-sticky": "CooperativeSticky"}[value] + "Assignor"
	default:
		return false
	}
	return true
}

func (rs *readers) do(r *reader, operation string, args ...any) consumerState {
	rs.t.Helper()
	r.consumerState = rs.java.call(rs.t, append([]any{operation, r.run}, args...)...)
	for _, p := range r.GivenUp {
		rs.revoked = append(rs.revoked, delivery{partition: p, by: r})
	}
	return r.consumerState
}

func (rs *readers) stop() {
	for _, r := range rs.running() {
		rs.do(r, "freeze")
	}
}

func (rs *readers) running() []*reader {
	return slices.DeleteFunc(slices.Clone(rs.all), func(r *reader) bool { return r.stopped })
}

func (rs *readers) named(name string) *reader {
	if i := slices.IndexFunc(rs.all, func(r *reader) bool { return r.name == name }); i >= 0 {
		return rs.all[i]
	}
	return nil
}

func (rs *readers) run(control *player, topic string) {
	s, r := control.step, rs.current
	if name := control.option("--from", ""); name != "" {
		r = rs.named(name)
	}
	switch s.name {
	case "consumer":
		rs.start(control, topic)
	case "rebalance":
		rs.settle(rs.running())
	case "wait":
		rs.wait(control)
	case "freeze":
		rs.do(rs.named(s.args[0]), "freeze")
		rs.named(s.args[0]).stopped = true
	case "thaw":
		rs.named(s.args[0]).stopped, rs.named(s.args[0]).thawed = false, true
	case "leave":
		r = rs.named(s.args[0])
		rs.do(r, "close")
		r.stopped, r.polled = true, nil
	case "poll":
		rs.poll(r, control)
	case "process":
		rs.process(r, control)
	case "commit":
		rs.lastError = rs.do(r, "commit").Error
	case "seek":
		for _, p := range partitionsOf(r, control) {
			start, end, _ := rs.topics[r.topic][p].target.offsets()
			rs.do(r, "seek", p, strings.NewReplacer("earliest", fmt.Sprint(start),
				"latest", fmt.Sprint(end)).Replace(s.args[0]))
		}
	default:
		control.unsupported(s.name)
	}
}

// start leaves an earlier run of the consumer frozen for good, which is how a crash looks.
func (rs *readers) start(control *player, topic string) {
	name := control.step.args[0]
	r := rs.named(name)
	if r == nil {
		r = new(reader)
		rs.all = append(rs.all, r)
	} else if !r.stopped {
		rs.do(r, "freeze")
	}
	rs.runs++
	*r = reader{name: name, topic: topic, run: fmt.Sprint(rs.prefix, rs.runs),
		member: control.step.options["--group"] != ""}
	r.group, rs.current = control.option("--group", name), r
	slices.SortFunc(rs.all, func(a, b *reader) int { return strings.Compare(a.name, b.name) })
	settings := maps.Clone(rs.settings)
	settings["client.id"], settings["group.id"] = name, rs.groupID(r.group)
	if instance := control.option("--instance", ""); instance != "" {
		settings["group.instance.id"] = instance
	}
	settings["isolation.level"] = control.option("--isolation", "read_uncommitted")
	args := []any{rs.prefix + topic}
	for name, value := range settings {
		args = append(args, name+"="+value)
	}
	if rs.do(r, "start", args...); r.member {
		rs.do(r, "subscribe")
	} else {
		rs.assignAll(r)
	}
}

func (rs *readers) assignAll(r *reader) {
	var all []any
	for p := range rs.topics[r.topic] {
		all = append(all, p)
	}
	rs.do(r, "assign", all...)
}

// resume lets the readers that were thawed heartbeat again.
func (rs *readers) resume(some []*reader) {
	for _, r := range some {
		if r.thawed {
			r.thawed = false
			rs.do(r, "thaw")
		}
	}
}

// stepUntil polls the active members and those in the middle of a join, until done.
func (rs *readers) stepUntil(active []*reader, done func() bool) {
	for start := time.Now(); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Since(start) > 2*timeout {
			rs.t.Fatal("the group does not come to rest")
		}
		for _, r := range rs.running() {
			if r.member && (r.Joining || slices.Contains(active, r)) {
				r.stepped = true
				rs.do(r, "step")
			}
		}
	}
}

func after(d time.Duration) func() bool {
	end := time.Now().Add(d)
	return func() bool { return time.Now().After(end) }
}

func (rs *readers) wait(control *player) {
	d, err := time.ParseDuration(control.step.args[0])
	must(rs.t, err)
	rs.resume(rs.running())
	d += d / 10 // so that a timeout which the wait just passes has its effect on a busy machine
	rs.stepUntil(nil, after(d/speedUp+3*heartbeat))
}

// settle lets the active members heartbeat and rejoin until nothing changes. New members go
// first, so that the others cannot finish a generation without one of them.
func (rs *readers) settle(active []*reader) {
	rs.revoked = nil
	rs.resume(active)
	if slices.ContainsFunc(active, func(r *reader) bool { return !r.stepped }) {
		fresh := slices.DeleteFunc(rs.running(), func(r *reader) bool { return !r.member || r.stepped })
		rs.stepUntil(fresh, func() bool {
			return !slices.ContainsFunc(fresh, func(r *reader) bool { return !r.Joining && r.MustJoin })
		})
		rs.stepUntil(nil, after(heartbeat))
	}
	rs.stepUntil(nil, after(3*heartbeat))
	last, changed := "", time.Now()
	rs.stepUntil(active, func() bool {
		now, quiet := "", quietIfStable
		for _, r := range rs.running() {
			if !r.member {
				continue
			}
			state := rs.describe(r.group).State
			if now += fmt.Sprint(state, r.consumerState); state != "Stable" || r.Joining {
				quiet = quietIfWaiting
			}
		}
		if now != last {
			last, changed = now, time.Now()
		}
		return time.Since(changed) > quiet
	})
}

// partitionsOf returns the partition that a command names, or else all of the reader's.
func partitionsOf(r *reader, control *player) []int {
	if p := control.option("--partition", ""); p != "" {
		return []int{int(number(control.t, p))}
	}
	return r.Assigned
}

// poll reads the partitions in ascending order, as a scenario does. Java promises no order.
func (rs *readers) poll(r *reader, control *player) {
	if r.member {
		rs.settle([]*reader{r})
	} else {
		rs.assignAll(r)
	}
	var fetched []record
	for _, p := range partitionsOf(r, control) {
		if rs.isPending(r, p) && rs.do(r, "locate", p).Position < 0 {
			continue
		}
		for _, one := range rs.do(r, "fetch", p, control.count(noLimit)-len(fetched)).Records {
			fetched, r.polled = append(fetched, one), append(r.polled, delivery{one, p, r, false})
		}
	}
	rs.setFetched(fetched)
}

func (rs *readers) process(r *reader, control *player) {
	n := min(control.count(noLimit), len(r.polled))
	var records []record
	for _, d := range r.polled[:n] {
		records = append(records, d.record)
		d.repeated = slices.ContainsFunc(rs.processed, func(other delivery) bool {
			return other.by.group == r.group && other.by.topic == r.topic &&
				other.partition == d.partition && other.Offset == d.Offset
		})
		rs.processed = append(rs.processed, d)
	}
	r.polled = r.polled[n:]
	if control.option("--sms", "") != "" {
		rs.texted = append(rs.texted, records...)
	}
	if to := control.option("--to", ""); to != "" && n > 0 {
		control.step.name, control.step.args = "send", nil
		rs.send(control, rs.producer, rs.topics[to], records)
	}
}
