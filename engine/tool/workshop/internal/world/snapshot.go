package world

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/program"
)

// These bound a snapshot of the database, in which a program can store any amount.
const (
	maxTables    = 4
	maxTableRows = 7 // as many as a level has orders
)

// Snapshot is what the program's copies and the services hold after one event.
type Snapshot struct {
	First, Second Copy // Second is zero unless the first is frozen

	Acks      []StoredBatch
	Log, Lost []StoredBatch
	SyncedEnd int64 // the offset from which the log is only in the page cache

	FileBytes []byte // as the program has found them
	FileSize  int    // which is less, once it has truncated the file
	ReadPos   int    // where the event has read a number from the file, or -1

	Topics    []Topic
	Committed int64 // -1 for none

	Cooking   []Record
	Cooked    []Order
	Charges   []Charge
	Received  []Order // from the shop
	Confirmed []Order

	Tables        []TableSnapshot
	InTransaction bool
}

// Copy is one copy of the program.
type Copy struct {
	Condition Condition
	Position  int64 // of its consumer, or -1
}

// Condition says whether a copy runs, and if not, why.
type Condition string

// The conditions.
const (
	Running    Condition = "running"
	Crashed    Condition = "crashed"
	PoweredOff Condition = "power-off"
	Frozen     Condition = "frozen"
	Exited     Condition = "exited"
	Idle       Condition = "idle"
	Ended      Condition = "ended"
	Errored    Condition = "error"
)

// TableSnapshot is a table, with the writes of the open transaction.
type TableSnapshot struct {
	Name string
	Rows []TableRow
	More int // rows that are left out
}

// TableRow has a key and a value as the history writes them.
type TableRow struct {
	Key, Value string
	IsPending  bool // the open transaction has written it
	IsDeleted  bool // by the open transaction
}

// Snapshots replays a history, and takes a snapshot after each of the events that have the given
// indexes. Index -1 is before the first event.
//
// A snapshot reads the whole log, so one after each event of a long history would be slow.
func Snapshots(setup *Setup, p *program.Program, faults []Fault,
	indexes []int) (map[int]*Snapshot, error) {
	r := &Run{Language: p.Language, Setup: setup, program: p, planned: faults, isNarrated: true}
	r.snapshots = map[int]*Snapshot{}
	for _, index := range indexes {
		r.snapshots[index] = nil
	}
	return r.snapshots, r.play()
}

// takeSnapshot takes or replaces the snapshot of the latest event, if that is wanted.
func (r *Run) takeSnapshot() {
	index := len(r.Events) - 1
	if _, isWanted := r.snapshots[index]; !isWanted {
		return
	}
	s := &Snapshot{
		First:         r.currentCopy(),
		Acks:          slices.Clone(r.Network.Acks),
		Lost:          slices.Clone(r.Log.Lost),
		SyncedEnd:     r.Log.syncedEnd,
		FileBytes:     r.File.found,
		FileSize:      len(r.File.found),
		ReadPos:       r.process.readPos - 1,
		Committed:     -1,
		Cooking:       slices.Clone(r.Kitchen.Cooking),
		Cooked:        slices.Clone(r.Kitchen.Cooked),
		Charges:       slices.Clone(r.Bank.charges),
		Received:      r.Setup.Orders[:r.Shop.received],
		Confirmed:     slices.Clone(r.Shop.Confirmed),
		Tables:        r.DB.snapshot(),
		InTransaction: r.DB.inTransaction(),
	}
	if r.process.isSecondCopy {
		s.First, s.Second = r.frozen, s.First
	}
	if r.Log.segments != nil {
		s.Log = r.Log.read()
	}
	if r.File.handle != nil {
		s.FileSize = int(r.File.size())
	}
	if r.Kafka.cluster != nil {
		s.Topics, s.Committed = r.Kafka.readTopics(), r.Kafka.committed()
	}
	r.snapshots[index] = s
}

var conditions = map[Ending]Condition{
	running: Running, restarting: Exited, Finished: Ended, Waiting: Idle, Failed: Errored,
	Stuck: Running,
}

var faultConditions = map[FaultKind]Condition{Crash: Crashed, PowerCut: PoweredOff, Freeze: Frozen}

func (r *Run) currentCopy() Copy {
	c := Copy{Condition: conditions[r.process.ending], Position: -1}
	if r.process.haltedBy != "" {
		c.Condition = faultConditions[r.process.haltedBy]
	}
	hasMemory := c.Condition != Crashed && c.Condition != Exited
	if consumer := r.Kafka.consumer; consumer != nil && hasMemory {
		c.Position = consumer.Positions[r.Kafka.orders]
	}
	return c
}

func (d *Database) snapshot() (tables []TableSnapshot) {
	for _, name := range d.written[:min(len(d.written), maxTables)] {
		saved, current := d.Saved(name), d.current(name)
		table := TableSnapshot{Name: program.Printable(name)}
		all := saved.Union(current).Items()
		table.More = max(len(all)-maxTableRows, 0)
		for _, item := range all[:len(all)-table.More] {
			key, value := item[0], item[1]
			row := TableRow{Key: program.Printable(key.String()), Value: program.Printable(value.String())}
			// A stored key can be hashed, so Get cannot fail.
			old, wasThere, _ := saved.Get(key)
			_, isThere, _ := current.Get(key)
			row.IsDeleted = !isThere
			row.IsPending = !wasThere || !isThere || old.String() != value.String()
			table.Rows = append(table.Rows, row)
		}
		tables = append(tables, table)
	}
	return tables
}
