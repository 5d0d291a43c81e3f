package world

import (
	"slices"

	"go.starlark.net/starlark"
)

// Kitchen cooks orders: at once as the object kitchen, or in the background as the object cooks.
type Kitchen struct {
	Cooked        []Order
	Repeats       []Repeat
	Cooking       []Record // oldest first
	HasOverlapped bool     // two different orders have been cooking at once
}

// Repeat is an order that is cooked again.
type Repeat struct {
	Order   Order
	Commits int // how many of Kafka.Commits came before it
}

// finish follows the event in which an order is cooked.
func (r *Run) finish(order Order) {
	k := &r.Kitchen
	if slices.Contains(k.Cooked, order) {
		k.Repeats = append(k.Repeats, Repeat{Order: order, Commits: len(r.Kafka.Commits)})
	}
	k.Cooked = append(k.Cooked, order)
	r.about(order)
	r.noteLastingWork()
}

func (r *Run) cook(args arguments) (starlark.Value, error) {
	order := args.order(0)
	switch {
	case slices.Contains(r.Setup.Uncookable, order):
		r.tell("Cannot cook {0}, and returns False.", "ทำ {0} ไม่ได้ จึงคืน False", order)
		return starlark.False, nil
	case slices.Contains(r.Kitchen.Cooked, order):
		r.tell("Cooks {0} again.", "ทำ {0} ซ้ำ", order)
	default:
		r.tell("Cooks {0}.", "ทำ {0}", order)
	}
	r.finish(order)
	return starlark.True, nil
}

func (r *Run) startCooking(args arguments) (starlark.Value, error) {
	k := &r.Kitchen
	record := args[0].(Record)
	k.Cooking = append(k.Cooking, record)
	if k.Cooking[0] != record {
		k.HasOverlapped = true
	}
	r.noteProgress()
	r.tell("Starts to cook {0}.", "เริ่มทำ {0}", record)
	return starlark.None, nil
}

func (r *Run) waitForCooks(arguments) (starlark.Value, error) {
	k := &r.Kitchen
	if len(k.Cooking) == 0 {
		r.tell("Returns None, because nothing is cooking.", "คืน None เพราะไม่มีงานค้าง")
		return starlark.None, nil
	}
	index := r.offerOvertake()
	done := k.Cooking[index]
	k.Cooking = slices.Delete(k.Cooking, index, index+1)
	r.tell("Returns {0}, which is now cooked.", "ได้ {0} ซึ่งทำเสร็จแล้ว", done)
	r.finish(done.Order)
	return done, nil
}

// offerOvertake returns the index of the record that finishes next.
func (r *Run) offerOvertake() int {
	cooking := r.Kitchen.Cooking
	for i := 1; i < len(cooking); i++ {
		if r.strikes(Overtake, i) {
			r.tellAs(FaultEvent, "Order {0} overtakes order {1}, which is still cooking.",
				"order {0} เสร็จแซง order {1} ซึ่งยังทำอยู่", cooking[i].Order.ID, cooking[0].Order.ID)
			return i
		}
	}
	return 0
}

func (r *Run) dropUnfinishedWork() {
	if dropped := r.Kitchen.Cooking; len(dropped) > 0 {
		r.Kitchen.Cooking = nil
		r.note("The cooks drop {0}.", "พ่อครัวทิ้ง {0} ที่ยังทำไม่เสร็จ", List[Record](dropped))
	}
}
