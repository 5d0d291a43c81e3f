package scenario_test

import (
	"strings"
	"testing"
)

func TestTheTranscriptTellsATransaction(t *testing.T) {
	for script, want := range map[string]string{
		fenced + "send rice --from till": `
  broker    INVALID_PRODUCER_EPOCH: the transactional id has moved on to a newer epoch
  ack       error 47, INVALID_PRODUCER_EPOCH
  producer  till can only abort this transaction, after INVALID_PRODUCER_EPOCH
`,
		opened + "txn abort --drop ack": `
  txn       till is PrepareAbort: the decision is on disk, and final; the epoch rises to 1
  network   loses the response
  broker    writes the abort marker at offset 1; last stable offset 2
  txn       till is CompleteAbort: no marker is missing
  producer  till asks again to abort (epoch 0)
  txn       has made that decision already, and answers success
  producer  till has aborted, and goes on with epoch 1 from seq 0
`,
		opened + "txn abort; txn begin; send rice; " + isolated: `
  broker    returns nothing from the last stable offset on: a transaction is open at offset 2
  consumer  drops 1 aborted record: tea
  consumer  skips 1 marker, at offset 1
  consumer  reads 0 records; high watermark 3
`,
		opened + "txn abort; txn begin; send rice; show log": `
      0    71     0..0      1000  0..0  synced  tea (aborted)
     71    78     1..1      1000     -  synced  (abort marker)
    149    72     2..2      1000  0..0  synced  rice (open)
  broker    last stable offset 2; high watermark 3
`,
		opened + "wait 20s; show transactions": `
    id    state    producer  epoch  timeout  partitions
    till  Ongoing      1000      0      40s  orders-0
  txn       __transaction_state-0
    offset  id    state    producer  epoch  partitions
         0  till  Empty        1000      0
         1  till  Ongoing      1000      0  orders-0
`,
		opened + "commit": `
  note      commit stores a consumer's position; txn commit ends the transaction of till
`,
		begun + "txn commit --crash-after marker": `
  producer  till ends an empty transaction, and sends nothing
  note      --crash-after has no effect, because no request goes to the coordinator
`,
	} {
		if got := passes(t, script); !strings.HasSuffix(got, want) {
			t.Errorf("got\n%s\nwant it to end in%s", got, want)
		}
	}
}

func TestARefusalNamesTheCallThatHasWaited(t *testing.T) {
	got := passes(t, "config replicas=3; isolate C; "+opened+"txn commit; wait 31s")
	if want := "till refuses the txn commit by itself"; !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant %q in it", got, want)
	}
}
