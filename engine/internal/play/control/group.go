package control

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
)

// The first member that a control starts, and the line for the first consumer without a group.
const firstMember, firstGroup, firstConsumer = "k1", "cooks", "consumer kitchen"

// Consumer is the state of one consumer. Its names are written as in a script.
type Consumer struct {
	Name                       string
	Group, Topic, Instance     string // "" if it started without that option
	Loop                       string // see Script.Loop
	AutoCommit, Frozen, Closed bool
	ReadCommitted              bool
	HasPolled                  bool // it has records to process
	OwnsNothing                bool // it is a member without partitions
}

// start returns the line that starts the consumer with its options.
func (c Consumer) start() string {
	line := "consumer " + c.Name
	if c.Group != "" {
		line += " --group " + c.Group
	}
	if c.Topic != "" {
		line += " --topic " + literal.Name(c.Topic)
	}
	if c.AutoCommit {
		line += " --auto-commit"
	}
	if c.Instance != "" {
		line += " --instance " + c.Instance
	}
	if c.ReadCommitted {
		line += " --isolation " + readCommitted
	}
	return line + c.Loop
}

func (c Consumer) isMember() bool  { return c.Group != "" }
func (c Consumer) isRunning() bool { return c.Name != "" && !c.Frozen && !c.Closed }

// consumer returns the consumer that the reader chose, or else the current one. It has no name if
// there is none.
func (p press) consumer() Consumer {
	for _, c := range p.Consumers {
		if c.Name == p.fields["member"] {
			return c
		}
	}
	return p.Current
}

func (p press) isRunning() bool       { return p.consumer().isRunning() }
func (p press) isRunningMember() bool { return p.isRunning() && p.consumer().isMember() }
func (p press) canProcess() bool      { return p.isRunning() && p.consumer().HasPolled }
func (p press) hasMembers() bool      { return slices.ContainsFunc(p.Consumers, Consumer.isMember) }

// from returns a command for the chosen consumer. A member is always named, so that the script
// shows who acts.
func from(command string) func(press) string {
	return func(p press) string {
		if c := p.consumer(); c.isMember() || c != p.Current {
			return command + " --from " + c.Name
		}
		return command
	}
}

// fetcher names the chosen consumer on a fetch, if it runs at that fetch's isolation level.
func (p press) fetcher(readCommitted bool) string {
	if c := p.consumer(); c.isRunning() && c.ReadCommitted == readCommitted {
		return " --from " + c.Name
	}
	return ""
}

// naming returns a command whose argument is the chosen consumer.
func naming(command string) func(press) string {
	return func(p press) string { return command + " " + p.consumer().Name }
}

func (p press) restartConsumer() string {
	if c := p.consumer(); c.Name != "" {
		return c.start()
	}
	return firstConsumer
}

// addMember also rebalances in step mode. In Kafka mode, the group does that by itself.
func (p press) addMember() string {
	if p.KafkaMode {
		return p.memberLike(p.fields)
	}
	return p.NextMember() + "\nrebalance"
}

// NextMember returns the line that starts another member like the newest one.
func (s *State) NextMember() string { return s.memberLike(nil) }

// memberLike is NextMember within the group that the fields choose, if any.
func (s *State) memberLike(fields Fields) string {
	next, group := Consumer{Name: firstMember, Group: firstGroup}, s.chosenGroup(fields)
	for _, c := range s.Consumers {
		if c.isMember() && (c.Group == group || group == "") {
			next = c
		}
	}
	if !isBare(next.Name) {
		next.Name = firstMember
	}
	for slices.ContainsFunc(s.Consumers, func(c Consumer) bool { return c.Name == next.Name }) {
		next.Name = nextName(next.Name)
	}
	if next.Instance != "" {
		next.Instance = next.Name
	}
	return next.start()
}

// nextName returns k3 for k2, and cook2 for cook.
func nextName(name string) string {
	stem := strings.TrimRight(name, "0123456789")
	number, err := strconv.ParseInt(name[len(stem):], 10, 32)
	if err != nil {
		number = 1
	}
	return stem + itoa(number+1)
}

// waitPast returns a wait of the fewest whole seconds that exceed a timeout.
func waitPast(timeoutMs int64) string { return "wait " + itoa(timeoutMs/1000+1) + "s" }

// setAutoCommit changes the lines that start members. To turn it on without any, it adds one.
func setAutoCommit(lines []syntax.Line, isOn bool) []syntax.Line {
	hasMembers := false
	for i, line := range lines {
		switch {
		case !has(line, "--group") || line.Name != "consumer":
			continue
		case isOn:
			lines[i].Text = line.With("--auto-commit", "--group")
		default:
			lines[i].Text = line.Without("--auto-commit")
		}
		hasMembers = true
	}
	if !hasMembers {
		first := Consumer{Name: firstMember, Group: firstGroup, AutoCommit: true}
		return append(lines, syntax.Line{Text: first.start()})
	}
	return lines
}
