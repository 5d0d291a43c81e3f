// Command worker produces batches on request. It uses only released API, so that the
// benchmark can build it against both versions of the engine.
//
//	worker DIR PRODUCERS RECORDS
//
// An empty DIR keeps the files in memory. For each number on standard input, the worker produces
// that many batches and prints a line.
package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"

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
	work, err := ours.Produce(ours.Load{Batch: batch, Producers: producers, Partitions: 1,
		Dir: args[0]}).Begin()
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
