package control

import (
	"slices"

	"kaenlog/engine/internal/event"
)

// control is a row of the table of controls. A list of names is one string, with spaces between
// them. Tests here and in package playground compare each row with what it really writes.
type control struct {
	name string

	commands      string // a lesson must allow all of these, or the control cannot work
	kafkaCommands string // replaces commands in Kafka mode, if it is set
	serves        string // commands that the control helps to write, but does not depend on
	isKafkaOnly   bool   // step mode does not offer the control
	isBasic       bool   // a lesson that lists its command, and no controls, gets this control
	impliedBy     string // such a lesson gets this button too, while that menu has several items
	trace         trace  // what a script that uses the control contains, besides its commands

	icon   string // the name of a button's glyph in site/ui/stage
	places place  // where a page draws the control, if not simply in its bar
	fields string // the fields that stand beside a button
	actor  string // the menu that chooses who acts: "broker", "member" or "producer"
	inputs string // all the inputs that change a button's line, if that is more than its actor

	// A button appends lines to the script.
	can        func(press) bool   // reports whether the button can work; nil means always
	line       func(press) string // returns its line, or several
	asksEngine bool               // even in step mode, it works only if its first line can run
	beginsTxn  bool               // between two transactions, it begins the next one first
	obstacle   *obstacle          // may be nil

	// A switch has either a setting or an option.
	setting     *setting
	option      *option
	kafkaOption *option // replaces option in Kafka mode, if it is set
}

// place is a set of places in a page.
type place int

const (
	onStage           place = 1 << iota // on a broker or a member of the stage
	onCluster                           // in the cluster view, which needs code that draws it
	underTransactions                   // under that heading of a long bar
)

// table lists every control that changes a script, in the order of the manual.
var table = []struct {
	kind     string
	controls []control
}{
	{"input", inputs},
	{"button", buttons},
	{"switch", switches},
	{"panel", panels},
}

var buttons = slices.Concat(sendButtons, brokerButtons, consumerButtons, transactionButtons,
	kafkaButtons)

// inputs are the fields and menus that belong to no single button.
var inputs = []control{
	{name: "record", serves: "send", isBasic: true},
	{name: "records", commands: "send"},
	{name: "key"},
	{name: "acks"},
	{name: "broker"},
	{name: "member"},
	{name: "producer"},
	{name: "topic"},
}

// field describes a value that a page sends with each press.
type field struct {
	name    string
	initial string

	// choices are the items of a fixed menu, separated by bars. Without them, the reader types the
	// value, or chooses among the script's brokers, clients, topics or batches.
	choices      string
	kafkaChoices string // replaces choices in Kafka mode, if it is set
}

var fieldTable = []field{
	{name: "record"},
	{name: "acks", choices: "|0|1|all"}, // the empty choice leaves the option out
	{name: "stage", initial: "answer", choices: event.StageNames},
	{name: "batch", initial: "1"},
	{name: "bytes", initial: "30"},
	{name: "broker", initial: "A"},
	{
		name:         "duration",
		initial:      "10s",
		choices:      "500ms|10s|31s|1h|25h|8d",
		kafkaChoices: "500ms|1s|5s|10s|31s|2m", // shorter, because every second is simulated
	},
	{name: "step", initial: "cleaned", choices: event.SwapSteps},
	{name: "offset", initial: "0"},
	{name: "max-bytes"},
	{name: "min-bytes", initial: "1"},
	{name: "member"},
	{name: "key", initial: "table1", choices: "table1|table2|table3|table4|table5|table6"},
	{name: "producer"},
	{name: "topic", initial: event.FirstTopic},
	{name: "rate", initial: "3", choices: "0|1|2|3|4|5|6|7|8|9|10"},
	{name: "reset-to", initial: "earliest", choices: "earliest|latest"},
}

// find returns the control with a name, or nil.
func find(among []control, name string) *control {
	for i := range among {
		if among[i].name == name {
			return &among[i]
		}
	}
	return nil
}
