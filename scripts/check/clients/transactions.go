package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

// runTransactions is the driver of franz-go's transactional producer. The others are
// confluent_transactions.py here, and
// scripts/check/referee/realkafka/java/TransactionalProducer.java.
//
// Each keeps its library's default settings. It reads commands until standard input ends, and
// answers each with a line: "ok" and any values, or "error" and the library's message.
//
//	init NAME               start a producer with the transactional id shop
//	begin|commit|abort NAME
//	send NAME TOPIC VALUE   and wait for the ack
//	read LEVEL TOPIC        all that this isolation level shows of partition 0
//	transform commit|abort  a new member of group g reads one value from topic in; a transaction
//	                        with the id transformer writes it to out in upper case, with its offset
func runTransactions(addr string) error {
	d := transactionDriver{addr, map[string]*kgo.Client{}}
	commands := bufio.NewScanner(os.Stdin)
	for commands.Scan() {
		if values, err := d.run(context.Background(), strings.Fields(commands.Text())); err != nil {
			fmt.Printf("error %q\n", err)
		} else {
			fmt.Println("ok" + values)
		}
	}
	return commands.Err()
}

type transactionDriver struct {
	addr      string
	producers map[string]*kgo.Client
}

// options departs from the defaults in one respect. If the broker is killed during a connection's
// first request, franz-go would assume that SASL is missing, and give up.
func (d transactionDriver) options(more ...kgo.Opt) []kgo.Opt {
	return append(more, kgo.SeedBrokers(d.addr), kgo.AlwaysRetryEOF())
}

func (d transactionDriver) run(ctx context.Context, words []string) (values string, err error) {
	producer := d.producers[words[1]]
	switch words[0] {
	case "init":
		if producer, err = kgo.NewClient(d.options(kgo.TransactionalID("shop"))...); err == nil {
			d.producers[words[1]] = producer
			_, _, err = producer.ProducerID(ctx)
		}
		return "", err
	case "begin":
		return "", producer.BeginTransaction()
	case "send":
		record := &kgo.Record{Topic: words[2], Value: []byte(words[3])}
		return "", producer.ProduceSync(ctx, record).FirstErr()
	case "commit", "abort":
		return "", producer.EndTransaction(ctx, words[0] == "commit")
	case "read":
		return d.read(ctx, words[1] == "read_committed", words[2])
	case "transform":
		return d.transform(ctx, words[1] == "commit")
	}
	return "", fmt.Errorf("unknown command %q", words[0])
}

// read needs a record to learn where the partition ends.
func (d transactionDriver) read(ctx context.Context, committed bool, topic string) (
	values string, err error) {
	level := kgo.ReadUncommitted()
	if committed {
		level = kgo.ReadCommitted()
	}
	client, err := kgo.NewClient(d.options(kgo.ConsumeTopics(topic), kgo.FetchIsolationLevel(level),
		kgo.KeepControlRecords())...)
	if err != nil {
		return "", err
	}
	defer client.Close()
	for next, end := int64(0), int64(1); next < end && err == nil; {
		fetches := client.PollFetches(ctx)
		fetches.EachPartition(func(p kgo.FetchTopicPartition) {
			if end = p.HighWatermark; committed {
				end = p.LastStableOffset
			}
		})
		fetches.EachRecord(func(r *kgo.Record) {
			if next = r.Offset + 1; !r.Attrs.IsControl() {
				values += " " + string(r.Value)
			}
		})
		err = fetches.Err()
	}
	return values, err
}

func (d transactionDriver) transform(ctx context.Context, commit bool) (string, error) {
	session, err := kgo.NewGroupTransactSession(d.options(kgo.TransactionalID("transformer"),
		kgo.ConsumerGroup("g"), kgo.ConsumeTopics("in"),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()))...)
	if err != nil {
		return "", err
	}
	defer session.Close()
	fetches := session.PollRecords(ctx, 1)
	if err := errors.Join(fetches.Err(), session.Begin()); err != nil {
		return "", err
	}
	value := fetches.Records()[0].Value
	record := &kgo.Record{Topic: "out", Value: bytes.ToUpper(value)}
	if err := session.ProduceSync(ctx, record).FirstErr(); err != nil {
		return "", err
	}
	committed, err := session.End(ctx, kgo.TransactionEndTry(commit))
	if err == nil && committed != commit {
		err = errors.New("the session aborted the transaction")
	}
	return " " + string(value), err
}
