// Package control holds the rules of the playground's controls: the line that a button appends to
// a script and when it can (this file, record.go, group.go, transaction.go, cluster.go), and the
// edits that switches and other controls make (switch.go, edit.go, panel.go). It runs nothing:
// package playground describes a run to it as a State.
package control

import (
	"cmp"
	"slices"
	"strconv"

	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/narration"
)

// State is the state that a press applies to. The leader and its offsets are the first partition's.
type State struct {
	KafkaMode               bool
	ControllerDown          bool
	Brokers                 []Broker
	Leader                  Broker
	LogStart, HighWatermark int64
	Compacts                bool  // the cleanup policy has compact
	Batches                 int   // how many have been sent
	Epoch                   int64 // of the producer that started or sent last

	Partitions      int // of the default topic
	CanAddPartition bool

	Consumers                        []Consumer // in the order in which they first started
	Current                          Consumer
	CanAddMember                     bool
	SessionTimeoutMs, PollIntervalMs int64

	Topics               []Topic    // the default one first
	Producers            []Producer // in the order in which they first started
	Sender               Producer   // the current one
	TransactionTimeoutMs int64

	// WhyNot returns the error that a line would get if it ran now, or "". A line that does not parse
	// has none.
	WhyNot func(line string) string

	Script
}

// Broker is the state of one broker.
type Broker struct {
	Name                 string
	Up, Isolated, InSync bool
	Stopping, CutOff     bool // in Kafka mode
}

func (b Broker) isReachable() bool { return b.Up && !b.Isolated }

// Script is what the controls need to know about the commands so far.
type Script struct {
	sends    int      // send lines
	hasBatch bool     // there is a send or a delete
	keys     []string // the first few that were sent, without quotes
	lastKey  string
	loops    map[string]string // see Loop

	lastProducer *syntax.Command
	loads        map[string]*syntax.Command // the last that each producer has started
}

// Read takes the script's next command.
func (s *Script) Read(c *syntax.Command) {
	if s.loops == nil {
		s.loops, s.loads = map[string]string{}, map[string]*syntax.Command{}
	}
	switch c.Name() {
	case "send":
		s.sends++
	case "consumer":
		s.loops[c.Get("NAME").Text] = loopWords(c)
	case "producer":
		s.lastProducer = c
	case "load":
		if c.Rate() > 0 {
			s.loads[cmp.Or(c.Get("--from").Text, s.currentProducer().Get("NAME").Text)] = c
		}
	}
	for _, record := range c.Batch {
		key := string(record.Key)
		if s.hasBatch = true; record.Key != nil {
			s.lastKey = key
		}
		if c.Name() == "send" && len(s.keys) < len(tables) && isBare(key) &&
			!slices.Contains(s.keys, key) {
			s.keys = append(s.keys, key)
		}
	}
}

// Fields holds the values of the fields and menus beside the buttons, by name. Without "broker", a
// button acts on the leader, or on the first follower that qualifies; without "member" or
// "producer", on the current one; without "topic", on the default one.
type Fields map[string]string

// press is one press of a button.
type press struct {
	*State
	fields Fields
}

// button is a control that appends a line.
type button struct {
	name string
	can  func(press) bool // nil: always
	line func(press) string
}

