package model_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/types"
	"reflect"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// known are the types that a file may name, and constants the values.
var (
	known = []any{event.ClusterCreated{}, event.TopicCreated{}, event.PartitionCreated{},
		event.Elected{}, event.Starting{}, event.Started{}, event.PowerCut{}, event.LogState{},
		event.Damaged{}, event.Rewritten{}, event.Message{}, event.ProducerStarted{},
		event.RecordsQueued{}, event.BatchCreated{}, event.Produce{}, event.ConsumerStarted{},
		event.Polled{}, event.Processed{}, event.Commit{}, event.GroupChanged{}, event.JoinGroup{},
		event.CoordinatorRestarted{}, event.TxnMessage{}, event.TxnChanged{}, trace.Assigned{},
		trace.Written{}, trace.Synced{}, trace.Published{}, trace.Rolled{}, trace.SegmentDeleted{},
		trace.Truncated{}, replica.Copying{}}
	constants = map[string]any{"true": true, "Dropped": event.Dropped,
		"WriteMarker": event.WriteMarker, "MemberAdded": group.MemberAdded,
		"MemberRemoved": group.MemberRemoved, "RebalanceStarted": group.RebalanceStarted,
		"Assigned": group.Assigned}
)

// parseEvent reads "[BROKER] [PARTITION] Type{Field: value}". The last part is a Go literal that
// may also name promoted fields. A LogState stands for a Paused event that lists it. It panics on a
// mistake.
func parseEvent(line string) (e event.Event) {
	defer func() {
		if why := recover(); why != nil {
			panic(fmt.Sprintf("%s: %v", line, why))
		}
	}()
	words := strings.Fields(line[:strings.Index(line, "{")])
	for _, word := range words[:len(words)-1] {
		if len(word) == 1 {
			e.Broker = word
		} else {
			e.Partition = word
		}
	}
	literal, err := parser.ParseExpr(words[len(words)-1] + line[strings.Index(line, "{"):])
	if err != nil {
		panic(err)
	}
	assign(reflect.ValueOf(&e.What).Elem(), literal)
	if state, ok := e.What.(event.LogState); ok {
		state.Broker, state.Partition = e.Broker, e.Partition
		return event.Event{What: event.Paused{}, Logs: []event.LogState{state}}
	}
	return e
}

func assign(to reflect.Value, from ast.Expr) {
	literal, isComposite := from.(*ast.CompositeLit)
	switch {
	case !isComposite:
		to.Set(reflect.ValueOf(scalar(types.ExprString(from))).Convert(to.Type()))
	case to.Kind() == reflect.Interface:
		value := reflect.New(typeNamed(types.ExprString(literal.Type))).Elem()
		assign(value, literal)
		to.Set(value)
	case to.Kind() == reflect.Slice:
		to.Set(reflect.MakeSlice(to.Type(), len(literal.Elts), len(literal.Elts)))
		for i, item := range literal.Elts {
			assign(to.Index(i), item)
		}
	default:
		for _, item := range literal.Elts {
			pair := item.(*ast.KeyValueExpr)
			assign(to.FieldByName(types.ExprString(pair.Key)), pair.Value)
		}
	}
}

func scalar(text string) any {
	if n, err := strconv.ParseInt(text, 0, 64); err == nil {
		return n
	} else if s, err := strconv.Unquote(text); err == nil {
		return s
	}
	return constants[text]
}

func typeNamed(name string) reflect.Type {
	for _, value := range known {
		if t := reflect.TypeOf(value); t.Name() == name {
			return t
		}
	}
	panic(fmt.Sprintf("add %s to the known types", name))
}
