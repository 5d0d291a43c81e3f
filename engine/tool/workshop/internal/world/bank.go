package world

import (
	"slices"

	"go.starlark.net/starlark"
)

// Bank charges for orders, and remembers idempotency keys for ever.
type Bank struct {
	Charged []Order
	Ignored []Order // because the bank had seen their keys

	keys    []string // as text, which is how they would reach a real bank
	charges []Charge // as Charged
}

// Charge is an order that the bank has charged for.
type Charge struct {
	Order Order
	Key   string // "" for none
}

func (r *Run) charge(args arguments) (starlark.Value, error) {
	order := args.order(0)
	key, err := r.copyOf(args[1])
	if err != nil {
		return nil, err
	}
	dropsRequest, dropsResponse := r.offerTimeout()
	if dropsRequest {
		r.tell("Times out and returns False. The bank does not charge {0}.",
			"timeout จึงคืน False และธนาคารไม่ได้ตัดเงิน {0}", order)
		return starlark.False, nil
	}
	result := starlark.Bool(!dropsResponse)
	b := &r.Bank
	charge := Charge{Order: order}
	switch {
	case key == starlark.None:
		r.tell("The bank charges {0}. The call returns {1}.",
			"ธนาคารตัดเงิน {0} และคำสั่งคืน {1}", order, result)
	case slices.Contains(b.keys, key.String()):
		b.Ignored = append(b.Ignored, order)
		r.tell("The bank has seen the key {2}, so it does not charge {0}. The call returns {1}.",
			"ธนาคารเคยเห็น key {2} แล้ว จึงไม่ตัดเงิน {0} และคำสั่งคืน {1}", order, result, key)
		r.about(order)
		return result, nil
	default:
		b.keys = append(b.keys, key.String())
		charge.Key = key.String()
		r.tell("The key {2} is new, so the bank charges {0}. The call returns {1}.",
			"key {2} เป็น key ใหม่ ธนาคารจึงตัดเงิน {0} และคำสั่งคืน {1}", order, result, key)
	}
	r.about(order)
	b.Charged = append(b.Charged, order)
	b.charges = append(b.charges, charge)
	return result, nil
}