var buttons = []button{
	writing("send", nil, press.send),
	writing("delete", func(p press) bool { return p.key() != "" },
		func(p press) string { return "delete " + quote(p.key()) + p.route() }),
	writing("drop-request", nil, func(p press) string { return p.send() + " --drop request" }),
	writing("drop-ack", nil, func(p press) string { return p.send() + " --drop ack" }),
	{"new-epoch", func(p press) bool { return !p.isTransactional() },
		func(p press) string { return p.send() + " --epoch " + itoa(p.Epoch+1) }},
	{"retry", func(p press) bool { return p.hasBatch }, fixed("resend")},
	{"retry-any", func(p press) bool { return p.Batches > 0 }, press.resend},
	writing("crash-after", press.isLeaderUp,
		func(p press) string { return p.send() + " --crash-after " + p.fields["stage"] }),
	{"replicate", func(p press) bool { return p.isCluster() && p.Leader.isReachable() },
		fixed("replicate")},
	{"replicate-one", func(p press) bool { return p.Leader.isReachable() && p.follower(false) != "" },
		func(p press) string { return "replicate " + p.follower(false) }},
	{"crash", press.isUp, func(p press) string { return "crash" + p.on() }},
	{"tear", func(p press) bool { return !p.Leader.Up },
		func(p press) string { return "tear " + p.fields["bytes"] }},
	{"restart", nil, func(p press) string { return "restart" + p.on() }},
	{"restart-no-truncate", nil,
		func(p press) string { return "restart" + p.on() + " --no-truncate" }},
	{"fsync", press.isUp, func(p press) string { return "fsync" + p.on() }},
	{"isolate", func(p press) bool { return p.isCluster() && !p.broker().Isolated },
		func(p press) string { return "isolate " + p.broker().Name }},
	{"heal", func(p press) bool { return p.broker().Isolated },
		func(p press) string { return "heal " + p.broker().Name }},
	{"elect", func(p press) bool { return p.follower(true) != "" },
		func(p press) string { return "elect " + p.follower(true) }},
	{"elect-unclean", func(p press) bool { return p.follower(false) != "" },
		func(p press) string { return "elect " + p.follower(false) + " --unclean" }},
	{"roll", press.isLeaderUp, fixed("roll")},
	{"compact", press.canCompact, fixed("compact")},
	{"compact-crash", press.canCompact,
		func(p press) string { return "compact --crash-after " + p.fields["step"] }},
	{"retain", press.isLeaderUp, fixed("retain")},
	{"fetch", nil, func(p press) string { return "fetch " + itoa(p.LogStart) + p.fetcher(false) }},
	{"fetch-from", press.hasLeader, func(p press) string {
		return "fetch " + p.fields["offset"] + p.option("max-bytes") + p.fetcher(false)
	}},
	{"fetch-wait", press.hasLeader, func(p press) string {
		return "fetch " + itoa(p.HighWatermark) + " --min-bytes " + p.fields["min-bytes"] +
			" --max-wait 10s" + p.fetcher(false)
	}},
	{"poll", press.isRunning, from("poll")},
	{"process", press.canProcess, from("process")},
	{"commit", press.isRunning, from("commit")},
	{"consumer", nil, press.restartConsumer},
	{"lookup", press.isLeaderUp, func(p press) string { return "lookup " + p.fields["offset"] }},
	{"wait", nil, func(p press) string { return "wait " + p.fields["duration"] }},
	{"add-partition", func(p press) bool { return p.CanAddPartition },
		func(p press) string { return "topic orders partitions=" + strconv.Itoa(p.Partitions+1) }},
	{"add-member", func(p press) bool { return p.CanAddMember }, press.addMember},
	{"rebalance", press.hasMembers, fixed("rebalance")},
	{"replay", func(p press) bool { return p.isRunning() && !p.consumer().OwnsNothing },
		from("seek earliest")},
	{"leave", press.isRunningMember, naming("leave")},
	{"freeze", press.isRunningMember, naming("freeze")},
	{"thaw", func(p press) bool { return p.consumer().Frozen }, naming("thaw")},
	{"wait-session", nil, func(p press) string { return waitPast(p.SessionTimeoutMs) }},
	{"wait-poll", nil, func(p press) string { return waitPast(p.PollIntervalMs) }},
	{"restart-coordinator", func(p press) bool { return len(p.Consumers) > 0 || p.hasTransactions() },
		fixed("restart coordinator")},
	{"txn-producer", func(p press) bool { return p.runs(p.startTransactional()) },
		press.startTransactional},
	{"second-producer", func(p press) bool { return p.isTransactional() && p.runs(p.startRival()) },
		press.startRival},
	{"begin", func(p press) bool { return p.runs(firstLine(p.begin())) }, press.begin},
	txn("txn-commit", "commit", ""),
	txn("txn-abort", "abort", ""),
	{"txn-offsets", func(p press) bool { return p.isTransactional() && p.runs(p.addOffsets()) },
		press.addOffsets},
	txn("crash-commit", "commit", " --crash-after marker"),
	txn("delay-commit", "commit", " --delay"),
	writing("delay-send", nil, func(p press) string { return p.send() + " --delay" }),
	{"deliver", func(p press) bool { return p.runs("deliver") }, fixed("deliver")},
	{"wait-txn", nil, func(p press) string { return waitPast(p.TransactionTimeoutMs) }},
	{"fetch-committed", nil, fetchAll(readCommitted)},
	{"fetch-uncommitted", nil, fetchAll(readUncommitted)},
	{"process-sms", press.canProcess, from("process --sms")},
}

