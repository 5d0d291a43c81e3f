package run

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
)

const noError = "NONE"

// results is what the script's clients have got from their last requests, which may still end.
type results struct {
	send    *step.Send      // nil before the first
	batches []*sim.Batch    // of that send or its resend, by partition
	edited  *sim.Request    // instead of send, after the command request
	records []*model.Record // of the last send in Kafka mode, instead of those two
	fetches []fetchResult   // of the last fetch or poll
	lookup  *segment.Lookup // nil unless the last one found a batch

	fetchIsLast bool
	clientError string              // of a commit, a poll without a fetch, or deliver
	call        *step.Call          // of a transactional producer, unless there is a clientError
	polledNone  bool                // the last poll had no partition to fetch from
	revoked     []event.MemberEvent // during the last rebalance or poll
}

// fetchResult is a fetch whose records the consumer has taken up to an offset.
type fetchResult struct {
	*event.Fetch
	end   int64
	lists map[string]string // see list
}

func (r *results) sent(s *step.Send, batches []*sim.Batch) {
	r.send, r.batches, r.fetchIsLast, r.clientError, r.call = s, batches, false, "", nil
	r.edited = nil
}

func (r *results) sentEdited(request *sim.Request) {
	r.sent(nil, request.Batches)
	r.edited = request
}

func (r *results) handed(records []*model.Record) {
	r.sent(nil, nil)
	r.records = records
}

func (r *results) fetched(f *event.Fetch, end int64) {
	r.fetches = append(r.fetches, fetchResult{f, end, map[string]string{}})
	r.fetchIsLast, r.clientError, r.call = true, "", nil
}

func (r *results) called(call *step.Call) {
	r.call = call
	r.clientError = ""
}

// actual returns a value of the last requests, as far as they were for the selected partitions.
func (r *results) actual(name string, selected func(partition string) bool) (string, unknown) {
	if name == "error" && r.clientError != "" {
		return r.clientError, unknown{}
	}
	if c := r.call; name == "error" && c != nil &&
		(c.Kind != event.CallSend || c.Outcome() != noError) {
		return c.Outcome(), unknown{}
	}
	if c := r.call; c != nil && c.Kind == event.CallSend && c.Outcome() != noError {
		if name == "verdict" {
			return noError, unknown{}
		} else if name == "base-offset" {
			return "-1", unknown{}
		}
	}
	if name == "keys" || name == "values" || name == "offsets" || name == "error" && r.fetchIsLast {
		fetches := slices.DeleteFunc(slices.Clone(r.fetches),
			func(f fetchResult) bool { return !selected(f.Partition) })
		if len(fetches) == 0 && (r.fetches != nil || !r.polledNone) {
			return "", unknown{needs: "fetch", elsewhere: r.fetches != nil}
		}
		return fetchValue(fetches, name), unknown{}
	}
	if text, ok := r.ofEdited(name); ok {
		return text, unknown{}
	}
	if r.send != nil && name == "partition" {
		var went syntax.List
		for _, p := range r.send.Placed {
			went.Add(itoa(int64(p.Index)))
		}
		return went.String(), unknown{}
	}
	batches := slices.DeleteFunc(slices.Clone(r.batches),
		func(b *sim.Batch) bool { return !selected(b.Partition.Name()) })
	switch {
	case len(batches) == 0:
		return "", unknown{needs: "send", elsewhere: r.send != nil || r.edited != nil}
	case name == "error":
		return firstUnusual(batches, requestError, noError), unknown{}
	case name == "verdict":
		return firstUnusual(batches, (*sim.Batch).Verdict, producer.Append.String()), unknown{}
	}
	return itoa(batches[0].Result.BaseOffset), unknown{}
}

