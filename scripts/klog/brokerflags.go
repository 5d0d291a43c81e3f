package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"net"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/cli"
	"kaenlog/engine/demo"
	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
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

settings and their defaults:
`

// setting is what --config can change. If it has no preset, about explains the default.
type setting struct {
	name, preset, about string
	set                 func(text string) error
}

// number is a setting from 1 to most. A preset of 0 is none.
func number(name string, value *int64, preset, most int64, about string) setting {
	return numberFrom(1, name, value, preset, most, about)
}

func numberFrom(least int64, name string, value *int64, preset, most int64, about string) setting {
	s := setting{name: name, about: about,
		set: func(text string) error { return setCount(value, text, least, most) }}
	if preset != 0 {
		s.preset = strconv.FormatInt(preset, 10)
	}
	return s
}

func (o *brokerOptions) settings() []setting {
	b, limits := &o.broker, &o.server.Limits
	return slices.Concat([]setting{
		number("segment.bytes", &b.SegmentBytes, 0, math.MaxInt32, "1 GiB on disk, 8 MiB in memory"),
		number("segment.ms", &b.SegmentMs, 0, math.MaxInt64,
			"no limit; roll when a segment's timestamps span more"),
	}, o.cleanup.settings(), []setting{
		number("max.message.bytes", &b.MaxMessageBytes, partition.DefaultMaxMessageBytes,
			wire.MaxFrameBytes, "the largest batch"),
		number("message.timestamp.after.max.ms", &b.TimestampAfterMaxMs,
			kafkaapi.DefaultTimestampAfterMaxMs, math.MaxInt64, "how far ahead a record may be stamped"),
		number("producer.id.expiration.ms", &b.ProducerIDExpirationMs,
			partition.DefaultProducerIDExpirationMs, math.MaxInt32, "when an idle producer is forgotten"),
		number("max.memory.bytes", &o.memoryBytes, 256<<20, math.MaxInt64, "of records, without --dir"),
		number("max.partitions", &b.MaxPartitions, kafkaapi.DefaultMaxPartitions, math.MaxInt32,
			"of all topics together"),
		number("max.connections", &limits.Connections, 1024, math.MaxInt32, "open at once"),
		number("connections.max.idle.ms", &limits.IdleMs, 600_000, math.MaxInt32,
			"when an idle or stalled connection is closed"),
		number("socket.request.max.bytes", &limits.FrameBytes, wire.MaxFrameBytes, wire.MaxFrameBytes,
			"the largest request"),
		number("queued.max.request.bytes", &limits.BufferedBytes, 128<<20, math.MaxInt64,
			"of all buffered requests and responses"),
	})
}

func brokerHelp() string {
	text := brokerIntro
	for _, s := range new(brokerOptions).settings() {
		if s.preset != "" {
			s.about = s.preset + ", " + s.about
		}
		text += fmt.Sprintf("  %-31s %s\n", s.name, s.about)
	}
	return text
}

func parseBrokerFlags(args []string) (o *brokerOptions, help bool, err error) {
	o = &brokerOptions{addr: "127.0.0.1:9092", broker: kafkaapi.Config{Partitions: 1},
		given: map[string]bool{}}
	for _, s := range o.settings() {
		if s.preset != "" {
			_ = s.set(s.preset) // a preset is valid
		}
	}
	flags := flag.NewFlagSet("serve", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.BoolVar(&o.quiet, "quiet", false, "")
	var invalid error // reported in our own wording, which has two hyphens
	for name, set := range o.setters() {
		flags.Func(name, "", func(text string) error {
			if err := set(text); err != nil && invalid == nil {
				invalid = fmt.Errorf("invalid --%s %s: %w", name, cli.Quote(text), err)
			}
			return nil
		})
	}
	switch err := flags.Parse(args); {
	case err != nil:
		return nil, errors.Is(err, flag.ErrHelp), explainFlagError(flags, err)
	case invalid != nil:
		return nil, false, invalid
	case flags.NArg() > 0:
		return nil, false, errors.New("unexpected argument " + cli.Quote(flags.Arg(0)))
	case o.broker.Partitions > o.broker.MaxPartitions:
		return nil, false, fmt.Errorf("--partitions %d is more than max.partitions, which is %d",
			o.broker.Partitions, o.broker.MaxPartitions)
	}
	return o, false, o.applyCleanup()
}

// explainFlagError rewords package flag's errors as klog's other commands put them.
func explainFlagError(flags *flag.FlagSet, err error) error {
	if name, ok := strings.CutPrefix(err.Error(), "flag needs an argument: "); ok {
		return errors.New("-" + name + " needs a value")
	}
	name, ok := strings.CutPrefix(err.Error(), "flag provided but not defined: ")
	if !ok {
		return err
	}
	var known []string
	flags.VisitAll(func(f *flag.Flag) { known = append(known, "--"+f.Name) })
	return errors.New("unknown flag " + cli.Quote("-"+name) + cli.DidYouMean("-"+name, known))
}

// setters returns a function for each flag that takes a value. Its error says what to use.
func (o *brokerOptions) setters() map[string]func(string) error {
	count := func(dst *int64, least int64) func(string) error {
		return func(text string) error { return setCount(dst, text, least, math.MaxInt32) }
	}
	return map[string]func(string) error{
		"partitions":   count(&o.broker.Partitions, 1),
		"drop-ack":     count(&o.broker.DropAck, 0),
		"drop-request": count(&o.broker.DropRequest, 0),
		"config":       o.configure,
		"addr": func(text string) error {
			o.addr = text
			_, _, err := splitAddress(text)
			return err
		},
		"advertise": func(text string) (err error) {
			if o.server.Host, o.server.Port, err = splitAddress(text); o.server.Host == "" ||
				o.server.Port == 0 {
				return errAddress
			}
			return err
		},
		"dir": func(text string) error {
			if o.dir = text; text == "" || strings.HasPrefix(text, "--") {
				return errors.New("name a directory, or leave the flag out to keep records in memory")
			}
			return nil
		},
		"lang": func(text string) error {
			if o.broker.Thai = strings.EqualFold(text, "th"); !o.broker.Thai &&
				!strings.EqualFold(text, "en") {
				return errors.New("use en or th")
			}
			return nil
		},
	}
}

func (o *brokerOptions) configure(text string) error {
	name, value, _ := strings.Cut(text, "=")
	var names []string
	for _, s := range o.settings() {
		if strings.EqualFold(s.name, name) {
			o.given[s.name] = true
			return s.set(value)
		}
		names = append(names, s.name)
	}
	return errors.New("use NAME=VALUE with a setting from klog serve --help" +
		cli.DidYouMean(name, names))
}

func setCount(dst *int64, text string, least, most int64) error {
	n, ok := demo.Int(text)
	if !ok || n < least || n > most {
		return fmt.Errorf("use a whole number from %d to %d", least, most)
	}
	*dst = n
	return nil
}

var errAddress = errors.New("use HOST:PORT, such as 127.0.0.1:9092")

func splitAddress(text string) (host string, port int32, err error) {
	host, digits, errSplit := net.SplitHostPort(text)
	n, errPort := strconv.ParseUint(digits, 10, 16)
	if errSplit != nil || errPort != nil {
		return "", 0, errAddress
	}
	return host, int32(n), nil
}
