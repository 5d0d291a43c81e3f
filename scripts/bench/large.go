package main

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"sync"

	"kaenlog/engine/batch"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
)

// largeSegments runs the klog binary on segments of 200 MiB and 2 GiB, before and after damage.
func (b *bench) largeSegments() (rows []measure.Row, err error) {
	at, err := b.below("large")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(at)
	one, err := hundred()
	if err != nil {
		return nil, err
	}
	small, large := filepath.Join(at, "small"), filepath.Join(at, "large")
	smallSize, largeSize := int64(b.scaled(200<<20)), int64(b.scaled(math.MaxInt32))
	if err := errors.Join(b.buildKlog(b.root, at), writeSegment(small, one, smallSize),
		writeSegment(large, one, largeSize)); err != nil {
		return nil, err
	}
	for exit, state := range []string{"healthy", "damaged"} {
		if state == "damaged" {
			if err := errors.Join(damage(small, smallSize), damage(large, largeSize)); err != nil {
				return nil, err
			}
		}
		var peak float64
		var mu sync.Mutex
		run := func(exit int, args ...string) error {
			cmd := exec.CommandContext(b.ctx, filepath.Join(at, "klog"), args...)
			if err := cmd.Run(); cmd.ProcessState.ExitCode() != exit {
				return fmt.Errorf("klog %s: expected exit status %d: %v", args[0], exit, err)
			}
			mu.Lock()
			defer mu.Unlock()
			peak = max(peak, float64(measure.PeakRSS(cmd.ProcessState))/(1<<20))
			return nil
		}
		t, err := measure.Compare(b.ctx, measure.Plan{Rounds: b.longRounds, Turns: 1, Ops: 1},
			[]measure.Subject{once("small", func() error { return run(exit, "verify", small) }),
				once("large", func() error { return run(exit, "verify", large) })})
		if err == nil && state == "damaged" { // nine tenths of it are healthy, so this covers both
			salvaged := filepath.Join(at, "salvaged")
			dumped := make(chan error) // only memory is measured from here on, so two can run at once
			go func() { dumped <- run(exit, "dump", "--records", large) }()
			err = errors.Join(run(0, "recover", large, "--salvage", salvaged),
				run(0, "verify", salvaged), os.RemoveAll(salvaged), <-dumped, run(0, "recover", large))
		}
		if err != nil {
			return nil, err
		}
		rows = append(rows, measure.Row{What: "time to verify a " + state + " segment of 2 GiB",
			Here: rounded(t.Op(1)), Beside: "200 MiB; linear is 10.2",
			There: rounded(t.Op(0)), Ratio: t.Speed(0, 1), Reach: 12, AtMost: true})
		if peak > 0 {
			rows = append(rows, measure.Row{What: "peak memory on a " + state + " segment of 2 GiB",
				Here: "–", Beside: "–", There: "–", Reach: 64, AtMost: true, Unit: " MiB",
				Ratio: measure.Spread{Median: peak, Least: peak, Most: peak}})
		}
	}
	return rows, nil
}

// once makes a subject for comparisons with one operation in each turn.
func once(name string, do func() error) measure.Subject {
	return measure.Subject{Name: name, Begin: func() (measure.Work, error) {
		return measure.Work{Do: func(int) error { return do() }}, nil
	}}
}

// writeSegment fills a new partition directory with as many copies of a batch as fit in size.
func writeSegment(dir string, b batch.Batch, size int64) error {
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	f, err := os.Create(ours.LogFile(dir))
	if err != nil {
		return err
	}
	for i := int64(0); i < size/b.Size() && err == nil; i++ {
		b.Stamp(i*int64(b.Count()), 0)
		_, err = f.Write(b)
	}
	return errors.Join(err, f.Sync(), f.Close())
}

// damage overwrites every tenth MiB of a segment, half with zeros and half with random bytes.
func damage(dir string, size int64) error {
	f, err := os.OpenFile(ours.LogFile(dir), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	noise, random := make([]byte, 1<<20), rand.NewChaCha8([32]byte{})
	for pos := int64(1 << 20); pos < size-2<<20 && err == nil; pos += 10 << 20 {
		random.Read(noise[len(noise)/2:])
		_, err = f.WriteAt(noise, pos)
	}
	return errors.Join(err, f.Sync(), f.Close())
}
