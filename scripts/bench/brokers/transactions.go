package brokers

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/internal/realkafka"
)

// JavaProducers is a JVM with a transactional producer for each topic. They share its compiled
// code, so no broker meets a colder client than another.
type JavaProducers struct {
	cmd       *exec.Cmd
	requests  io.Writer
	responses *bufio.Reader
}

// StartJavaProducers starts the JVM, which is killed when ctx ends.
func StartJavaProducers(ctx context.Context) (*JavaProducers, error) {
	java, err := realkafka.BenchmarkJava("TransactionLoad")
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, java.Args[0], java.Args[1:]...)
	cmd.Env, cmd.Stderr = append(os.Environ(), "KAFKA_LOG_LEVEL=ERROR"), os.Stderr
	in, errIn := cmd.StdinPipe()
	out, errOut := cmd.StdoutPipe()
	return &JavaProducers{cmd, in, bufio.NewReader(out)}, errors.Join(errIn, errOut, cmd.Start())
}

// Commit commits count transactions of one record, one after the other. A count of 0 closes the
// topic's producer.
func (j *JavaProducers) Commit(t *Topic, count int) error {
	fmt.Fprintln(j.requests, t.Addr, t.Name, count) // a failure shows in the read
	if _, err := j.responses.ReadString('\n'); err != nil {
		return fmt.Errorf("the Java producer has ended: %w", err)
	}
	return nil
}

// Close ends the JVM.
func (j *JavaProducers) Close() { _, _ = j.cmd.Process.Kill(), j.cmd.Wait() }

// Transact has several producers end count transactions of one record in all, and returns when the
// broker has answered the last.
func (t *Topic) Transact(ctx context.Context, count int, commit bool) error {
	errs := make([]error, 16)
	var all sync.WaitGroup
	for i := range errs {
		all.Go(func() {
			client, err := t.client(kgo.TransactionalID(fmt.Sprint(t.Name, "-", i)))
			if err != nil {
				errs[i] = err
				return
			}
			defer client.Close()
			for n := i; n < count && errs[i] == nil; n += len(errs) {
				ctx, cancel := context.WithTimeout(ctx, stallTimeout)
				errs[i] = errors.Join(client.BeginTransaction(),
					client.ProduceSync(ctx, kgo.StringRecord("order")).FirstErr(),
					client.EndTransaction(ctx, kgo.TransactionEndTry(commit)))
				cancel()
			}
		})
	}
	all.Wait()
	return errors.Join(errs...)
}

// CommittedReader fetches a range of offsets with read_committed, one batch at a time, in a loop.
type CommittedReader struct {
	client   *kgo.Client
	request  *kmsg.FetchRequest
	from, to int64
}

// ReadCommitted returns a reader of partition 0 between two offsets.
func (t *Topic) ReadCommitted(ctx context.Context, from, to int64) (*CommittedReader, error) {
	client, err := t.client()
	if err != nil {
		return nil, err
	}
	metadata := kmsg.MetadataRequest{Topics: []kmsg.MetadataRequestTopic{{Topic: &t.Name}}}
	found, err := metadata.RequestWith(ctx, client)
	if err != nil {
		client.Close()
		return nil, err
	}
	position := kmsg.NewFetchRequestTopicPartition()
	position.FetchOffset, position.PartitionMaxBytes = from, 1
	request := kmsg.NewPtrFetchRequest()
	request.IsolationLevel, request.MaxBytes = 1, ResponseBytes
	request.Topics = []kmsg.FetchRequestTopic{{Topic: t.Name, TopicID: found.Topics[0].TopicID,
		Partitions: []kmsg.FetchRequestTopicPartition{position}}}
	return &CommittedReader{client, request, from, to}, nil
}

// Fetch fetches n times. Each response must have records, none of them aborted.
func (r *CommittedReader) Fetch(ctx context.Context, n int) error {
	ctx, cancel := context.WithTimeout(ctx, stallTimeout)
	defer cancel()
	for range n {
		response, err := r.request.RequestWith(ctx, r.client.SeedBrokers()[0])
		if err != nil {
			return err
		}
		p := response.Topics[0].Partitions[0]
		if p.ErrorCode != 0 || len(p.RecordBatches) == 0 || len(p.AbortedTransactions) > 0 {
			return fmt.Errorf("a fetch returned error code %d, %d bytes and %d aborted transactions",
				p.ErrorCode, len(p.RecordBatches), len(p.AbortedTransactions))
		}
		position := &r.request.Topics[0].Partitions[0]
		if position.FetchOffset++; position.FetchOffset == r.to {
			position.FetchOffset = r.from
		}
	}
	return nil
}

// Close closes the connection.
func (r *CommittedReader) Close() { r.client.Close() }

// SyncTransactionLog gives __transaction_state, which must exist, flush.messages=1.
func (k *Kafka) SyncTransactionLog(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	request := kmsg.IncrementalAlterConfigsRequest{
		Resources: []kmsg.IncrementalAlterConfigsRequestResource{{
			ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "__transaction_state",
			Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{
				{Name: "flush.messages", Value: new("1")}}}}}
	response, err := request.RequestWith(ctx, k.admin)
	if err == nil {
		err = kerr.ErrorForCode(response.Resources[0].ErrorCode)
	}
	if err != nil {
		return fmt.Errorf("altering __transaction_state: %w", err)
	}
	return k.broker.Settle()
}
