package transcript

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// Disk reads what show prints of the files. Those are not in the model: show is for looking at the
// bytes themselves, also when they are damaged.
type Disk interface {
	ReadFile(l *model.Log, name string) ([]byte, error)
	Files(*model.Log) ([]vfs.Entry, error)
	Index(l *model.Log, segment int64) ([]segment.IndexEntry, error)
	Epochs(*model.Log) (replica.Epochs, error)
	OffsetsLog() ([]event.OffsetsRecord, error)
	TransactionsLog() ([]event.StoredTransaction, error)
}

// Show prints what a show command asks for, unless that is a batch: see ShowBatch.
//
// Errors: the disk's; a log cannot be opened.
func (w *Writer) Show(disk Disk) error {
	if w == nil {
		return nil
	}
	l := w.target()
	switch what := w.step.command.Get("argument").Text; {
	case (what == "log" || what == "files") && len(l.Segments) == 0:
		w.printAt(l, "broker", noFiles)
	case what == "log":
		return w.showLog(disk, l)
	case what == "files":
		return w.showFiles(disk, l)
	case what == "index":
		return w.showIndex(disk, l)
	case what == "replicas":
		return w.showReplicas(disk, l.Partition)
	case what == "partitions":
		return w.showPartitions()
	case what == "offsets":
		return w.showOffsets(disk)
	case what == "transactions":
		return w.showTransactions(disk)
	case what == "groups":
		w.showGroups()
	case what == "consumers":
		w.showConsumers()
	default:
		w.showProducers(l)
	}
	return nil
}

func (w *Writer) showLog(disk Disk, r *model.Log) error {
	var list jsonenc.Array
	outcomes, err := w.storedOutcomes(disk, r)
	if err != nil {
		return err
	}
	for _, segment := range r.Files() {
		data, err := disk.ReadFile(r, segment.Name())
		if err != nil {
			return err
		}
		w.printAt(r, "segment", segmentSize, segment.Name(), segment.Size)
		table := newTable("rrrrrll", "pos", "size", "offsets", "producer", "seq", "state", "records")
		for pos, b := range Batches(data) {
			outcome := isolation.None
			if len(outcomes) > 0 && batch.CheckStored(b) == nil {
				outcome, outcomes = outcomes[0], outcomes[1:]
			}
			if table.Add(w.logRow(segment, pos, b, outcome)...); w.json {
				list.Add(storedJSON(segment, pos, b, outcome))
			}
			if w.overflows(table.Size() + len(list)) {
				return nil
			}
		}
		if len(data) > 0 {
			w.printTable(table)
		}
	}
	o := jsonenc.Object{"batches", list}
	if w.model.HasTransactions {
		offsets := r.Bounds()
		w.printAt(r, "broker", hasStable, r.LastStable, offsets.HighWatermark)
		o = append(o, "lastStable", r.LastStable)
	}
	w.describeAt(r.Partition, "log", func() jsonenc.Object { return o })
	return nil
}

// storedOutcomes returns the outcome of each intact batch in the files, if there are transactions.
func (w *Writer) storedOutcomes(disk Disk, r *model.Log) ([]isolation.Outcome, error) {
	if !w.model.HasTransactions {
		return nil, nil
	}
	var intact []batch.Batch
	for _, segment := range r.Files() {
		data, err := disk.ReadFile(r, segment.Name())
		if err != nil {
			return nil, err
		}
		for _, b := range Batches(data) {
			if batch.CheckStored(b) == nil {
				intact = append(intact, b)
			}
		}
	}
	return isolation.Outcomes(intact), nil
}

func storedJSON(segment event.Segment, pos int, b batch.Batch,
	of isolation.Outcome) jsonenc.Object {
	o := jsonenc.Object{"file", segment.Name(), "pos", pos, "size", len(b)}
	if batch.CheckStored(b) != nil {
		return append(o, "damaged", true)
	}
	o = append(o, "damaged", false, "baseOffset", b.BaseOffset(), "lastOffset", b.LastOffset())
	if marker := isolation.OfMarker(b); marker != isolation.None {
		return append(o, "marker", event.Decision(marker == isolation.Committed))
	} else if of != isolation.None {
		return append(o, "outcome", string(of))
	}
	return o
}

func (w *Writer) logRow(segment event.Segment, pos int, b batch.Batch,
	of isolation.Outcome) []string {
	row := []string{itoa(int64(pos)), itoa(int64(len(b))), "-", "-", "-", w.say(stateSynced), ""}
	if err := batch.CheckStored(b); err != nil {
		row[5], row[6] = w.say(stateDamaged), w.say(batchIs, w.say(defects[event.DefectOf(err)]))
		return row
	}
	row[2] = itoa(b.BaseOffset()) + ".." + itoa(b.LastOffset())
	if b.IsControl() {
		row[3] = itoa(b.ProducerID())
	} else if b.HasProducerID() {
		row[3], row[4] = itoa(b.ProducerID()), producer.Range(b.BaseSequence(), b.LastSequence())
	}
	if int64(pos+len(b)) > segment.Synced {
		row[5] = "page cache"
	}
	var records []string
	for it := b.Records(); it.Next(); {
		text := syntax.RecordText(it.Record().Key, it.Record().Value)
		if b.IsControl() {
			text = "(" + event.Decision(isolation.OfMarker(b) == isolation.Committed) + " marker)"
		} else if b.Count() <= b.LastOffsetDelta() { // compaction has left gaps
			text = itoa(b.OffsetOf(it.Record())) + ":" + text
		}
		records = append(records, text)
	}
	if b.Count() == 0 {
		records = append(records, w.say(batchIsEmpty))
	}
	if of != isolation.None {
		records = append(records, "("+string(of)+")")
	}
	if w.model.IsReplicated() {
		records = append(records, "(epoch "+itoa(int64(b.LeaderEpoch()))+")")
	}
	row[6] = strings.Join(records, " ")
	return row
}

