package lessons

import (
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// sender is a producer of a router's script.
type sender struct {
	producer                       // as it starts in each partition
	in       map[*player]*producer // with its sequence there
	turn     int                   // how many of its sends had no keys
	txn      *transaction          // nil unless it is transactional
}

func newSender(p producer) *sender { return &sender{producer: p, in: map[*player]*producer{}} }

// partitionBatch is the part of a send that went to one partition.
type partitionBatch struct {
	to   *player
	from *sender
	data []byte // only of a transactional producer; the player keeps the others
}

func (r *router) startProducer(control *player) {
	name := control.step.args[0]
	control.target, control.producers = r.topics["orders"][0].target, map[string]*producer{}
	control.startProducer(name)
	r.producer = newSender(*control.producer)
	r.producers[name] = r.producer
	if control.option("--transactional", "") != "" {
		r.producer.txn = r.startTransactions(control, control.option("--id", name))
	}
}

func (r *router) from(control *player) *sender {
	if name := control.option("--from", ""); name != "" {
		return r.producers[name]
	}
	return r.producer
}

func parseRecords(control *player) (records []record) {
	for _, arg := range control.step.args {
		if strings.Contains(arg, `"`) {
			control.unsupported("a quoted record")
		}
		one := record{Value: &arg}
		if key, value, keyed := strings.Cut(arg, "="); keyed {
			one = record{Key: &key, Value: &value}
		}
		records = append(records, one)
	}
	return records
}

// place puts records without a key where a scenario does: Java's producer would choose at random.
func (r *router) place(from *sender, records []record, partitions int, chosen string) [][]record {
	placed, turn := make([][]record, partitions), from.turn
	r.placed = nil
	for _, one := range records {
		i := turn % partitions
		switch {
		case chosen != "":
			i = int(number(r.t, chosen))
		case one.Key != nil:
			i = kgo.StickyKeyPartitioner(nil).ForTopic("").
				Partition(&kgo.Record{Key: []byte(*one.Key)}, partitions)
		default:
			from.turn = turn + 1
		}
		placed[i] = append(placed[i], one)
		r.placed = append(r.placed, fmt.Sprint(i))
	}
	return placed
}

func (r *router) send(control *player, from *sender, topic []*player, records []record) {
	placed := r.place(from, records, len(topic), control.option("--partition", ""))
	r.sent, r.lastError = nil, ""
	for i, p := range topic {
		if placed[i] == nil {
			continue
		}
		sent := partitionBatch{to: p, from: from}
		if from.txn != nil {
			sent.data = from.txn.encode(p, placed[i])
		} else {
			if from.in[p] == nil {
				from.in[p] = new(from.producer)
			}
			s := control.step
			s.Request.Records = placed[i]
			p.producer, p.shiftMs = from.in[p], time.Now().UnixMilli()-s.NowMs
			p.run(s)
		}
		r.sent = append(r.sent, sent)
	}
	if from.txn != nil {
		r.resend(control)
	}
	clear(control.step.options) // the players have checked them
}

// resend sends the batches of the last send.
func (r *router) resend(control *player) {
	r.lastError = ""
	for _, b := range r.sent {
		if b.from.txn == nil {
			b.to.run(control.step)
			continue
		}
		b.to.step, b.to.step.options = control.step, maps.Clone(control.step.options)
		if err := b.from.txn.produce(b.to, b.data); r.lastError == "" || r.lastError == "NONE" {
			r.lastError = err
		}
		if len(b.to.step.options) > 0 || control.step.name == "resend" && len(control.step.args) > 0 {
			control.unsupported(control.step.Command)
		}
	}
	clear(control.step.options)
}
