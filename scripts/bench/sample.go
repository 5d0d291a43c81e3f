package main

import (
	"context"
	"math/rand/v2"
	"runtime"
	"time"
)

// cost is what one subject needed in one round. The row says in which unit memory is.
type cost struct{ ms, memory float64 }

// costs are indexed by subject, and then by round.
type costs struct{ ms, memory [][]float64 }

// sample measures each subject once in each round, so that a disturbance meets them all. Their
// order changes, because each leaves something in the caches and the journal for the next.
func sample[T any](ctx context.Context, rounds int, subjects []T,
	measure func(T) (cost, error)) (costs, error) {
	all := costs{make([][]float64, len(subjects)), make([][]float64, len(subjects))}
	random := rand.New(rand.NewPCG(1, 2))
	for range rounds {
		for _, i := range random.Perm(len(subjects)) {
			if err := ctx.Err(); err != nil {
				return all, err
			}
			runtime.GC()
			c, err := measure(subjects[i])
			if err != nil {
				return all, err
			}
			all.ms[i], all.memory[i] = append(all.ms[i], c.ms), append(all.memory[i], c.memory)
		}
	}
	return all, nil
}

func msSince(start time.Time) float64 { return time.Since(start).Seconds() * 1000 }

// compared returns the row of the first subject, with the others as its baselines. A last baseline
// without values is left out: that is the release in a clone that lacks it.
func compared(what, unit string, values [][]float64, baselines ...baseline) row {
	r := row{What: what, Unit: unit, Values: values[0]}
	for i, other := range values[1:] {
		r.Baselines = append(r.Baselines, baseline{baselines[i].Name, other, baselines[i].Target})
	}
	return r
}
