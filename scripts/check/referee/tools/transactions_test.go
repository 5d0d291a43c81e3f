package tools

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// begin starts a producer with a transactional id, and leaves its transaction open with these
// values in a topic.
func (b *target) begin(ctx context.Context, id, topic string, values []string) error {
	if b.producers[id] == nil {
		client, err := kgo.NewClient(kgo.SeedBrokers(b.addr), kgo.TransactionalID(id),
			kgo.TransactionTimeout(10*time.Minute), kgo.WithContext(ctx))
		if err != nil {
			return err
		}
		b.producers[id] = client
	}
	client := b.producers[id]
	err := client.BeginTransaction()
	for _, value := range values {
		record := &kgo.Record{Topic: topic, Value: []byte(value)}
		err = errors.Join(err, client.ProduceSync(ctx, record).FirstErr())
	}
	producerID, _, errID := client.ProducerID(ctx)
	b.producerNames[fmt.Sprint(producerID)] = "(id of " + id + ")"
	return errors.Join(err, errID)
}

// end ends a transaction, and waits for its markers, which Kafka writes after it has answered.
func (b *target) end(ctx context.Context, id string, commit bool) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	err := b.producers[id].EndTransaction(ctx, kgo.TransactionEndTry(commit))
	for ; err == nil; time.Sleep(2 * time.Millisecond) {
		request := kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{id}}
		var response *kmsg.DescribeTransactionsResponse
		response, err = request.RequestWith(ctx, b.producers[id])
		if err == nil && strings.HasPrefix(response.TransactionStates[0].State, "Complete") {
			return nil
		}
	}
	return err
}

var (
	// As the formatter and kafka-dump-log print a producer id.
	producerIDField = regexp.MustCompile(`(producerId(?:":|: ?))(\d+)`)
	timeColumn      = regexp.MustCompile(`Timestamp|StartTime|Duration`)
)

// nameProducers replaces the producer ids in a tool's output with their transactional ids.
func (b *target) nameProducers(out string) string {
	return producerIDField.ReplaceAllStringFunc(out, func(field string) string {
		m := producerIDField.FindStringSubmatch(field)
		return m[1] + b.producerName(m[2])
	})
}

func (b *target) producerName(id string) string {
	if name, ok := b.producerNames[id]; ok {
		return name
	}
	return id
}

// transactionsTable returns a table of kafka-transactions without its padding, ids and times. Its
// rows are sorted, since Kafka's come from hash maps.
func (b *target) transactionsTable(out string) string {
	var header, rows []string
	for line := range strings.Lines(out) {
		cells := strings.Fields(line)
		if header == nil {
			header = cells
			continue
		}
		for i, cell := range cells[:min(len(cells), len(header))] {
			switch {
			case header[i] == "ProducerId":
				cells[i] = b.producerName(cell)
			case strings.HasPrefix(header[i], "Coordinator") && header[i] != "CoordinatorEpoch":
				cells[i] = strings.Replace(cell, b.nodeID, "(self)", 1)
			case timeColumn.MatchString(header[i]) && cell != "None":
				cells[i] = "(time)"
			}
		}
		rows = append(rows, strings.Join(cells, " "))
	}
	slices.Sort(rows)
	return strings.Join(append([]string{strings.Join(header, " ")}, rows...), "\n")
}
