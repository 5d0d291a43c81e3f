package world

// This file has the subjects of a verdict that no event has. The picture marks them at the end of a
// failure.

// Missing is an order that is not where the goal wants it.
type Missing struct {
	Order Order
	Place string // Cooked, Charged, Confirmed, or the name of a topic
}

// The places of a Missing that are not topics. No topic has a space in its name.
const (
	Cooked    = "the kitchen"
	Charged   = "the bank"
	Confirmed = "the shop"
)

// MissingRow is a row that a table should have.
type MissingRow struct {
	Table string
	Key   string // as a TableRow has it
}

// RowKey is the key of a row that is there, as a TableRow has it.
type RowKey string

// CommittedOffset is the group's committed offset, whether or not it has one.
type CommittedOffset struct{}
