package kafkaapi

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/txn"
)

// narratedTransactions plays a commit, a fenced producer, a timeout, an abort and an expiry.
func narratedTransactions(t *testing.T, thai bool) string {
	f := startGroups(t, "transactional.id.expiration.ms=1h")
	f.Broker.cfg.Thai = thai
	zombie := f.transactor("till-1", txn.V2)
	zombie.write(0, "tea")
	zombie.write(1, "rice")
	zombie.commitOffset(2, 7)
	f.committedValues(0)
	f.committedValues(0) // says nothing new
	zombie.end(true)
	f.committedValues(0)

	zombie.write(0, "soup")
	p := &transactor{f: f, id: "till-1", protocol: txn.V1}
	p.init(txn.NoProducer)
	p.init(txn.NoProducer)
	zombie.write(0, "late")
	zombie.end(true)

	p.produce(0, "not added")
	p.write(0, "forgotten")
	p.send(p.abortRequest("t"))
	f.pass(60_001)
	p.Epoch++
	p.protocol = txn.V2
	p.end(false)
	f.pass(2 * 60 * 60_000)
	return strings.ReplaceAll(f.narration.String(), fmt.Sprint(p.ID), "ID")
}

func TestABeginnerCanFollowATransaction(t *testing.T) {
	const want = `
till-1    a producer starts with id ID, epoch 0
till-1    a transaction begins in t-0
t-0       till sends 1 record, seq 0..0, in a transaction, 71 bytes, acks=all → APPEND at
	offset 0: seq 0 is the next one expected
till-1    the transaction adds t-1
t-1       till sends 1 record, seq 0..0, in a transaction, 72 bytes, acks=all → APPEND at
	offset 0: seq 0 is the next one expected
till-1    the transaction adds __consumer_offsets-0
till-1    the offsets of group g in t-2 are pending until the transaction ends
t-0       till gets nothing: read_committed stops at offset 0, where a transaction is still open
till-1    the producer commits; the decision is stored, and a marker with epoch 1 goes to
	t-0..1, __consumer_offsets-0
till-1    the transaction is committed: read_committed consumers may read its records
till-1    a transaction begins in t-0
t-0       till sends 1 record, epoch 1, seq 0..0, in a transaction, 72 bytes, acks=all →
	APPEND at offset 2: seq 0 is the next one expected
till-1    InitProducerId fences epoch 1, and aborts its transaction; the decision is stored,
	and a marker with epoch 2 goes to t-0
till-1    the transaction is aborted: read_committed consumers skip its records
till-1    till sends InitProducerId → CONCURRENT_TRANSACTIONS: the last transaction's markers
	are being written; try again
till-1    a producer starts with id ID, epoch 3; any earlier one is fenced
t-0       till sends 1 record, epoch 1, seq 1..1, in a transaction, 72 bytes, acks=all →
	INVALID_PRODUCER_EPOCH: the producer has epoch 1, and the partition has seen 2
till-1    till sends EndTxn, epoch 1 → PRODUCER_FENCED: the transactional id has another epoch
t-0       till sends 1 record, epoch 3, seq 0..0, in a transaction, 77 bytes, acks=all →
	TRANSACTION_ABORTABLE: the partition was not added to the transaction
till-1    a transaction begins in t-0
t-0       till sends 1 record, epoch 3, seq 0..0, in a transaction, 77 bytes, acks=all →
	APPEND at offset 4: seq 0 is the next one expected
t-0       till sends an abort marker for producer id ID, epoch 3 → APPEND at offset 5
till-1    the transaction has timed out after 60000 ms, so the broker aborts it; the decision
	is stored, and a marker with epoch 4 goes to t-0
till-1    the transaction is aborted: read_committed consumers skip its records
till-1    the producer aborts; no partition needs a marker
till-1    the transaction is aborted: read_committed consumers skip its records
till-1    the transactional id is deleted: it was unused for too long
`
	if got := narratedTransactions(t, false); got != strings.ReplaceAll(want[1:], "\n\t", " ") {
		t.Errorf("got:\n%s", got)
	}
}

func TestEveryLineAboutTransactionsIsInThai(t *testing.T) {
	thai := regexp.MustCompile(`\p{Thai}`)
	for line := range strings.Lines(narratedTransactions(t, true)) {
		if !thai.MatchString(line) || strings.Contains(line, "{") {
			t.Error(line)
		}
	}
}
