// Package storytest reads a story's JSON as a page would, and compares it with a broker's files. It
// shares no code with package story.
package storytest

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"kaenlog/engine/batch"
)

// Story is the field "story" of a result.
type Story struct {
	Setup    []Change
	Steps    [][]Event
	Complete bool
}

// Event is an event. Null is a field's zero value.
type Event struct {
	ID, Request, Cause          int
	TimeMs                      json.Number
	Kind, From, To, Fate, Error string
	Partitions, Records         []string
	Label, Text                 string
	Weight                      int
	Key                         bool
	Changes                     []Change
}

// Change is a change.
type Change struct {
	Table, ID string
	Set       Row
}

// Row is a row of a table.
type Row map[string]any

// Text returns a field as text, whatever its type.
func (r Row) Text(field string) string { return fmt.Sprint(r[field]) }

// Data returns a record's key or value as a string of its own bytes, or nil for null.
func (r Row) Data(field string) any {
	if digits, ok := r[field+"Hex"].(string); ok {
		data, _ := hex.DecodeString(digits) // wrong digits then differ from the file
		return string(data)
	}
	return r[field]
}

// State holds the rows by table and id.
type State map[string]map[string]Row

// Parse reads the story at the start of data.
func Parse(t testing.TB, data []byte) (s Story) {
	t.Helper()
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	if err := decoder.Decode(&s); err != nil {
		t.Fatal(err)
	}
	return s
}

// Apply applies changes.
func (s State) Apply(changes []Change) {
	for _, c := range changes {
		switch {
		case c.Set == nil:
			delete(s[c.Table], c.ID)
		case s[c.Table] == nil:
			s[c.Table] = map[string]Row{c.ID: maps.Clone(c.Set)}
		case s[c.Table][c.ID] == nil:
			s[c.Table][c.ID] = maps.Clone(c.Set)
		default:
			maps.Copy(s[c.Table][c.ID], c.Set)
		}
	}
}

// Where returns the rows of a table that have this value in a field.
func (s State) Where(table, field, value string) (rows []Row) {
	for _, r := range s[table] {
		if r[field] == value {
			rows = append(rows, r)
		}
	}
	return rows
}

// references says in which table a field's value is an id.
var references = map[string]string{"actor": "actors", "producer": "actors", "leader": "actors",
	"from": "actors", "to": "actors", "topic": "topics", "partition": "partitions",
	"replica": "replicas", "segment": "segments", "batch": "batches", "record": "records",
	"found": "batches", "transaction": "transactions"}

// Replay applies a story, and calls check with the state after each step. It returns the first
// event that is malformed, or the first error of check.
func (s Story) Replay(check func(step int, state State) error) error {
	state, events := State{}, []Event{{}}
	answered := map[int]bool{}
	state.Apply(s.Setup)
	for step, list := range s.Steps {
		for _, e := range list {
			state.Apply(e.Changes)
			err := cmp.Or(e.checkLinks(events, answered), e.checkReferences(state), state.checkGroups(),
				state.checkTransactions())
			if events = append(events, e); err != nil {
				return fmt.Errorf("step %d, event %d (%s): %w", step, e.ID, e.Text, err)
			}
		}
		if err := cmp.Or(checkKey(list), check(step, state)); err != nil {
			return fmt.Errorf("after step %d: %w", step, err)
		}
	}
	return nil
}

// checkKey checks that a step's only key event is the last of its heaviest, and is not routine.
func checkKey(step []Event) error {
	key := 0
	for i, e := range step {
		if e.Weight >= step[key].Weight {
			key = i
		}
	}
	for i, e := range step {
		if e.Key != (i == key) || e.Weight < 0 || e.Key && e.Weight == 0 {
			return fmt.Errorf("event %d (%s) has weight %d and key %t", e.ID, e.Text, e.Weight, e.Key)
		}
	}
	return nil
}

// checkLinks checks an event against the earlier ones, which are indexed by id.
func (e Event) checkLinks(earlier []Event, answered map[int]bool) error {
	isResponse := strings.HasPrefix(e.To, "producer:") || strings.HasPrefix(e.To, "consumer:") ||
		e.Kind == "write-marker" && e.To == "coordinator:" ||
		e.Kind == "check-txn" && e.From == "coordinator:" ||
		e.Kind == "replica-fetch" && earlier[len(earlier)-1].Kind == e.Kind &&
			earlier[len(earlier)-1].Request == 0
	switch {
	case e.ID != len(earlier) || e.Request >= e.ID || e.Cause >= e.ID:
		return fmt.Errorf("out of order: request %d, cause %d", e.Request, e.Cause)
	case (e.To == "") != (e.Fate == ""), e.Fate == "error" && e.Error == "":
		return fmt.Errorf("to %q with the fate %q and the error %q", e.To, e.Fate, e.Error)
	case e.Cause > 0 && earlier[e.Cause].To == "":
		return fmt.Errorf("its cause %d is no message", e.Cause)
	case isResponse != (e.Request > 0):
		return fmt.Errorf("it has the request %d", e.Request)
	case !isResponse:
		return nil
	}
	r := earlier[e.Request]
	if r.Kind != e.Kind || r.From != e.To || r.To != e.From || r.Request != 0 || r.Fate == "dropped" ||
		r.Fate == "held" || answered[r.ID] {
		return fmt.Errorf("it does not answer %+v", r)
	}
	answered[r.ID] = true
	return nil
}

