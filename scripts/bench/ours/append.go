package ours

import (
	"errors"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/plain"
)

// ending closes, looks and cleans up.
func ending(shut func() error, at string, look func(string) error, end func() error) func() error {
	return func() error {
		err := shut()
		if look != nil && err == nil {
			err = look(at)
		}
		return errors.Join(err, end())
	}
}

// Append appends b to a log once an operation, stamped with the next offset, nothing synced.
func Append(dir string, b []byte) measure.Subject { return appendOnly(dir, b, nil) }

func appendOnly(dir string, b []byte, look func(dir string) error) measure.Subject {
	return measure.Subject{Name: "segment append", Begin: func() (measure.Work, error) {
		at, end, err := plain.Dir(dir)
		if err != nil {
			return measure.Work{}, err
		}
		l, err := openLog(at, segment.Config{})
		if err != nil {
			return measure.Work{}, errors.Join(err, end())
		}
		one := append(batch.Batch(nil), b...)
		do := func(n int) error {
			for range n {
				one.Stamp(l.End(), 0)
				if err := l.Append(one, NowMs); err != nil {
					return err
				}
			}
			return nil
		}
		return measure.Work{Do: do, End: ending(l.Close, at, look, end)}, nil
	}}
}

func openLog(dir string, cfg segment.Config) (*segment.Log, error) {
	fsys, err := Disk(dir)
	if err != nil {
		return nil, fmt.Errorf("opening the disk: %w", err)
	}
	return segment.Open(fsys, ".", cfg, nil)
}
