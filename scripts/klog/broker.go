package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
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
	listener, err := net.Listen("tcp", o.addr) // first: if the port is taken, no file is created
	if err != nil {
		return fmt.Errorf("%w; choose another address with --addr", err)
	}
	defer listener.Close()
	log := &brokerLog{stdout: c.stdout, stderr: c.stderr}
	o.broker.Warn, o.server.Warn = log.warn, log.warn
	if !o.quiet {
		o.broker.Narrate = log.print
	}
	storage, err := o.open()
	if err != nil {
		return err
	}
	if warning := exposureWarning(listener.Addr().(*net.TCPAddr).AddrPort()); warning != "" {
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
		log.print("listening on " + listener.Addr().String() + "; " + storage)
		var cleaner sync.WaitGroup
		cleaner.Go(func() { o.clean(ctx) })
		o.server.Serve(ctx, listener)
		stop()
		closeErr = o.server.Broker.Close()
		cleaner.Wait()
		return nil // an error would be left to the signal, and never printed
	})
	return closeErr
}

func exposureWarning(addr netip.AddrPort) string {
	if addr.Addr().IsLoopback() {
		return ""
	}
	return "warning: there is no authentication or encryption; whoever can reach " + addr.String() +
		" can read and write every topic"
}

// open opens the broker, and returns a description of where its records are.
func (o *brokerOptions) open() (storage string, err error) {
	cfg := o.broker
	cfg.NowMs = func() int64 { return time.Now().UnixMilli() }
	cfg.SegmentBytes = o.segmentBytes()
	if o.dir == "" {
		cfg.MaxLogBytes = o.memoryBytes
		cfg.FS, err = vfs.NewMemory()
		storage = "records are in memory, up to " + sizeText(o.memoryBytes) + ", and are lost on exit"
	} else {
		cfg.FS, cfg.Dir, err = place(o.dir)
		storage = "records are in " + o.dir
	}
	if err == nil {
		o.server.Broker, err = kafkaapi.Open(cfg)
	}
	if err != nil {
		return "", errors.New("cannot use " + cli.Quote(o.dir) + ": " +
			strings.ReplaceAll(err.Error(), "\n", "; "))
	}
	return storage, nil
}

// brokerLog writes whole lines from many goroutines.
type brokerLog struct {
	stdout, stderr io.Writer

	printing sync.Mutex
	warning  sync.Mutex
	since    time.Time
	warned   map[string]bool
}

func (l *brokerLog) print(line string) {
	l.printing.Lock()
	defer l.printing.Unlock()
	io.WriteString(l.stdout, line+"\n") // the broker goes on if its reader has left
}

// warn prints at most 100 warnings a minute, and each only once, since clients retry in a loop.
func (l *brokerLog) warn(line string) {
	l.warning.Lock()
	defer l.warning.Unlock()
	if time.Since(l.since) > time.Minute {
		l.since, l.warned = time.Now(), map[string]bool{}
	}
	if !l.warned[line] && len(l.warned) < 100 {
		l.warned[line] = true
		io.WriteString(l.stderr, "klog: serve: "+cli.OneLine(line)+"\n")
	}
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
