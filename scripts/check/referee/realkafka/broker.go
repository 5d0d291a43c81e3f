package realkafka

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// ClusterID is the id of every cluster that Start formats.
const ClusterID = "AAAAAAAAQACAAAAAAAAAAg"

// timeout limits a start and a clean stop.
const timeout = 2 * time.Minute

// Options describe a broker.
type Options struct {
	Dir      string            // for its data, settings and output; it may be an earlier broker's
	Settings map[string]string // server properties, over those that one node needs

	// Benchmark runs the JVM as Kafka's own scripts do, with a heap of 1 GiB, in place of one that
	// starts quickly.
	Benchmark bool

	jvmFlags []string
}

// Broker is a KRaft node that is both broker and controller, and listens on loopback. It ends with
// the process that started it, at the latest.
type Broker struct {
	Addr   string // host and port for clients; the same after Restart
	LogDir string // log.dirs

	*process
	options Options
	markers int // written by Settle
}

// Start starts a broker, and returns when it serves clients.
func Start(o Options) (*Broker, error) {
	addrs, err := freeAddrs(2)
	if err != nil {
		return nil, err
	}
	b := &Broker{Addr: addrs[0], LogDir: filepath.Join(o.Dir, "data"), options: o}
	if err := writeProperties(o.Dir, b.properties(addrs[1])); err != nil {
		return nil, err
	}
	if err := b.Restart(); err != nil {
		return nil, err
	}
	return b, nil
}

func freeAddrs(n int) ([]string, error) {
	var addrs []string
	for range n {
		l, err := listenOnNewPort()
		if err != nil {
			return nil, err
		}
		defer l.Close()
		addrs = append(addrs, l.Addr().String())
	}
	return addrs, nil
}

func (b *Broker) properties(controller string) map[string]string {
	settings := map[string]string{
		"process.roles":             "broker,controller",
		"node.id":                   "1",
		"controller.quorum.voters":  "1@" + controller,
		"listeners":                 "PLAINTEXT://" + b.Addr + ",CONTROLLER://" + controller,
		"advertised.listeners":      "PLAINTEXT://" + b.Addr,
		"controller.listener.names": "CONTROLLER",
		"log.dirs":                  filepath.ToSlash(b.LogDir),

		"offsets.topic.replication.factor":         "1",
		"offsets.topic.num.partitions":             "1",
		"transaction.state.log.replication.factor": "1",
		"transaction.state.log.min.isr":            "1",
		"transaction.state.log.num.partitions":     "1",
		"group.initial.rebalance.delay.ms":         "0",

		// After a kill, the broker can register only when its old session has expired.
		"broker.session.timeout.ms":    "3000",
		"broker.heartbeat.interval.ms": "200",
	}
	maps.Copy(settings, b.options.Settings)
	return settings
}

// Restart starts the broker again after Stop or Kill.
//
// Errors: Kafka exited, or served no client in time. The error holds the end of its output.
func (b *Broker) Restart() error {
	jvmFlags := quickStart
	if b.options.Benchmark {
		jvmFlags = []string{"-server", "-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20"}
	}
	cmd, err := nodeCommand(b.options.Dir, slices.Concat(jvmFlags, b.options.jvmFlags))
	if err != nil {
		return err
	}
	p, err := startProcess(b.options.Dir, cmd)
	if err != nil {
		return err
	}
	b.process = p
	if err := b.awaitReady(); err != nil {
		b.Kill()
		return fmt.Errorf("starting Kafka: %w\n%s", err, b.Output())
	}
	return nil
}

// awaitReady waits until the broker is in its own metadata, which a fenced broker is not.
func (b *Broker) awaitReady() error {
	client, err := kgo.NewClient(kgo.SeedBrokers(b.Addr))
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	for {
		request := kmsg.NewPtrMetadataRequest()
		request.Topics = []kmsg.MetadataRequestTopic{}
		response, err := request.RequestWith(ctx, client.SeedBrokers()[0])
		if err == nil && len(response.Brokers) > 0 {
			return nil
		}
		select {
		case <-b.exited:
			return fmt.Errorf("it ended with %v", b.cmd.ProcessState)
		case <-ctx.Done():
			return errors.Join(ctx.Err(), err)
		case <-time.After(20 * time.Millisecond):
		}
	}
}
