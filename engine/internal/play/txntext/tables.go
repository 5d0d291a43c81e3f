package txntext

import (
	"strconv"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfmt"
)

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// States lists transactional ids. Once a transaction is decided, its partitions are those that lack
// their marker.
func States(all []txn.Description, nowMs int64) *textfmt.Table {
	table := &textfmt.Table{Align: "llrrrl"}
	table.Add("id", "state", "producer", "epoch", "timeout", "partitions")
	for _, t := range all {
		left := "-"
		if t.State == txn.Ongoing {
			left = narration.Duration(t.StartMs + int64(t.TimeoutMs) - nowMs)
		}
		table.Add(t.ID, string(t.State), itoa(t.Producer.ID), itoa(int64(t.Producer.Epoch)), left,
			join(Names(t.Partitions)))
	}
	return table
}

// Log lists the records of the coordinator's log.
func Log(records []sim.StoredTransaction) *textfmt.Table {
	table := &textfmt.Table{Align: "rllrrl"}
	table.Add("offset", "id", "state", "producer", "epoch", "partitions")
	for _, t := range records {
		table.Add(itoa(t.LogOffset), t.ID, string(t.State), itoa(t.Producer.ID),
			itoa(int64(t.Producer.Epoch)), join(Names(t.Partitions)))
	}
	return table
}