func (e Event) checkReferences(state State) (err error) {
	need := func(table string, ids ...string) {
		for _, id := range ids {
			if id != "" && state[table][id] == nil {
				err = fmt.Errorf("there is no row %s in %s", id, table)
			}
		}
	}
	need("actors", e.From, e.To)
	need("partitions", e.Partitions...)
	need("records", e.Records...)
	for _, c := range e.Changes {
		for field, value := range state[c.Table][c.ID] {
			if id, ok := value.(string); ok && references[field] != "" {
				need(references[field], id)
			}
		}
	}
	return err
}

// CheckTranslation checks that two stories differ only in their words, and that every event has a
// label and a sentence in each language.
func CheckTranslation(english, thai Story) error {
	en, th := slices.Concat(english.Steps...), slices.Concat(thai.Steps...)
	if len(en) != len(th) {
		return fmt.Errorf("%d events in English, %d in Thai", len(en), len(th))
	}
	for i, e := range en {
		o := th[i]
		isThai := strings.ContainsFunc(o.Text, func(r rune) bool { return unicode.Is(unicode.Thai, r) })
		if e.Label == "" || o.Label == "" || !strings.HasSuffix(e.Text, ".") ||
			!isThai || strings.Contains(e.Text+"."+o.Text, "  ") {
			return fmt.Errorf("event %d is %q, %q in English and %q, %q in Thai", e.ID, e.Label, e.Text,
				o.Label, o.Text)
		}
		sameChanges := len(e.Changes) == len(o.Changes)
		o.Label, o.Text, o.Changes, e.Changes = e.Label, e.Text, nil, nil
		if !sameChanges || !reflect.DeepEqual(e, o) {
			return fmt.Errorf("event %d is %+v in English, and %+v in Thai", e.ID, e, o)
		}
	}
	return nil
}

// CheckFiles compares a replica's segments, batches and intact copies with its directory. While a
// swap is interrupted, the old segments count, even under the name .deleted.
func (s State) CheckFiles(replica string, files map[string][]byte) error {
	var got, want []string
	for name, data := range files {
		if name = strings.TrimSuffix(name, ".deleted"); strings.HasSuffix(name, ".log") {
			want = append(want, describeFile(name, data)...)
		}
	}
	for _, segment := range s.Where("segments", "replica", replica) {
		got = append(got, fmt.Sprintf("%s: %v bytes", segment["file"], segment["size"]))
	}
	damaged := map[string]bool{}
	for _, c := range s.Where("copies", "replica", replica) {
		b, r := s["batches"][c.Text("batch")], s["records"][c.Text("record")]
		switch c["standing"] {
		case "cached", "synced":
			got = append(got, fmt.Sprintf("%s: batch at %v: offset %v: %v=%v, marker %v",
				s["segments"][b.Text("segment")]["file"], b["pos"], c["offset"], r.Data("key"),
				r.Data("value"), r["marker"]))
		case "torn", "corrupt", "stranded":
			damaged[b.Text("pos")+b.Text("segment")] = true
		default:
			if b != nil {
				return fmt.Errorf("%s: the copy %v is still in a batch", replica, c)
			}
		}
	}
	for _, b := range s.Where("batches", "replica", replica) {
		if !damaged[b.Text("pos")+b.Text("segment")] {
			got = append(got, fmt.Sprintf("%s: batch at %v: %v bytes, %v..%v, epoch %v",
				s["segments"][b.Text("segment")]["file"], b["pos"], b["size"], b["baseOffset"],
				b["lastOffset"], b["epoch"]))
		}
	}
	slices.Sort(got)
	if slices.Sort(want); !slices.Equal(got, want) {
		return fmt.Errorf("%s has\n%s\nbut its files have\n%s", replica, strings.Join(got, "\n"),
			strings.Join(want, "\n"))
	}
	return s.checkOutcomes(replica, files)
}

// intactBatches yields a segment's batches by position, up to the first that is damaged.
func intactBatches(name string, data []byte) iter.Seq2[int64, batch.Batch] {
	return func(yield func(int64, batch.Batch) bool) {
		next, _ := strconv.ParseInt(strings.TrimSuffix(name, ".log"), 10, 64)
		limit := next + math.MaxInt32 // an index entry has 32 bits for the offset
		for pos := int64(0); int64(len(data))-pos >= batch.HeaderSize; {
			b := batch.Batch(data[pos:])
			if b.Size() < batch.HeaderSize || b.Size() > int64(len(b)) {
				return
			}
			if b = b[:b.Size()]; batch.CheckStored(b) != nil ||
				b.BaseOffset() < next || b.LastOffset() > limit || !yield(pos, b) {
				return
			}
			pos, next = pos+b.Size(), b.LastOffset()+1
		}
	}
}

// describeFile lists a segment's intact batches and their records.
func describeFile(name string, data []byte) []string {
	lines := []string{fmt.Sprintf("%s: %d bytes", name, len(data))}
	for pos, b := range intactBatches(name, data) {
		lines = append(lines, fmt.Sprintf("%s: batch at %d: %d bytes, %d..%d, epoch %d", name, pos,
			len(b), b.BaseOffset(), b.LastOffset(), b.LeaderEpoch()))
		for it := b.Records(); it.Next(); {
			r := it.Record()
			key, value, marker := text(r.Key), text(r.Value), any(nil)
			if b.IsControl() {
				key, value, marker = nil, nil, markerOf(r)
			}
			lines = append(lines, fmt.Sprintf("%s: batch at %d: offset %d: %v=%v, marker %v", name, pos,
				b.OffsetOf(r), key, value, marker))
		}
	}
	return lines
}

func text(data []byte) any {
	if data == nil {
		return nil
	}
	return string(data)
}
