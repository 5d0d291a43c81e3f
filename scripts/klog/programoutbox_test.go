//go:build linux || darwin

package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// shopOrders are what customers send. One of them sends order 8 again.
var shopOrders = []string{"35,red,20", "8,pink,45", "41,red,20", "26,red,15", "8,pink,45",
	"3,teal,60", "19,pink,25", "50,teal,10"}

const (
	savingAnOrder  = "INSERT ON orders WHEN NEW.id = '41'"
	addingToOutbox = "INSERT ON outbox WHEN NEW.value LIKE '41,%'"
	deletingARow   = "DELETE ON outbox WHEN OLD.value LIKE '41,%'"
)

var outboxProgram = levelProgram{
	name:     "outbox",
	database: "shop.db",
	histories: []programHistory{
		{withoutFault, "", outboxWith(placeOrders)},
		{"shop killed at the order", "", outboxWith(killShopIn(savingAnOrder))},
		{"shop killed between order and outbox", "", outboxWith(killShopIn(addingToOutbox))},
		{"both killed before a send", "", outboxWith(killBothAtSend(beforeRequest))},
		{"both killed before the ack", "", outboxWith(killBothAtSend(afterRequest))},
		{"relay killed after the ack", "", outboxWith(killRelayAtDelete)},
		{"the database refuses", "", outboxWith(refuseShop)},
		{"send dropped", "Produce,drop-request,after=2,once", outboxWith(placeOrders)},
		{"ack dropped", "Produce,drop-response,after=2,once", outboxWith(placeOrders)},
		{"outage", "Produce,error=NOT_ENOUGH_REPLICAS,after=2,times=10", outboxWith(placeOrders)},
		{"send refused", "Produce,error=TOPIC_AUTHORIZATION_FAILED,once", outboxWith(placeOrders)},
		{"fatal error at a send", "Produce,error=OUT_OF_ORDER_SEQUENCE_NUMBER,after=2,once",
			outboxWith(placeOrders)},
		{"fatal error at the start", "InitProducerId,error=CLUSTER_AUTHORIZATION_FAILED,once",
			outboxWith(placeOrders)},
	},
	mistakes: []programMistake{{
		name:    "dual write",
		history: "both killed before a send",
		damage:  "^35,red,20 is in the table, but not in the topic",
		edits: map[string][]string{
			"java": {"update(db, ADD_TO_OUTBOX, key, value);", `db.commit();
				try (var p = newProducer()) { p.send(new ProducerRecord<>("orders", key, value)); }`},
			"python": {"db.execute(ADD_TO_OUTBOX, record)",
				`db.commit(); p = new_producer(); p.produce("orders", record[1], record[0]); p.flush()`},
			"go": {"_, err = update(tx, addToOutbox, key, value)", `tx.Commit()
				p, _ := newProducer()
				return true, p.ProduceSync(context.TODO(), kgo.KeyStringRecord(key, value)).FirstErr()`},
		},
	}, {
		// This is the level's solution, copied as it stands.
		name:    "no wait for the ack",
		history: "send refused",
		damage:  "^35,red,20 is in the table, but not in the topic",
		edits: map[string][]string{
			"java":   {"producer.send(record).get();", "producer.send(record);"},
			"python": {"producer.flush()", "pass"},
			"go": {"result := producer.ProduceSync(ctx, record)",
				"producer.Produce(ctx, record, nil); var result kgo.ProduceResults"},
		},
	}},
}

// outboxRun has the two halves of the program.
type outboxRun struct {
	*programRun
	shop, relay *driver
	waiting     []string // the orders that the running shop gets
	confirmed   []string // the ids that earlier shops have confirmed
	faults      int
}

// outboxWith returns a history in which fault places the orders, and lets something go wrong.
func outboxWith(fault func(*outboxRun)) func(*programRun) error {
	return func(run *programRun) error {
		r := &outboxRun{programRun: run, waiting: shopOrders}
		r.createTopics(1, "orders")
		r.shop = r.launch("shop", "outbox")
		r.startRelay()
		_, err := io.WriteString(r.shop.stdin, "\n,,7\n9,gold,-1\n") // which it must refuse
		r.must(err)
		fault(r)
		r.awaitRule()
		if r.rule != "" {
			r.faults++
		}
		r.must(r.shop.finish())
		r.noteConfirmed()
		r.relay.await(func() error {
			if rows := r.query("SELECT value FROM outbox"); len(rows) > 0 {
				return fmt.Errorf("the outbox still has %v", rows)
			}
			return nil
		})
		time.Sleep(2 * time.Second) // a relay with a mistake may still have records in its client
		r.relay.endWith(syscall.SIGKILL)
		return r.checkGoal()
	}
}

