package realkafka

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/internal/procgroup"
)

// Controller is the node id of a cluster's controller. Its brokers are 0, 1 and 2.
const Controller int32 = 3

const nodeCount = Controller + 1

// ClusterOptions describe a cluster.
type ClusterOptions struct {
	Dir      string            // for its nodes' data, settings and output
	Settings map[string]string // server properties of every node, over clusterSettings
	NoELR    bool              // format it without eligible leader replicas
}

var clusterSettings = map[string]string{
	"controller.listener.names":      "CONTROLLER",
	"inter.broker.listener.name":     "PEER",
	"listener.security.protocol.map": "CLIENT:PLAINTEXT,PEER:PLAINTEXT,CONTROLLER:PLAINTEXT",

	"broker.session.timeout.ms":        "3000",
	"broker.heartbeat.interval.ms":     "300",
	"auto.leader.rebalance.enable":     "false",
	"auto.create.topics.enable":        "false",
	"offsets.topic.num.partitions":     "1",
	"group.initial.rebalance.delay.ms": "0",
	"log.cleaner.dedupe.buffer.size":   "2097152",
}

// Cluster is a controller and three brokers on loopback. All their traffic, and their clients',
// passes through proxies. It ends with the process that started it, at the latest.
//
// Concurrency: safe, except that only one goroutine at a time may start a given node.
type Cluster struct {
	network
	options ClusterOptions
	nodes   [nodeCount]struct {
		addr, proxy string // for clients; a controller's clients are the brokers
		process     atomic.Pointer[process]
	}
}

// StartCluster starts a cluster, and returns when all its brokers serve clients.
func StartCluster(o ClusterOptions) (*Cluster, error) {
	c := &Cluster{options: o}
	c.changed.L = &c.mu
	err := c.configure()
	for _, step := range []func(int32) error{c.Start, c.AwaitServing} {
		for id := Controller; id >= 0 && err == nil; id-- {
			err = step(id)
		}
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// configure starts the proxies, and writes each node's properties.
func (c *Cluster) configure() error {
	const count = int(2*nodeCount - 1) // the controller has one listener
	for range count {
		l, err := listenOnNewPort()
		if err != nil {
			return err
		}
		c.listeners = append(c.listeners, l)
	}
	addrs, err := freeAddrs(count)
	if err != nil {
		return err
	}
	proxy := func(i int32) string { return c.listeners[i].Addr().String() }
	for id := range nodeCount {
		c.nodes[id].addr, c.nodes[id].proxy = addrs[id], proxy(id)
		go c.accept(c.listeners[id], id, addrs[id], id == Controller)
		s := maps.Clone(clusterSettings)
		s["node.id"], s["log.dirs"] = fmt.Sprint(id), filepath.ToSlash(c.logDir(id))
		s["controller.quorum.voters"] = fmt.Sprint(Controller, "@", proxy(Controller))
		if id == Controller {
			s["process.roles"] = "controller"
			s["listeners"] = "CONTROLLER://" + addrs[id]
			s["advertised.listeners"] = "CONTROLLER://" + proxy(id)
		} else {
			peer := nodeCount + id
			go c.accept(c.listeners[peer], id, addrs[peer], true)
			s["process.roles"] = "broker"
			s["listeners"] = "CLIENT://" + addrs[id] + ",PEER://" + addrs[peer]
			s["advertised.listeners"] = "CLIENT://" + proxy(id) + ",PEER://" + proxy(peer)
		}
		maps.Copy(s, c.options.Settings)
		if err := writeProperties(c.dir(id), s); err != nil {
			return err
		}
	}
	return nil
}

func (c *Cluster) dir(id int32) string    { return filepath.Join(c.options.Dir, fmt.Sprint(id)) }
func (c *Cluster) logDir(id int32) string { return filepath.Join(c.dir(id), "data") }

// Addr returns the host and port that a broker advertises to clients.
func (c *Cluster) Addr(id int32) string { return c.nodes[id].proxy }

// Running reports whether a node has a process, which may still be starting.
func (c *Cluster) Running(id int32) bool {
	p := c.nodes[id].process.Load()
	return p != nil && p.running()
}

// Start starts a node unless it is running, and does not wait for it.
func (c *Cluster) Start(id int32) error {
	archive, err := classArchive()
	if err != nil || c.Running(id) {
		return err
	}
	cmd, err := nodeCommand(c.dir(id), append([]string{archive}, quickStart...))
	if err != nil {
		return err
	}
	if c.options.NoELR {
		cmd.Args = append(cmd.Args, "--feature", "eligible.leader.replicas.version=0")
	}
	procgroup.NewSession(cmd) // or a JVM that is starting delays the timers of all others
	p, err := startProcess(c.dir(id), cmd)
	if err != nil {
		return err
	}
	c.nodes[id].process.Store(p)
	c.update(func() { c.links[id].powerless = false })
	return c.acceptClients(id)
}

// AwaitServing waits until a node answers requests and, if it is a broker, is unfenced.
func (c *Cluster) AwaitServing(id int32) error {
	p := c.nodes[id].process.Load()
	err := Await(func() error {
		if !p.running() {
			return nil
		}
		if _, err := c.Request(id, new(kmsg.ApiVersionsRequest)); err != nil || id == Controller {
			return err
		}
		m, err := c.Metadata()
		if err == nil && !m.Unfenced[id] {
			return errors.New("it is fenced")
		}
		return err
	})
	if !p.running() {
		err = fmt.Errorf("it ended with %v", p.cmd.ProcessState)
	}
	if err != nil {
		return fmt.Errorf("waiting for Kafka's node %d: %w\n%s", id, err, p.Output())
	}
	return nil
}

// Await repeats try until it succeeds. After two minutes, it returns the last error.
func Await(try func() error) error {
	for start := time.Now(); ; time.Sleep(25 * time.Millisecond) {
		if err := try(); err == nil || time.Since(start) > timeout {
			return err
		}
	}
}

// Stop shuts a node down cleanly, and waits until it has ended.
func (c *Cluster) Stop(id int32) error {
	defer c.refuseClients(id)
	return c.nodes[id].process.Load().Stop()
}

// Kill ends a node as kill -9 does. Its peers and clients see their connections close.
func (c *Cluster) Kill(id int32) {
	if p := c.nodes[id].process.Load(); p != nil {
		p.Kill()
		c.refuseClients(id)
	}
}

// refuseClients closes the port of a broker that has ended, as its machine would if it has power.
func (c *Cluster) refuseClients(id int32) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if id != Controller && !c.links[id].powerless {
		c.links[id].refusing = true
		c.listeners[id].Close()
	}
}

// acceptClients undoes refuseClients.
func (c *Cluster) acceptClients(id int32) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.links[id].refusing || c.closed {
		return nil
	}
	l, err := net.Listen("tcp", c.nodes[id].proxy)
	if err != nil {
		return err
	}
	c.listeners[id], c.links[id].refusing = l, false
	go c.accept(l, id, c.nodes[id].addr, false)
	return nil
}

