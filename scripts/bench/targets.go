package main

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
)

// The brokers, as the table names them. The other one is release.
const (
	thisTree     = "this tree"
	kafkaFsync   = "Kafka with flush.messages=1"
	kafkaShipped = "Kafka with default settings"
	fake         = "kfake"
)

// fakeCommand makes this program a kfake broker: bench kfake DIR.
const fakeCommand = "kfake"

func (b *bench) buildKlog(source, dir string) error {
	return b.command(source, "go", "build", "-o", dir+string(filepath.Separator),
		"./scripts/klog").Run()
}

// binaries returns the directory into which klogVersions builds a version.
func (b *bench) binaries(name string) string { return filepath.Join(b.dir, "bin", name) }

// version is klog serve of one source tree.
type version struct {
	name  string
	serve brokers.Command
}

// klogVersions builds klog of this tree, which comes first, and of the release, once.
func (b *bench) klogVersions() ([]version, error) {
	if b.versions != nil {
		return b.versions, nil
	}
	old, err := b.releaseSource()
	if err != nil {
		return nil, err
	}
	for _, v := range []struct{ name, source string }{{thisTree, b.root}, {release, old}} {
		if v.source == "" {
			continue
		}
		dir := b.binaries(v.name)
		if err := b.buildKlog(v.source, dir); err != nil {
			return nil, err
		}
		b.versions = append(b.versions, version{v.name, brokers.Klog(filepath.Join(dir, "klog"), 1)})
	}
	return b.versions, nil
}

func (b *bench) klogTargets() (targets []brokers.Target, err error) {
	versions, err := b.klogVersions()
	for _, v := range versions {
		targets = append(targets, v.serve.Target(b.ctx, v.name, b.dir))
	}
	return targets, err
}

// kafkaTargets returns Kafka with and without fsync. The first call starts it and warms it up, and
// it runs until the end of the benchmark.
func (b *bench) kafkaTargets() (fsync, shipped brokers.Target, err error) {
	cold := b.kafka == nil
	if cold {
		if b.kafka, err = brokers.StartKafka(b.dir); err != nil {
			return fsync, shipped, err
		}
	}
	fsync = b.kafka.Target(b.ctx, kafkaFsync, true)
	shipped = b.kafka.Target(b.ctx, kafkaShipped, false)
	if cold {
		err = b.warmUp(fsync, shipped)
	}
	return fsync, shipped, err
}

// allTargets returns every broker, this tree's first.
func (b *bench) allTargets() ([]brokers.Target, error) {
	targets, errKlog := b.klogTargets()
	self, errSelf := os.Executable()
	if err := errors.Join(errKlog, errSelf); err != nil {
		return nil, err
	}
	fsync, shipped, err := b.kafkaTargets()
	return append(targets, fsync, shipped,
		brokers.Command{self, fakeCommand}.Target(b.ctx, fake, b.dir)), err
}

func targetNames(targets []brokers.Target) (names []string) {
	for _, t := range targets {
		names = append(names, t.Name)
	}
	return names
}

// comparison is one cost on several brokers, of which this tree's is the first.
type comparison struct {
	what  string
	names []string
	cost  func(broker int) string
	speed func(of, against int) measure.Spread
	goals map[string]float64 // the least speed, by the other broker's name
}

// compareFigure compares a sampled cost, which format prints.
func compareFigure(what string, names []string, f measure.Figure,
	format func(float64) string) comparison {
	return comparison{what: what, names: names, speed: f.Speed,
		cost:  func(i int) string { return format(f.Of(i).Median) },
		goals: map[string]float64{release: releaseGoal}}
}

// rows returns a row for each other broker, with the release's ratio beside this tree's.
func (c comparison) rows() (rows []measure.Row) {
	old := slices.Index(c.names, release)
	for i := 1; i < len(c.names); i++ {
		row := measure.Row{What: c.what, Here: c.cost(0), Beside: c.names[i], There: c.cost(i),
			Ratio: c.speed(0, i), Reach: c.goals[c.names[i]]}
		if old >= 0 && i != old {
			row.Released = c.speed(old, i).Median
		}
		rows = append(rows, row)
	}
	return rows
}