func placeOrders(r *outboxRun) { r.placeOrders() }

func killShopIn(event string) func(*outboxRun) {
	return func(r *outboxRun) {
		r.killInStatement(r.shop, event, r.placeOrders)
		r.restartShop()
	}
}

func refuseShop(r *outboxRun) {
	r.refuseStatement(r.shop, addingToOutbox, r.placeOrders)
	r.restartShop()
}

func killBothAtSend(stage string) func(*outboxRun) {
	return func(r *outboxRun) {
		r.interrupt(r.relay, moment{stage, kmsg.Produce}, r.placeOrders, func() {
			r.shop.endWith(syscall.SIGKILL)
			r.relay.endWith(syscall.SIGKILL)
		})
		r.restartShop()
		r.startRelay()
	}
}

func killRelayAtDelete(r *outboxRun) {
	r.killInStatement(r.relay, deletingARow, r.placeOrders)
	r.faults++
	r.startRelay()
}

func (r *outboxRun) startRelay() { r.relay = r.launch("relay", "outbox") }

func (r *outboxRun) placeOrders() {
	for _, order := range r.waiting {
		_, err := io.WriteString(r.shop.stdin, order+"\n")
		if !errors.Is(err, syscall.EPIPE) { // the fault may have ended the shop already
			r.must(err)
		}
	}
}

// restartShop gives a new shop the remaining orders. As in the level, the order that the old shop
// was working on does not come again.
func (r *outboxRun) restartShop() {
	r.faults++
	answered := r.noteConfirmed()
	r.waiting = r.waiting[min(answered+1, len(r.waiting)):]
	r.shop = r.launch("shop", "outbox")
	r.placeOrders()
}

// noteConfirmed reads the answers of a shop that has ended, and returns their number.
func (r *outboxRun) noteConfirmed() (answered int) {
	for line := range strings.Lines(r.shop.printed()) {
		answered++
		if id := strings.Fields(line)[1]; !slices.Contains(r.confirmed, id) {
			r.confirmed = append(r.confirmed, id)
		}
	}
	return answered
}

// checkGoal checks the goal of the level "outbox".
func (r *outboxRun) checkGoal() error {
	saved := r.query("SELECT * FROM orders ORDER BY rowid")
	records := r.recordsOf("orders")
	sent := withoutRepeats(records)
	for _, order := range saved {
		if !slices.Contains(shopOrders, order) {
			return fmt.Errorf("the table has %s, which is no order", order)
		}
		if !slices.Contains(sent, order) {
			return fmt.Errorf("%s is in the table, but not in the topic: %v", order, records)
		}
	}
	if !slices.Equal(saved, sent) {
		return fmt.Errorf("the table has %v, but the topic has %v", saved, records)
	}
	savedIDs := r.query("SELECT id FROM orders")
	for _, id := range r.confirmed {
		if !slices.Contains(savedIDs, id) {
			return fmt.Errorf("order %s is confirmed, but the table has only %v", id, saved)
		}
	}
	if len(r.confirmed)+r.faults < len(withoutRepeats(shopOrders)) {
		return fmt.Errorf("after %d faults, only %v are confirmed", r.faults, r.confirmed)
	}
	if len(records)-len(sent) > r.faults {
		return fmt.Errorf("after %d faults, the topic has too many repeats: %v", r.faults, records)
	}
	return nil
}

// recordsOf reads a topic that may be empty, by first adding a record of its own.
func (r *outboxRun) recordsOf(topic string) []string {
	r.must(r.admin.ProduceSync(r.ctx, &kgo.Record{Topic: topic}).FirstErr())
	values := r.consume(r.t, topic)
	return values[:len(values)-1]
}

func withoutRepeats(all []string) (distinct []string) {
	for _, each := range all {
		if !slices.Contains(distinct, each) {
			distinct = append(distinct, each)
		}
	}
	return distinct
}
