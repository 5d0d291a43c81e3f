package world

import (
	"slices"

	"go.starlark.net/starlark"
)

// Shop hands the program each of the level's orders once.
type Shop struct {
	Confirmed []Order // each once

	received int
}

func (r *Run) receiveOrder(arguments) (starlark.Value, error) {
	if r.Shop.received < len(r.Setup.Orders) {
		order := r.Setup.Orders[r.Shop.received]
		r.Shop.received++
		r.noteLastingWork()
		r.tell("Returns {0}.", "ได้ {0}", order)
		return order, nil
	}
	if err := r.noteEmptyPoll(); err != nil {
		return nil, err
	}
	r.tell("Returns None, because there is no new order.", "คืน None เพราะไม่มี order ใหม่")
	return starlark.None, nil
}

func (r *Run) confirm(args arguments) (starlark.Value, error) {
	order := args.order(0)
	if !slices.Contains(r.Shop.Confirmed, order) {
		r.Shop.Confirmed = append(r.Shop.Confirmed, order)
		r.noteLastingWork()
	}
	r.tell("Confirms {0} to the customer.", "ยืนยัน {0} กับลูกค้า", order)
	r.about(order)
	return starlark.None, nil
}
