package level

import "kaenlog/engine/tool/workshop/internal/world"

// The orders of the tasks. Their ids do not rise, and two differ in nothing else, so that only the
// id itself can identify an order.
var (
	order17 = world.Order{ID: 17, Customer: "gold", Price: 30}
	order12 = world.Order{ID: 12, Customer: "blue", Price: 50}
	order14 = world.Order{ID: 14, Customer: "gold", Price: 30}
	order21 = world.Order{ID: 21, Customer: "green", Price: 40}

	taskOrders = []world.Order{order17, order12, order14, order21}

	// The shop has sent one order twice.
	taskOrdersWithRepeat = []world.Order{order17, order12, order17, order14}
)

// The orders of the other data. They share no id and no customer with those of the tasks, and take
// three polls.
var (
	order35 = world.Order{ID: 35, Customer: "red", Price: 20}
	order8  = world.Order{ID: 8, Customer: "pink", Price: 45}
	order41 = world.Order{ID: 41, Customer: "red", Price: 20}
	order26 = world.Order{ID: 26, Customer: "red", Price: 15}
	order3  = world.Order{ID: 3, Customer: "teal", Price: 60}
	order19 = world.Order{ID: 19, Customer: "pink", Price: 25}
	order50 = world.Order{ID: 50, Customer: "teal", Price: 10}

	otherOrders = []world.Order{order35, order8, order41, order26, order3, order19, order50}

	// One repeat follows a later order of its customer, and the other comes two polls late.
	otherOrdersWithRepeats = []world.Order{order35, order8, order41, order35, order26, order3, order8}
)

var taskBatches = []world.Batch{
	{Producer: 1, Sequence: 0, Count: 2},
	{Producer: 2, Sequence: 0, Count: 1},
	{Producer: 1, Sequence: 2, Count: 1},
	{Producer: 1, Sequence: 3, Count: 1},
}

// otherBatches have the same two producers, because the tasks let a program name them.
var otherBatches = []world.Batch{
	{Producer: 2, Sequence: 0, Count: 3},
	{Producer: 1, Sequence: 0, Count: 1},
	{Producer: 1, Sequence: 1, Count: 2},
	{Producer: 2, Sequence: 3, Count: 1},
	{Producer: 1, Sequence: 3, Count: 1},
}
