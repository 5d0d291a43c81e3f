package main

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/scripts/internal/kafkaserver"
)

func TestServeFlagSpellings(t *testing.T) {
	for line, quiet := range map[string]bool{"": false, "--quiet": true, "-quiet --": true,
		"--quiet=yes": true, "--quiet=ON": true, "-quiet=T": true, "--quiet=True": true,
		"--quiet --quiet=no": false, "-quiet=f": false, "--dir -quiet": false} {
		if o, _, err := parseBrokerFlags(strings.Fields(line)); err != nil || o.quiet != quiet {
			t.Errorf("%s: %+v, %v", line, o, err)
		}
	}
	for _, line := range []string{"-h", "--help=true", "--partitions 0 --help"} {
		if _, help, err := parseBrokerFlags(strings.Fields(line)); !help || err != nil {
			t.Errorf("%s: help %t, %v", line, help, err)
		}
	}
}

func TestServeAppliesItsOwnSettings(t *testing.T) {
	o, _, err := parseBrokerFlags(strings.Fields("--config num.partitions=5 --partitions 3 " +
		"--config max.connections=7 --config connections.max.idle.ms=1.5s " +
		"--config socket.request.max.bytes=1kB --config queued.max.request.bytes=1KiB " +
		"--config max.memory.bytes=1GB --config message.max.bytes=9MiB"))
	if err != nil {
		t.Fatal(err)
	}
	want := kafkaserver.Limits{Connections: 7, IdleMs: 1500, FrameBytes: 1000, BufferedBytes: 1024}
	if b := &o.broker; o.server.Limits != want || b.MaxLogBytes != 1e9 ||
		b.Number("partitions") != 3 || b.Number("segment.bytes") != 9<<20 {
		t.Errorf("%+v, %+v", o.server.Limits, b)
	}
}

func TestServeReportsFlagsThatAreWrongOrHaveNoEffect(t *testing.T) {
	for line, want := range map[string]string{
		"--quiet=maybe":                     `invalid --quiet "maybe": use true or false`,
		"--quiet yes":                       "write --quiet=yes",
		"--quite":                           "did you mean --quiet?",
		"--format json":                     `unknown flag "--format"`,
		"data":                              `unexpected argument "data"`,
		"--addr":                            "--addr needs a value: use HOST:PORT",
		"--addr 9092":                       `invalid --addr "9092": use HOST:PORT`,
		"--advertise :1":                    `invalid --advertise ":1"`,
		"--advertise host:65536":            `invalid --advertise "host:65536"`,
		"--dir --quiet":                     "--dir needs a value",
		"--dir --data":                      "leave the flag out",
		"--config retention.ms":             "use NAME=VALUE",
		"--config replicas=3":               "only a scenario has this setting",
		"--partitions 1001":                 "more than max.partitions, which is 1000",
		"--config retention.bytes=1MB":      "which roll at 8 MiB",
		"--config retention.bytes=1 -dir=d": "which roll at 1024 MiB",
	} {
		o, _, err := parseBrokerFlags(strings.Fields(line))
		got := fmt.Sprint(err)
		if err == nil {
			got = o.warning
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %q, want %q", line, got, want)
		}
	}
}
