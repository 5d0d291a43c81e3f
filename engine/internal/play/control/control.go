// Package control describes the playground's controls, and holds their rules.
//
// One table lists them (table.go, with its rows in table*.go). A row says what a button appends to
// a script and when it can, or what a switch rewrites (switch.go). The site's JavaScript gets the
// table from describe.go, and learns from outline.go which controls a script uses. edit.go and
// panel.go make the other edits.
//
// The package runs nothing: package playground describes a run to it as a State.
//
// # Adding a control
//
//  1. Add a row to the table*.go file for its subject. table.go explains the columns, and a new
//     field or menu goes in its fieldTable. A row of Kafka mode's settings panel goes in Panel.
//  2. Add its label, play.NAME or play.field.NAME, to site/content/*/messages/controls.json.
//  3. Describe it in site/embed/playground.json, in the order of the table.
//  4. Name it in a new preset's controls, and press it in a browser test. If it works only in a
//     special state, add a script to setups in playground/table_test.go.
//
// A control without places goes in the bar of buttons, and needs no JavaScript. Draw one with
// onCluster in site/ui/cluster/overview, and list one with onStage in site/ui/connect/actions.js.
// site/tests/unit/control-labels.test.js reports a missing label, icon or description.
package control

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/syntax"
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
	ConsumersLocked                  bool // the lesson forbids changing their lines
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
	Name                   string
	Up, Isolated, InSync   bool
	Stopping, CutOff, Slow bool // in Kafka mode
}

func (b Broker) isReachable() bool  { return b.Up && !b.Isolated }
func (b Broker) needsHealing() bool { return b.Isolated || b.Slow }

// Script is what the controls need to know about the commands so far.
type Script struct {
	sends   int      // send lines
	keys    []string // the first few that were sent, without quotes
	lastKey string
	loops   map[string]string // see Loop

	lastProducer *syntax.Command
	lastFailing  *syntax.Command            // the last consumer command with --fail-on
	producers    map[string]*syntax.Command // the command that last started each producer
	loads        map[string]*syntax.Command // the last that each producer has started
	activeLoads  []activeLoad
}

// Read takes the script's next command.
func (s *Script) Read(c *syntax.Command) {
	if s.loops == nil {
		s.loops, s.loads = map[string]string{}, map[string]*syntax.Command{}
		s.producers = map[string]*syntax.Command{}
	}
	switch c.Name() {
	case "send":
		s.sends++
	case "consumer":
		s.loops[c.Get("NAME").Text] = loopWords(c)
		if c.Has("--fail-on") {
			s.lastFailing = c
		}
	case "producer":
		s.lastProducer = c
		s.producers[c.Get("NAME").Text] = c
	case "load":
		s.readLoad(c)
	}
	for _, record := range c.Batch {
		key := string(record.Key)
		if record.Key != nil {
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

// Line returns the line that a button appends, or "" if it cannot work in this state or is unknown.
// The line does not parse if a field has a bad value.
func (s *State) Line(name string, fields Fields) string {
	p := press{s, fields}
	button := find(buttons, name)
	if button == nil || !p.isReady(button) {
		return ""
	}
	return p.lines(button)
}

// Refusal returns the engine's reason why a button cannot work in this state, or "" if only the
// button's own rule forbids it.
func (s *State) Refusal(name string, fields Fields, words narration.Language) string {
	p := press{s, fields}
	button := find(buttons, name)
	switch {
	case button == nil:
		return ""
	case p.isBlocked(button):
		return words.Format(button.obstacle.why, p.broker().Name)
	case name == "second-producer" && !p.isTransactional(): // there is no id for it to take
		return s.WhyNot("txn begin" + p.sender())
	}
	return s.WhyNot(firstLine(p.lines(button)))
}

// Ready returns the names of the buttons that can work in this state.
func (s *State) Ready(fields Fields) (names []string) {
	p := press{s, fields}
	for i := range buttons {
		if p.isReady(&buttons[i]) {
			names = append(names, buttons[i].name)
		}
	}
	return names
}

// isReady reports whether a button can work. In Kafka mode it always asks the engine too, because
// that mode rejects much of what the buttons write.
func (p press) isReady(button *control) bool {
	switch {
	case button.isKafkaOnly && !p.KafkaMode:
		return false
	case button.can != nil && !button.can(p):
		return false
	case p.isBlocked(button):
		return false
	case p.KafkaMode, button.asksEngine, button.beginsTxn && p.isTransactional():
		return p.runs(firstLine(p.lines(button)))
	}
	return true
}

// lines returns all that a button appends.
func (p press) lines(button *control) string {
	if button.beginsTxn && p.isTransactional() && p.runs(p.begin()) {
		return p.begin() + "\n" + button.line(p)
	}
	return button.line(p)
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

func (p press) fetchFromOffset() string {
	return "fetch " + p.fields["offset"] + p.option("max-bytes") + p.fetcher(false)
}

func (p press) fetchAndWait() string {
	limits := " --min-bytes " + p.fields["min-bytes"] + " --max-wait 10s"
	return "fetch " + itoa(p.HighWatermark) + limits + p.fetcher(false)
}

func (p press) addPartition() string {
	return "topic orders partitions=" + strconv.Itoa(p.Partitions+1)
}

// electUnclean names no broker in Kafka mode, where the controller chooses one.
func (p press) electUnclean() string {
	if p.KafkaMode {
		return "elect --unclean"
	}
	return "elect " + p.follower(false) + " --unclean"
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
