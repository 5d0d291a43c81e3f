package main

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/scripts/check/bench/brokers"
)

// growth compares the cost of some work with that of a tenth of it.
func (b *bench) growth() ([]row, error) {
	played, errPlay := b.play(9, []string{script(10_000), script(1000)})
	joins, errJoin := b.join("100", "10")
	verified, err := b.verify(math.MaxInt32, 200<<20)
	if err := errors.Join(errPlay, errJoin, err); err != nil {
		return nil, err
	}
	long, short := played[0], played[1]
	return []row{
		compared("10,000 commands, restarting every 50", "ms", long.ms).
			beside("1,000 commands", short.ms[0]),
		compared("the bytes that they allocate", "MB", long.memory).
			beside("1,000 commands", short.memory[0]),
		compared("a join in the consumer protocol, with 100 members", "ms", joins[0].ms).
			beside("10 members", joins[1].ms[0]),
		compared("verifying 2 GiB, a tenth damaged", "ms", verified[0].ms).
			beside("200 MiB", verified[1].ms[0]),
	}, nil
}

// script returns a scenario of n commands, rounded up to a multiple of 50.
func script(n int) string {
	var lines []string
	for end := 0; len(lines) < n; {
		lines = append(lines, "producer till --idempotent")
		for range 9 {
			lines = append(lines, `send table3="khao soi" table8=tea --drop ack`, "resend",
				"send table5=coffee", fmt.Sprint("fetch ", end), `expect values="khao soi",tea,coffee`)
			end += 3
		}
		lines = append(lines, "roll", "crash", "restart", "wait 30s")
	}
	return strings.Join(lines, "\n")
}

// join times a join in a group of each size, in each source: see the command in joiner/.
func (b *bench) join(sizes ...string) ([]costs, error) {
	joiners, err := b.build(nil, "build", "-o", "OUT",
		filepath.Join(b.root, "scripts", "check", "bench", "joiner", "main.go"))
	if err != nil {
		return nil, err
	}
	return sampleEach(b.ctx, 15, sizes, joiners, func(size, joiner string) (c cost, _ error) {
		out, err := b.command(b.dir, joiner, "-members", size).Output()
		if err == nil {
			_, err = fmt.Sscan(string(out), &c.ms)
		}
		return c, err
	})
}

// verify times klog verify on a damaged segment of each size.
func (b *bench) verify(sizes ...int64) ([]costs, error) {
	binaries, err := b.buildKlog()
	if err != nil {
		return nil, err
	}
	var dirs []string
	for _, size := range sizes {
		dir := filepath.Join(b.dir, fmt.Sprint("damaged", size))
		defer os.RemoveAll(dir)
		if err := writeDamaged(dir, size); err != nil {
			return nil, err
		}
		dirs = append(dirs, dir)
	}
	return sampleEach(b.ctx, 5, dirs, binaries, func(dir, klog string) (cost, error) {
		cmd, start := exec.CommandContext(b.ctx, klog, "verify", dir), time.Now()
		if err := cmd.Run(); cmd.ProcessState.ExitCode() != 1 {
			return cost{}, fmt.Errorf("klog verify: expected exit status 1: %v", err)
		}
		return cost{ms: msSince(start)}, nil
	})
}

// writeDamaged fills a new partition directory with batches of 100 records, and then overwrites
// every tenth MiB, half with zeros and half with random bytes.
func writeDamaged(dir string, size int64) error {
	encoded, err := batch.Append(nil, batch.NoProducer, brokers.Records(100, 100))
	if err := errors.Join(err, os.Mkdir(dir, 0o755)); err != nil {
		return err
	}
	f, err := os.Create(filepath.Join(dir, segment.FileName(0, segment.LogSuffix)))
	if err != nil {
		return err
	}
	b := batch.Batch(encoded)
	for i := int64(0); i < size/b.Size() && err == nil; i++ {
		b.Stamp(i*int64(b.Count()), 0)
		_, err = f.Write(b)
	}
	noise, random := make([]byte, 1<<20), rand.NewChaCha8([32]byte{})
	for pos := int64(1 << 20); pos < size-2<<20 && err == nil; pos += 10 << 20 {
		random.Read(noise[len(noise)/2:])
		_, err = f.WriteAt(noise, pos)
	}
	return errors.Join(err, f.Sync(), f.Close())
}
