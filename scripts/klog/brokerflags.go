package main

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"net"
	"strconv"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/tool/cli"
	"kaenlog/scripts/internal/kafkaserver"
)

const brokerUsage = "usage: klog serve [--addr HOST:PORT] [--dir DATA] [--partitions N] " +
	"[--fault RULE] [flags]"

const brokerIntro = `klog serve: run a single Kafka broker for real clients, with fault injection

` + brokerUsage + `

flags:
  --addr HOST:PORT       the address to listen on, default 127.0.0.1:9092; port 0 picks a free one
  --advertise HOST:PORT  the address to give to clients, behind a proxy or a port mapping
  --dir DATA             store records in this directory; by default they are in memory
  --partitions N         the number of partitions for new topics, default 1
  --fault RULE           drop, delay or fail the requests that match RULE; may be repeated
  --drop-ack N           short for --fault Produce,drop-response,every=N
  --drop-request N       short for --fault Produce,drop-request,every=N
  --quiet                print only the address and warnings, not what clients do
  --timestamps           begin each line with the local date and time
  --lang en|th           the language of the lines about what clients do, default en
  --config NAME=VALUE    change one of the settings below; may be repeated
  --help                 show this help

Use it to learn Kafka and to test clients. They can produce, consume alone or in groups, use
transactions, and manage topics. There is no replication or authentication, so keep production
data in Kafka. Ctrl-C stops the broker cleanly.

A fault rule is API[,topic=NAME][,group=ID][,client=ID],ACTION[,WHEN], without spaces:
  API     a Kafka API name, such as Produce, Fetch, Metadata or OffsetCommit
  ACTION  drop-request   close the connection without handling the request
          drop-response  handle the request, then close the connection
          delay=TIME     handle the request, then wait before responding
          error=NAME     respond with a Kafka error, given by name or code, and change nothing
  WHEN    once, always (the default), or any of these:
          after=N        let the first N matching requests pass
          every=N        act on every Nth after those
          times=N        stop after acting N times
For example:
  --fault Produce,topic=orders,error=NOT_LEADER_OR_FOLLOWER,every=3
  --fault Fetch,delay=2s,once
  --fault Produce,client=till,drop-response,after=10,times=3
  --fault Heartbeat,group=billing,error=UNKNOWN_MEMBER_ID,once

With --dir, each batch is synced before its ack. If you relax that with flush.messages or flush.ms,
a power cut can lose acknowledged records.

Sizes and times may have units: 1MB (1,000,000 bytes), 1MiB, 1.5s, 7d.
Settings also accept Kafka's broker names, such as log.retention.ms or KAFKA_LOG_RETENTION_MS.

settings and their defaults:
`

const (
	useAddress = "HOST:PORT, such as 127.0.0.1:9092"
	useDir     = "the path of a directory, or leave the flag out to keep records in memory"
	useConfig  = "NAME=VALUE with a setting from klog serve --help"
	useFault   = "API[,topic=NAME],ACTION[,WHEN] without spaces, such as Fetch,delay=2s,once"
)

var brokerFlags = []demo.Flag{
	{Name: "addr", Kind: demo.KindText, Default: "127.0.0.1:9092", Use: useAddress},
	{Name: "advertise", Kind: demo.KindText, Use: useAddress},
	{Name: "dir", Kind: demo.KindPath, Use: useDir},
	{Name: "partitions", Kind: demo.KindInt, Min: 1, Max: math.MaxInt32},
	{Name: "fault", Kind: demo.KindPath, Use: useFault},
	{Name: "drop-ack", Kind: demo.KindInt, Max: math.MaxInt32},
	{Name: "drop-request", Kind: demo.KindInt, Max: math.MaxInt32},
	{Name: "quiet", Kind: demo.KindBool},
	{Name: "timestamps", Kind: demo.KindBool},
	{Name: "lang", Kind: demo.KindChoice, Choices: "en|th"},
	{Name: "config", Kind: demo.KindPath, Use: useConfig},
}

// brokerOptions are the values of klog serve's flags.
type brokerOptions struct {
	addr, dir  string
	quiet      bool
	timestamps bool
	warning    string // about the settings
	broker     kafkaapi.Config
	server     kafkaserver.Server
}

func parseBrokerFlags(args []string) (o *brokerOptions, help bool, err error) {
	given, help, err := cli.ParseFlags(brokerFlags, args)
	if err != nil && hasSplitRule(args) {
		err = fmt.Errorf("%w; a fault rule is %s", err, useFault)
	}
	v, invalid := demo.Spec{Flags: brokerFlags}.Read(given)
	if err := cmp.Or(err, invalid); help || err != nil {
		return nil, help, err
	}
	o = &brokerOptions{addr: v["addr"], dir: v["dir"], quiet: v.Bool("quiet"),
		timestamps: v.Bool("timestamps"),
		broker: kafkaapi.Config{DropAck: v.Int("drop-ack"), DropRequest: v.Int("drop-request"),
			Thai: v["lang"] == "th"}}
	for _, g := range given {
		if err := o.set(g); err != nil {
			return nil, false, err
		}
	}
	b := &o.broker
	if o.dir == "" {
		kafkaserver.SetMemoryDefaults(b)
	}
	o.server.Limits = kafkaserver.LimitsOf(b)
	o.warning, err = b.Check()
	return o, false, err
}

// hasSplitRule reports whether a space seems to have split a fault rule into several arguments.
func hasSplitRule(args []string) bool {
	for i, arg := range args {
		if arg == "--fault" && i+2 < len(args) && !strings.HasPrefix(args[i+1], "-") &&
			!strings.HasPrefix(args[i+2], "-") {
			return true
		}
	}
	return false
}

// set applies a flag that is a setting, or that needs more checks than its kind has.
func (o *brokerOptions) set(g demo.Set) error {
	invalid := func(use string) error {
		return &demo.FlagError{Field: g.Name, Found: g.Text, Allowed: use}
	}
	switch g.Name {
	case "partitions":
		return o.broker.Set(g.Name, g.Text)
	case "config":
		name, value, ok := strings.Cut(g.Text, "=")
		if !ok {
			return invalid(useConfig)
		}
		return o.broker.Set(name, value)
	case "fault":
		return o.broker.AddFault(g.Text)
	case "dir":
		if strings.HasPrefix(g.Text, "--") {
			return invalid(useDir)
		}
	case "addr":
		if _, _, err := splitAddress(g.Text); err != nil {
			return invalid(useAddress)
		}
	case "advertise":
		host, port, err := splitAddress(g.Text)
		if err != nil || host == "" || port == 0 {
			return invalid(useAddress)
		}
		o.server.Host, o.server.Port = host, port
	}
	return nil
}

func splitAddress(text string) (host string, port int32, err error) {
	host, digits, errSplit := net.SplitHostPort(text)
	n, errPort := strconv.ParseUint(digits, 10, 16)
	return host, int32(n), errors.Join(errSplit, errPort)
}
