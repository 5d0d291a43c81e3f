//go:build linux || darwin

package main

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The requests by which a producer speaks each protocol. Those of librdkafka are a pattern, since
// its release is the system's.
const (
	protocol2 = "Produce 13, TxnOffsetCommit 5, EndTxn 5"
	protocol1 = "Produce 11, AddPartitionsToTxn 3, AddOffsetsToTxn 4, TxnOffsetCommit 4, EndTxn 4"

	librdkafkaProtocol1 = "Produce ([3-9]|1[01]), AddPartitionsToTxn [0-3], AddOffsetsToTxn [0-4], " +
		"TxnOffsetCommit [0-4], EndTxn [0-4]"
)

// transactionDriverCommand returns the start of the command line of a client's driver, which
// scripts/check/clients/transactions.go describes.
func transactionDriverCommand(client string) ([]string, error) {
	switch client {
	case "librdkafka":
		return []string{python(), "../check/clients/confluent_transactions.py"}, nil
	case "java":
		return javaCommand("TransactionalProducer")
	}
	path, err := goDriver()
	return []string{path, "transactions"}, err
}

// transactionRun is one client's driver, with a broker of its own.
type transactionRun struct {
	proxiedBroker
	driver *driver
	sent   []string // the commands so far
}

func (r *transactionRun) send(command string) {
	r.sent = append(r.sent, command)
	fmt.Fprintln(r.driver.stdin, command) // a failure shows in want
}

// want waits for the answer to the last command, which must match a pattern.
func (r *transactionRun) want(pattern string) {
	r.t.Helper()
	var answers []string
	last := len(r.sent) - 1
	r.driver.await(func() error {
		if answers = strings.Split(r.driver.printed(), "\n"); len(answers) <= len(r.sent) {
			return fmt.Errorf("%q has no answer", r.sent[last])
		}
		return nil
	})
	if !regexp.MustCompile("^(?:" + pattern + ")$").MatchString(answers[last]) {
		r.t.Fatalf("%s: got %q, want %q\n%s", r.sent[last], answers[last], pattern, r.stop(r.t))
	}
}

// do runs commands that must succeed.
func (r *transactionRun) do(commands ...string) {
	r.t.Helper()
	for _, command := range commands {
		r.send(command)
		r.want("ok")
	}
}

// wantValues reads a topic at both isolation levels.
func (r *transactionRun) wantValues(topic, committed, uncommitted string) {
	r.t.Helper()
	r.send("read read_committed " + topic)
	r.want("ok " + committed)
	r.send("read read_uncommitted " + topic)
	r.want("ok " + uncommitted)
}

// killBrokerAt sends a command, and restarts the broker while the client is at this moment.
func (r *transactionRun) killBrokerAt(m moment, command string) {
	r.t.Helper()
	r.interrupt(r.driver, m, func() { r.send(command) }, r.restart)
}

func TestClientsRunTransactions(t *testing.T) {
	needClients(t)
	for _, c := range []struct {
		client    string
		announced int // transaction.version
		requests  string
	}{
		{"java", 2, protocol2}, {"java", 1, protocol1},
		{"franz-go", 2, protocol2}, {"franz-go", 1, protocol1},
		{"librdkafka", 2, librdkafkaProtocol1},
	} {
		if c.client == "java" && !allClients() {
			continue
		}
		t.Run(fmt.Sprintf("%s-version-%d", c.client, c.announced), func(t *testing.T) {
			t.Parallel()
			args, err := transactionDriverCommand(c.client)
			if err != nil {
				t.Fatal(err)
			}
			var flags []string
			if c.announced == 1 {
				flags = []string{"--config", "transaction.version=1"}
			}
			r := &transactionRun{proxiedBroker: serveBehindProxy(t, 4*time.Minute, flags...)}
			r.createTopics(1, "orders", "bills", "in", "out")
			r.driver = r.startProgram(c.client, append(args, r.proxy.addr))
			r.commitAndAbort()
			r.fence()
			r.transform()
			r.wantRequests(c.requests)
			if log := r.stop(t); strings.Contains(log, "klog:") {
				t.Errorf("the broker warned:\n%s", log)
			}
			wantVerified(t, r.dir)
		})
	}
}

func (r *transactionRun) commitAndAbort() {
	r.do("init a", "begin a", "send a orders tea", "send a bills 30", "commit a")
	r.do("begin a", "send a orders rice", "send a bills 50", "abort a")
	r.wantValues("orders", "tea", "tea rice")

	// An open transaction stays hidden through a kill, and goes on after it.
	r.do("begin a", "send a orders soup")
	r.restart()
	r.wantValues("orders", "tea", "tea rice soup")
	r.do("send a bills 40")

	// The client repeats a commit whose answer was lost in a kill.
	r.killBrokerAt(moment{afterRequest, kmsg.EndTxn}, "commit a")
	r.want("ok")
	r.wantValues("orders", "tea soup", "tea rice soup")
	r.wantValues("bills", "30 40", "30 50 40")
}

// fence starts a second producer with the id of the first, whose open transaction that aborts.
func (r *transactionRun) fence() {
	r.do("begin a", "send a orders zombie", "init b")
	r.send("commit a")
	r.want("error .*(?i:fenced).*")
	r.do("begin b", "send b orders curry", "commit b")
	r.wantValues("orders", "tea soup curry", "tea rice soup zombie curry")
}

// transform checks that a group's offset moves with the output of a transaction, and only with it.
func (r *transactionRun) transform() {
	for _, value := range []string{"one", "two", "three"} {
		r.must(r.admin.ProduceSync(r.ctx, &kgo.Record{Topic: "in", Value: []byte(value)}).FirstErr())
	}
	r.send("transform commit")
	r.want("ok one")
	r.send("transform abort")
	r.want("ok two")
	r.wantCommitted(1)

	// The broker is killed while the offset is pending.
	r.killBrokerAt(moment{beforeRequest, kmsg.EndTxn}, "transform commit")
	r.want("ok two")
	r.wantCommitted(2)
	r.wantValues("out", "ONE TWO", "ONE TWO TWO")
}
