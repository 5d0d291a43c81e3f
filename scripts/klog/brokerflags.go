package main

import (
	"cmp"
	"errors"
	"math"
	"net"
	"strconv"
	"strings"

	"kaenlog/engine/cli"
	"kaenlog/engine/demo"
	"kaenlog/engine/kafkaapi"
	"kaenlog/scripts/internal/kafkaserver"
)

const brokerUsage = "usage: klog serve [--addr HOST:PORT] [--dir DATA] [--partitions N] " +
	"[--drop-ack N] [flags]"

const brokerIntro = `klog serve: a single Kafka broker for real clients, with faults

` + brokerUsage + `

flags:
  --addr HOST:PORT       where to listen, default 127.0.0.1:9092; port 0 is any free port
  --advertise HOST:PORT  the address that clients are told to use, behind a proxy or a port mapping
  --dir DATA             keep records in this directory; by default they are in memory
  --partitions N         of each new topic, default 1; a topic is created on first use
  --drop-ack N           handle every Nth Produce request, then close its connection unanswered
  --drop-request N       close the connection instead of handling every Nth Produce request
  --quiet                do not print a line for each batch
  --lang en|th           the language of those lines, default en
  --config NAME=VALUE    change a setting below; may be repeated
  --help                 this text

It is for learning, and for testing how clients retry. There are no consumer groups, transactions,
replicas or authentication: for production data, use Kafka. Ctrl-C stops it cleanly.

A size may have a unit (1MB is 1,000,000 bytes; 1MiB), and so may a time (1.5s, 7d).
Kafka's broker names work too, also in the form KAFKA_LOG_RETENTION_MS.

settings and their defaults:
`

// memorySegmentBytes is the default segment.bytes in memory, where a file is copied as it grows.
const memorySegmentBytes = 8 << 20

const (
	useAddress = "HOST:PORT, such as 127.0.0.1:9092"
	useDir     = "the path of a directory, or leave the flag out to keep records in memory"
	useConfig  = "NAME=VALUE with a setting from klog serve --help"
)

var brokerFlags = []demo.Flag{
	{Name: "addr", Kind: demo.KindText, Default: "127.0.0.1:9092", Use: useAddress},
	{Name: "advertise", Kind: demo.KindText, Use: useAddress},
	{Name: "dir", Kind: demo.KindPath, Use: useDir},
	{Name: "partitions", Kind: demo.KindInt, Min: 1, Max: math.MaxInt32},
	{Name: "drop-ack", Kind: demo.KindInt, Max: math.MaxInt32},
	{Name: "drop-request", Kind: demo.KindInt, Max: math.MaxInt32},
	{Name: "quiet", Kind: demo.KindBool},
	{Name: "lang", Kind: demo.KindChoice, Choices: "en|th"},
	{Name: "config", Kind: demo.KindPath, Use: useConfig},
}

// brokerOptions are the values of klog serve's flags.
type brokerOptions struct {
	addr, dir string
	quiet     bool
	warning   string // about the settings
	broker    kafkaapi.Config
	server    kafkaserver.Server
}

func parseBrokerFlags(args []string) (o *brokerOptions, help bool, err error) {
	given, help, err := cli.ParseFlags(brokerFlags, args)
	v, invalid := demo.Spec{Flags: brokerFlags}.Read(given)
	if err := cmp.Or(err, invalid); help || err != nil {
		return nil, help, err
	}
	o = &brokerOptions{addr: v["addr"], dir: v["dir"], quiet: v.Bool("quiet"),
		broker: kafkaapi.Config{DropAck: v.Int("drop-ack"), DropRequest: v.Int("drop-request"),
			Thai: v["lang"] == "th"}}
	for _, g := range given {
		if err := o.set(g); err != nil {
			return nil, false, err
		}
	}
	b := &o.broker
	if o.dir == "" {
		b.MaxLogBytes = b.Number("max.memory.bytes")
		b.SegmentBytes = max(memorySegmentBytes, b.Number("max.message.bytes"))
	}
	o.server.Limits = kafkaserver.Limits{
		Connections:   b.Number("max.connections"),
		IdleMs:        b.Number("connections.max.idle.ms"),
		FrameBytes:    b.Number("socket.request.max.bytes"),
		BufferedBytes: b.Number("queued.max.request.bytes"),
	}
	o.warning, err = b.Check()
	return o, false, err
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
