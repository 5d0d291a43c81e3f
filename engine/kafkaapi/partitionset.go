package kafkaapi

import (
	"cmp"
	"slices"
)

// partitionSet holds one value for each partition that a request names, however often, in the order
// of their first mention.
type partitionSet[T any] struct {
	keys      []partitionKey
	values    []T
	positions map[partitionKey]int // built at the second call, which most requests never reach
}

type partitionKey struct {
	topic string
	index int32
}

// at returns a partition's value, which is zero at first. The pointer is valid until the next call.
func (s *partitionSet[T]) at(topic string, index int32) *T {
	key := partitionKey{topic, index}
	if s.positions == nil && len(s.keys) == 1 {
		s.positions = map[partitionKey]int{s.keys[0]: 0}
	}
	i, ok := s.positions[key]
	if !ok {
		i = len(s.keys)
		s.keys, s.values = append(s.keys, key), append(s.values, *new(T))
	}
	if s.positions != nil {
		s.positions[key] = i
	}
	return &s.values[i]
}

// groupByTopic moves the partitions of each topic together.
func (s *partitionSet[T]) groupByTopic() {
	if !slices.ContainsFunc(s.keys, func(k partitionKey) bool { return k.topic != s.keys[0].topic }) {
		return
	}
	first := map[string]int{}
	for i, key := range slices.Backward(s.keys) {
		first[key.topic] = i
	}
	slices.SortStableFunc(s.keys, func(a, b partitionKey) int {
		return cmp.Compare(first[a.topic], first[b.topic])
	})
	values := make([]T, len(s.values))
	for i, key := range s.keys {
		values[i], s.positions[key] = s.values[s.positions[key]], i
	}
	s.values = values
}

// topics iterates over the runs of values that have the same topic.
func (s *partitionSet[T]) topics(yield func(topic string, values []T) bool) {
	for start, end := 0, 0; start < len(s.keys); start = end {
		for end < len(s.keys) && s.keys[end].topic == s.keys[start].topic {
			end++
		}
		if !yield(s.keys[start].topic, s.values[start:end]) {
			return
		}
	}
}
