package main

import (
	"context"
	"errors"
	"io"
	"os/signal"
	"strings"
	"sync"
	"time"

	"kaenlog/engine/cli"
	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/vfs"
	"kaenlog/scripts/internal/kafkaserver"
	"kaenlog/scripts/internal/signals"
)

// memorySegmentBytes is the default segment.bytes in memory, where a file is copied as it grows.
const memorySegmentBytes = 8 << 20

// brokerCommand is klog serve.
type brokerCommand struct {
	stdout, stderr io.Writer
	stops          *interrupts
}

func (c brokerCommand) command() cli.Other {
	return cli.Other{Name: "serve", Summary: "a single Kafka broker for real clients, with faults",
		Run: c.run}
}

func (c brokerCommand) run(args []string) cli.Result {
	o, help, err := parseBrokerFlags(args)
	switch {
	case help:
		return cli.Result{Stdout: []byte(brokerHelp())}
	case err != nil:
		return cli.Result{Exit: cli.ExitWrong,
			Stderr: "klog: serve: " + cli.OneLine(err.Error()) + "\n" + brokerUsage + "\n"}
	}
	if err := c.serve(o); err != nil {
		return cli.Result{Exit: cli.ExitFailed, Stderr: "klog: serve: " + cli.OneLine(err.Error()) + "\n"}
	}
	return cli.Result{}
}

// serve runs the broker until a signal comes. A second signal ends the process at once.
func (c brokerCommand) serve(o *brokerOptions) error {
	log := &brokerLog{stdout: newLineQueue(c.stdout, "klog: serve: %s"),
		stderr: newLineQueue(c.stderr, "klog: serve: %s"), typedDir: o.dir}
	defer log.close()
	listeners, err := listen(o.addr, log.warn) // first: if the port is taken, no file is created
	if err != nil {
		return err
	}
	for _, l := range listeners {
		defer l.Close()
	}
	addr := boundAddr(listeners[0])
	if len(listeners) > 1 && o.server.Host == "" { // one broker must have one address
		o.server.Host, o.server.Port = addr.Addr().String(), int32(addr.Port())
	}
	storage, err := o.open(log)
	if err != nil {
		return err
	}
	if warning := exposureWarning(addr); warning != "" {
		log.warn(warning)
	}
	if warning := o.cleanupWarning(); warning != "" {
		log.warn(warning)
	}
	var closeErr error
	_ = c.stops.guard(func(func() bool) error {
		ctx, stop := context.WithCancel(context.Background())
		go func() {
			<-c.stops.came()
			signal.Reset(signals.Heeded()...)
			stop()
		}()
		log.print("listening on " + addr.String() + "; " + storage)
		var cleaner sync.WaitGroup
		cleaner.Go(func() { o.clean(ctx) })
		o.server.Serve(ctx, listeners...)
		stop()
		closeErr = o.server.Broker.Close()
		cleaner.Wait()
		return nil // an error would be left to the signal, and never printed
	})
	if closeErr != nil {
		return errors.New(log.typedPaths(closeErr.Error()))
	}
	return nil
}

// open opens the broker, and returns a description of where its records are.
func (o *brokerOptions) open(log *brokerLog) (storage string, err error) {
	cfg := o.broker
	cfg.Warn, o.server.Warn = log.warn, log.warn
	if !o.quiet {
		cfg.Narrate = log.narrate
	}
	cfg.NowMs = func() int64 { return time.Now().UnixMilli() }
	cfg.SegmentBytes = o.segmentBytes()
	if o.dir == "" {
		cfg.MaxLogBytes = o.memoryBytes
		cfg.FS, err = vfs.NewMemory()
		storage = "records are in memory, up to " + sizeText(o.memoryBytes) + ", and are lost on exit"
	} else {
		cfg.FS, cfg.Dir, err = place(o.dir)
		log.fsDir = cfg.Dir
		storage = "records are in " + o.dir
	}
	if err == nil {
		o.server.Broker, err = kafkaapi.Open(cfg)
	}
	if err != nil {
		return "", errors.New("cannot use " + cli.Quote(o.dir) + ": " +
			log.typedPaths(strings.ReplaceAll(err.Error(), "\n", "; ")))
	}
	return storage, nil
}

// brokerOptions are the values of klog serve's flags.
type brokerOptions struct {
	addr, dir   string
	quiet       bool
	memoryBytes int64
	given       map[string]bool // the settings that --config named
	cleanup     cleanupOptions
	broker      kafkaapi.Config
	server      kafkaserver.Server
}