// buttons returns those of the script's mode.
func (s *State) buttons() []button {
	if s.KafkaMode {
		return allKafkaButtons
	}
	return buttons
}

func findButton(among []button, name string) *button {
	if i := slices.IndexFunc(among, func(b button) bool { return b.name == name }); i >= 0 {
		return &among[i]
	}
	return nil
}

// Line returns the line that a button appends, or "" if it cannot work in this state or is unknown.
// The line does not parse if a field has a bad value.
func (s *State) Line(name string, fields Fields) string {
	if b, p := findButton(s.buttons(), name), (press{s, fields}); b != nil && b.isReady(p) {
		return b.line(p)
	}
	return ""
}

// Refusal returns the engine's reason why a button cannot work in this state, or "" if only the
// button's own rule forbids it.
func (s *State) Refusal(name string, fields Fields, words narration.Language) string {
	b, p := cmp.Or(findButton(s.buttons(), name), findButton(kafkaButtons, name)), press{s, fields}
	if b == nil {
		return ""
	} else if p.isBlocked(name) {
		return words.Format(obstacles[name].why, p.broker().Name)
	}
	if name == "second-producer" && !p.isTransactional() { // it has no id to take
		return s.WhyNot("txn begin" + p.sender())
	}
	return s.WhyNot(firstLine(b.line(p)))
}

// Ready returns the names of the buttons that can work in this state.
func (s *State) Ready(fields Fields) (names []string) {
	for _, b := range s.buttons() {
		if b.isReady(press{s, fields}) {
			names = append(names, b.name)
		}
	}
	return names
}

// isReady also asks the engine in Kafka mode, which refuses much of what the buttons write.
func (b button) isReady(p press) bool {
	return (b.can == nil || b.can(p)) && !p.isBlocked(b.name) &&
		(!p.KafkaMode || p.runs(firstLine(b.line(p))))
}

func fixed(line string) func(press) string { return func(press) string { return line } }

func (p press) isCluster() bool  { return len(p.Brokers) > 1 }
func (p press) isLeaderUp() bool { return p.Leader.Up }
func (p press) hasLeader() bool  { return !p.KafkaMode || p.runs("fetch 0") }
func (p press) isUp() bool       { return p.broker().Up }
func (p press) canCompact() bool { return p.Leader.Up && p.Compacts }
func (p press) send() string     { return "send " + p.record() + p.route() }

// route returns the options that say where records go, and how. A transaction is always acks=all.
func (p press) route() string {
	_, topic := p.topic()
	if p.isTransactional() {
		return topic + p.sender()
	}
	return topic + p.sender() + p.option("acks")
}

// option writes a field as the option of the same name, unless it is empty.
func (p press) option(name string) string {
	if p.fields[name] == "" {
		return ""
	}
	return " --" + name + " " + p.fields[name]
}

func (p press) resend() string {
	n, _ := strconv.Atoi(p.fields["batch"])
	if n < 1 || n > p.Batches {
		n = 1
	}
	return "resend " + strconv.Itoa(n)
}

// chosen returns the broker that the reader chose, if there is one of that name.
func (p press) chosen() (Broker, bool) {
	for _, b := range p.Brokers {
		if b.Name == p.fields["broker"] {
			return b, true
		}
	}
	return p.Leader, false
}

func (p press) broker() Broker {
	b, _ := p.chosen()
	return b
}

// on names the chosen broker after a command, if there are several.
func (p press) on() string {
	if b, isChosen := p.chosen(); isChosen && p.isCluster() {
		return " " + b.Name
	}
	return ""
}

// follower returns the first reachable follower, of all brokers or of the chosen one; or "".
func (p press) follower(mustBeInSync bool) string {
	chosen, isChosen := p.chosen()
	for _, b := range p.Brokers {
		if b != p.Leader && b.isReachable() && (b.InSync || !mustBeInSync) &&
			(b == chosen || !isChosen) {
			return b.Name
		}
	}
	return ""
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
