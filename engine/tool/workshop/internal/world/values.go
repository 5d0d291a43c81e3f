package world

import (
	"fmt"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"kaenlog/engine/tool/workshop/internal/program"
)

// This file has the values that the services hand to a program. It cannot make or change one. They
// are plain structs, so Starlark's == compares their fields, and they can be keys.

// immutable has the methods of starlark.Value that are the same for all.
type immutable struct{}

func (immutable) Freeze()              {}
func (immutable) Truth() starlark.Bool { return true }

// Order is a customer's order.
type Order struct {
	immutable
	ID       int
	Customer string
	Price    int
}

func (o Order) String() string        { return fmt.Sprintf("order %d", o.ID) }
func (Order) Type() string            { return "order" }
func (o Order) Hash() (uint32, error) { return uint32(o.ID), nil }
func (Order) AttrNames() []string     { return []string{"customer", "id", "price"} }

func (o Order) Attr(name string) (starlark.Value, error) {
	switch name {
	case "id":
		return starlark.MakeInt(o.ID), nil
	case "customer":
		return starlark.String(o.Customer), nil
	case "price":
		return starlark.MakeInt(o.Price), nil
	}
	return nil, noField(o, name)
}

// Record is an order in a topic.
type Record struct {
	immutable
	Offset int64
	Order  Order
}

func (r Record) String() string        { return fmt.Sprintf("%v (offset %d)", r.Order, r.Offset) }
func (Record) Type() string            { return "record" }
func (r Record) Hash() (uint32, error) { return uint32(r.Offset), nil }
func (Record) AttrNames() []string     { return []string{"offset", "order"} }

func (r Record) Attr(name string) (starlark.Value, error) {
	switch name {
	case "offset":
		return starlark.MakeInt64(r.Offset), nil
	case "order":
		return r.Order, nil
	}
	return nil, noField(r, name)
}

// Batch is a batch as its producer sends it.
type Batch struct {
	immutable
	Producer, Sequence, Count int
}

func (Batch) Type() string            { return "batch" }
func (b Batch) Hash() (uint32, error) { return uint32(b.Producer<<16 | b.Sequence), nil }
func (Batch) AttrNames() []string     { return []string{"count", "producer", "sequence"} }

func (b Batch) String() string {
	return fmt.Sprintf("batch (producer %d, sequence %d)", b.Producer, b.Sequence)
}

func (b Batch) Attr(name string) (starlark.Value, error) {
	switch name {
	case "producer":
		return starlark.MakeInt(b.Producer), nil
	case "sequence":
		return starlark.MakeInt(b.Sequence), nil
	case "count":
		return starlark.MakeInt(b.Count), nil
	}
	return nil, noField(b, name)
}

// anyBatch is a Batch or a StoredBatch.
type anyBatch interface{ asSent() Batch }

func (b Batch) asSent() Batch { return b }

// CompareSameType makes a stored batch equal to the batch as it was sent.
func (b Batch) CompareSameType(op syntax.Token, other starlark.Value, _ int) (bool, error) {
	if op != syntax.EQL && op != syntax.NEQ {
		return false, fmt.Errorf("batch %s batch not implemented", op) // as Starlark words it
	}
	isEqual := b == other.(anyBatch).asSent()
	return isEqual == (op == syntax.EQL), nil
}

// StoredBatch is a batch with an offset.
type StoredBatch struct {
	Batch
	Offset int64
}

func (b StoredBatch) AttrNames() []string { return append(b.Batch.AttrNames(), "offset") }

func (b StoredBatch) Attr(name string) (starlark.Value, error) {
	if name == "offset" {
		return starlark.MakeInt64(b.Offset), nil
	}
	value, err := b.Batch.Attr(name)
	if err != nil {
		return nil, noField(b, name)
	}
	return value, nil
}

func noField(v starlark.HasAttrs, name string) error {
	return &program.FieldError{Value: v, Name: name}
}

func listOf[T starlark.Value](items []T) *starlark.List {
	values := make([]starlark.Value, len(items))
	for i, item := range items {
		values[i] = item
	}
	return starlark.NewList(values)
}
