// Command worker produces batches on request. It uses only released API, so that the
// benchmark can build it against both versions of the engine.
//
//	worker DIR PRODUCERS RECORDS
//
// PRODUCERS 0 serves frames without a sync. For each number on standard input, the worker produces
// that many batches and prints a line.
package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/wire"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func run(args []string) error {
	if len(args) != 3 {
		return errors.New("usage: worker DIR PRODUCERS RECORDS")
	}
	producers, errProducers := strconv.Atoi(args[1])
	records, errRecords := strconv.Atoi(args[2])
	if err := errors.Join(errProducers, errRecords); err != nil {
		return err
	}
	batch, err := ours.Batch(ours.Records(records, 100))
	if err != nil {
		return err
	}
	subject := ours.Produce(args[0], batch, producers)
	if producers == 0 {
		subject = frames(batch)
	}
	work, err := subject.Begin()
	for n := 0; err == nil; {
		fmt.Println("ready")
		if _, err = fmt.Scan(&n); err == io.EOF {
			return work.End()
		} else if err == nil {
			err = work.Do(n)
		}
	}
	return err
}

func frames(batch []byte) measure.Subject {
	return measure.Subject{Begin: func() (measure.Work, error) {
		p, err := partition.Open(vfs.FromHackpad(crashfs.New(), vfs.Options{}), "t-0",
			partition.Config{NowMs: func() int64 { return ours.NowMs }})
		if err != nil {
			return measure.Work{}, err
		}
		frame := (&wire.BatchRequest{Acks: partition.AcksLeader, Records: batch}).Frame()
		return measure.Work{End: p.Close, Do: func(n int) error {
			var pipe wire.Pipe
			for range n {
				pipe.ToBroker.Write(frame)
			}
			return p.Serve(&pipe)
		}}, nil
	}}
}