// CutPower kills a node, whose peers and clients hear nothing until Start. Its files are intact
// until LoseUnsynced.
func (c *Cluster) CutPower(id int32) error {
	c.update(func() { c.links[id].powerless = true })
	c.Kill(id)
	return c.acceptClients(id)
}

// Wipe gives a broker that has ended an empty disk.
func (c *Cluster) Wipe(id int32) error { return os.RemoveAll(c.logDir(id)) }

// Close kills the nodes and stops the proxies. It may be called again.
func (c *Cluster) Close() {
	for id := range nodeCount {
		c.Kill(id)
	}
	c.update(func() { c.closed = true })
	for _, l := range c.listeners {
		l.Close()
	}
}

// Output returns the last lines that each node has logged.
func (c *Cluster) Output() string {
	var text strings.Builder
	for id := range nodeCount {
		fmt.Fprintf(&text, "node %d:\n%s", id, c.nodes[id].process.Load().Output())
	}
	return text.String()
}

// Request sends a request to a node past the proxies, in the version that the caller has set.
func (c *Cluster) Request(id int32, req kmsg.Request) (kmsg.Response, error) {
	conn, err := net.Dial("tcp", c.nodes[id].addr)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	return Exchange(conn, req)
}

// CreateTopic creates a topic with the given replicas for each partition, the first of which leads.
// It returns when they all have their logs.
func (c *Cluster) CreateTopic(name string, replicas [][]int32, settings map[string]string) error {
	topic := kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: -1, ReplicationFactor: -1}
	for i, ids := range replicas {
		topic.ReplicaAssignment = append(topic.ReplicaAssignment,
			kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(i), Replicas: ids})
	}
	for key, value := range settings {
		topic.Configs = append(topic.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: key, Value: &value})
	}
	r, err := c.Request(Controller, &kmsg.CreateTopicsRequest{Version: 4,
		TimeoutMillis: int32(timeout.Milliseconds()), Topics: []kmsg.CreateTopicsRequestTopic{topic}})
	if err != nil {
		return err
	}
	if err := kerr.ErrorForCode(r.(*kmsg.CreateTopicsResponse).Topics[0].ErrorCode); err != nil {
		return fmt.Errorf("creating %s: %w", name, err)
	}
	return Await(func() error {
		for i, ids := range replicas {
			for _, id := range ids {
				if _, err := c.HighWatermark(id, name, int32(i)); err != nil {
					return err
				}
			}
		}
		return nil
	})
}
