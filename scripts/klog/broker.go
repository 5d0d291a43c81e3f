package main

import (
	"context"
	"errors"
	"io"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"time"

	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
	"kaenlog/scripts/internal/kafkaserver"
	"kaenlog/scripts/internal/signals"
)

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
		return cli.Result{Stdout: []byte(brokerIntro + kafkaapi.SettingsHelp())}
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
	log.stdout.timestamps, log.stderr.timestamps = o.timestamps, o.timestamps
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
	if o.warning != "" {
		log.warn("warning: " + o.warning)
	}
	var closeErr error
	_ = c.stops.guard(func(func() bool) error {
		ctx, stop := context.WithCancel(context.Background())
		go func() {
			<-c.stops.came()
			signal.Reset(signals.Heeded()...)
			stop()
		}()
		log.announce("listening on " + addr.String() + "; " + storage)
		var background sync.WaitGroup
		background.Go(func() { o.clean(ctx) })
		background.Go(func() { kafkaserver.RunTimer(ctx, o.server.Broker.FlushDue) })
		o.server.Serve(ctx, listeners...)
		stop()
		closeErr = o.server.Broker.Close()
		background.Wait()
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
	if o.dir == "" {
		cfg.FS, err = vfs.NewMemory()
		storage = "records are in memory, up to " + sizeText(cfg.MaxLogBytes) + ", and are lost on exit"
	} else {
		cfg.FS, cfg.Dir, err = place(o.dir)
		log.fsDir = cfg.Dir
		cfg.DirLabel, _ = resolve(o.dir) // place reports its error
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

// clean runs retention and compaction at each interval until ctx ends.
func (o *brokerOptions) clean(ctx context.Context) {
	interval := time.Duration(o.broker.Number("log.retention.check.interval.ms")) * time.Millisecond
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(interval):
			o.server.Broker.Clean()
		}
	}
}

func sizeText(n int64) string {
	if n%(1<<20) == 0 {
		return strconv.FormatInt(n>>20, 10) + " MiB"
	}
	return strconv.FormatInt(n, 10) + " bytes"
}