func (w *Writer) showFiles(disk Disk, r *model.Log) error {
	files, err := disk.Files(r)
	table := newTable("lrl", "file", "bytes")
	for _, f := range files {
		row := []string{f.Name, itoa(f.Size), ""}
		if n := r.Active().Unsynced(); n > 0 && f.Name == r.Active().Name() {
			row[2] = w.say(unsyncedBytes, n)
		}
		table.Add(row...)
	}
	w.printTableOf(r.Partition, table)
	return err
}

func (w *Writer) showIndex(disk Disk, r *model.Log) error {
	for _, each := range r.Files() {
		entries, err := disk.Index(r, each.Base)
		if err != nil {
			return err
		}
		w.printAt(r, "index", indexEntries, segment.FileName(each.Base, segment.IndexSuffix),
			len(entries))
		table := newTable("rrr", "offset", "relative", "pos")
		for _, e := range entries {
			table.Add(itoa(e.Offset), itoa(e.Offset-each.Base), itoa(e.Pos))
		}
		if len(entries) > 0 {
			w.printTable(table)
		}
	}
	return nil
}

// showProducers lists the script's producers, and the old ids that the broker still remembers.
func (w *Writer) showProducers(r *model.Log) {
	if len(w.model.Producers) == 0 {
		w.print("producer", noProducers)
		return
	}
	table := newTable("lrrrl", "producer", "acks", "id", "next seq", "window")
	listed := map[int64]bool{}
	for _, p := range w.model.Producers {
		row := []string{p.Name, narration.Acks(p.Acks), "-", "-", "-"}
		if p.Killed {
			row[0] += ",killed"
		}
		if id := p.ID; p.Idempotent() {
			row[2], row[3], listed[id] = itoa(id), itoa(int64(p.NextSequence(r.Partition))), true
			if r.Up {
				row[4] = window(r, id)
			}
		}
		table.Add(row...)
	}
	if !r.Up {
		w.printAt(r, "broker", noWindows)
	} else {
		for _, id := range r.ProducerIDs {
			if !listed[id] {
				table.Add("-", "-", itoa(id), "-", window(r, id))
			}
		}
	}
	w.printTableOf(r.Partition, table)
}

func (w *Writer) showReplicas(disk Disk, p *model.Partition) error {
	table := newTable("lllrrrll", "broker", "state", "ISR", "start", "HW", "end", "epochs", "log")
	for _, n := range w.model.Brokers {
		r := p.Replicas[n.ID]
		log, err := w.logColumns(r)
		epochs, epochsErr := disk.Epochs(r)
		if err := errors.Join(err, epochsErr); err != nil {
			return err
		}
		role, inSync := "follower", "-"
		if r.Leads() {
			role = "leader"
		} else if r.IsZombie() {
			role = "stale-leader"
		}
		if p.ISR.Has(n.ID) {
			inSync = "in"
		} else if p.ELR.Has(n.ID) {
			inSync = "ELR"
		}
		var starts syntax.List
		for _, e := range epochs {
			starts.Add(e.String())
		}
		table.Add(n.Name, strings.Join(append([]string{role}, troubles(n)...), ","), inSync,
			log[0], log[1], log[2], starts.String(), log[3])
		if w.overflows(table.Size()) {
			return nil
		}
	}
	w.printTableOf(p, table)
	return nil
}

// showPartitions prints one row for each target.
func (w *Writer) showPartitions() error {
	table := newTable("llrlrrrl", "partition", "leader", "epoch", "ISR", "start", "HW", "end", "log")
	for _, r := range w.step.targets {
		row, err := w.logColumns(r)
		if err != nil {
			return err
		}
		p, leader := r.Partition, r.Partition.Leader
		state := strings.Join(append([]string{leader.Name}, troubles(leader.Broker)...), ",")
		if p.Leaderless {
			state = p.LeaderName()
		}
		isr := cmp.Or(p.ISR.String(), "-")
		if p.ELR != 0 {
			isr += " (ELR " + p.ELR.String() + ")"
		}
		table.Add(slices.Concat([]string{p.Name, state, itoa(int64(p.Epoch)), isr}, row)...)
		if w.overflows(table.Size()) {
			return nil
		}
	}
	w.printTable(table)
	return nil
}

// logColumns returns a replica's log start, high watermark, log end and values.
func (w *Writer) logColumns(l *model.Log) ([]string, error) {
	var values syntax.List
	for c := range l.Values() {
		values.Add(literal.Quote(c.Record.Value))
		if w.overflows(values.Len()) {
			break
		}
	}
	return []string{itoa(l.Start), itoa(l.HighWatermark), itoa(l.End), values.String()}, l.Err()
}

func troubles(n *model.Broker) (all []string) {
	if !n.Up {
		all = append(all, "down")
	}
	if n.Isolated {
		all = append(all, "isolated")
	}
	if n.IsSlow() {
		all = append(all, "slow")
	}
	if n.Stopping {
		all = append(all, "stopping")
	}
	if n.Fenced {
		all = append(all, "fenced")
	}
	return all
}
