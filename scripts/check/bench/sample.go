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

// sampleEach is sample for each input with each program. It returns the costs of each input, in
// which the programs are the subjects.
func sampleEach(ctx context.Context, rounds int, inputs, programs []string,
	measure func(input, program string) (cost, error)) (each []costs, _ error) {
	var pairs [][2]string
	for _, input := range inputs {
		for _, program := range programs {
			pairs = append(pairs, [2]string{input, program})
		}
	}
	all, err := sample(ctx, rounds, pairs, func(pair [2]string) (cost, error) {
		return measure(pair[0], pair[1])
	})
	for i := range inputs {
		from, to := i*len(programs), (i+1)*len(programs)
		each = append(each, costs{all.ms[from:to], all.memory[from:to]})
	}
	return each, err
}

func msSince(start time.Time) float64 { return time.Since(start).Seconds() * 1000 }

// compared returns a row from the costs of this tree and then, if it was measured, of the release.
func compared(what, unit string, values [][]float64) row {
	r := row{What: what, Unit: unit, Values: values[0]}
	if len(values) > 1 {
		r.Released = values[1]
	}
	return r
}

// beside returns the row with a baseline.
func (r row) beside(name string, values []float64) row {
	r.Baseline = &baseline{Name: name, Values: values}
	return r
}