// ofEdited returns a value of an edited frame, unless it is the same as for a send of its batches.
func (r *results) ofEdited(name string) (text string, ok bool) {
	switch e := r.edited; {
	case e == nil:
		return "", false
	case name == "partition":
		var went syntax.List
		for _, b := range e.Batches {
			for range b.Records.Count() {
				went.Add(itoa(int64(b.Partition.Index)))
			}
		}
		return went.String(), true
	case len(e.Batches) > 0 && e.Edited.Err == kerr.None:
		return "", false
	case name == "error":
		return syntax.ProduceResult(e.Body(), e.Edited.Err), true
	case name == "verdict":
		return noError, true
	default: // base-offset
		return "-1", len(e.Batches) == 0
	}
}

// isOfCallbacks reports whether an expectation is about a send in Kafka mode.
func (r *results) isOfCallbacks(name string) bool {
	return r.records != nil && (name == "verdict" || name == "base-offset" || name == "partition" ||
		name == "error" && r.clientError == "" && !r.fetchIsLast)
}

// ofCallbacks returns a value of that send, as far as it has got.
func (q *query) ofCallbacks() (string, unknown) {
	records := slices.DeleteFunc(slices.Clone(q.last.records),
		func(r *model.Record) bool { return q.name != "partition" && !q.selectsRecord(r) })
	switch q.operations += int64(len(q.last.records)); {
	case len(records) == 0:
		return "", unknown{needs: "send", elsewhere: true}
	case q.name == "error":
		return firstUnusual(records, q.callbackError, noError), unknown{}
	case q.name == "verdict":
		return firstUnusual(records, lastVerdict, producer.Append.String()), unknown{}
	case q.name == "base-offset":
		return itoa(records[0].CallbackOffset()), unknown{}
	}
	for _, r := range records {
		if r.Partition != nil {
			q.list.Add(itoa(int64(r.Partition.Index)))
		} else if !r.Failed() && !r.Abandoned {
			return "", unknown{awaits: errNotPlaced}
		}
	}
	return q.list.String(), unknown{}
}

// callbackError names an exception as Java does, unless the script expects it by its code.
func (q *query) callbackError(r *model.Record) string {
	switch {
	case r.Abandoned:
		return syntax.ErrorLost
	case r.Callback == nil:
		return syntax.ErrorPending
	case !r.Failed():
		return noError
	case syntax.CodeName(r.Callback.Exception.Err) == q.want.Text && q.want.Text != noError:
		return q.want.Text
	}
	return r.Callback.Exception.Name
}

func lastVerdict(r *model.Record) string {
	if r.Batch == nil || r.Batch.Verdict == "" {
		return noError
	}
	return r.Batch.Verdict
}

func requestError(b *sim.Batch) string { return syntax.ProduceResult(b.Body(), b.Result.Code) }

func fetchValue(fetches []fetchResult, name string) string {
	if name == "error" {
		return firstUnusual(fetches,
			func(f fetchResult) string { return syntax.Result(f.State, f.Err) }, noError)
	}
	var all syntax.List
	for _, f := range fetches {
		if items := f.list(name); items != "" {
			all.Add(items)
		}
	}
	return all.String()
}

// list returns the keys, values or offsets that the application has got. It parses them only once.
func (f fetchResult) list(name string) string {
	if text, ok := f.lists[name]; ok || f.State != event.Done {
		return text
	}
	var all syntax.List
	for r := range f.Records(f.end) {
		switch {
		case r.IsMarker || r.IsDropped:
		case name == "keys":
			all.Add(literal.Quote(r.Key))
		case name == "values":
			all.Add(literal.Quote(r.Value))
		default:
			all.Add(itoa(r.Offset))
		}
	}
	f.lists[name] = all.String()
	return all.String()
}

// firstUnusual returns the first result that is not the usual one, so that none can go unnoticed.
func firstUnusual[T any](all []T, result func(T) string, usual string) string {
	for _, one := range all {
		if text := result(one); text != usual {
			return text
		}
	}
	return usual
}

// lookupValue returns one of the values that expect can check.
func lookupValue(k segment.Lookup, name string) int64 {
	switch name {
	case "batch-bytes":
		return int64(len(k.Batch))
	case "index-entries":
		return int64(len(k.Entries))
	}
	return event.BytesRead(k)
}
