package measure

import "context"

// Samples are figures that the subjects measured themselves: [subject][round].
type Samples[T any] [][]T

// Sample calls one for each of n subjects in each round, in an order that changes. Unlike Compare,
// it lets a subject time only a part of its work, and finish before the next one begins.
//
// Errors: the first that one returns; the context's.
func Sample[T any](ctx context.Context, rounds, n int, one func(subject int) (T, error)) (
	Samples[T], error) {
	samples := make(Samples[T], n)
	for round := range rounds {
		for _, i := range order(n, round, 0) {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			sample, err := one(i)
			if err != nil {
				return nil, err
			}
			samples[i] = append(samples[i], sample)
		}
	}
	return samples, nil
}

// Figure picks one number from each sample.
func (s Samples[T]) Figure(pick func(T) float64) Figure {
	f := make(Figure, len(s))
	for i, rounds := range s {
		for _, sample := range rounds {
			f[i] = append(f[i], pick(sample))
		}
	}
	return f
}

// Figure is a cost, such as a time or a size: [subject][round].
type Figure [][]float64

// Of returns a subject's cost.
func (f Figure) Of(subject int) Spread { return SpreadOf(f[subject]) }

// Speed returns another subject's cost as a multiple of this one's, paired by round.
func (f Figure) Speed(of, against int) Spread {
	var ratios []float64
	for round, cost := range f[of] {
		ratios = append(ratios, f[against][round]/cost)
	}
	return SpreadOf(ratios)
}
