package kafkaapi

import "sync"

// recent is what the narration remembers between requests. It forgets everything at maxEntries,
// since the keys of deleted topics and of clients that have left would pile up. The zero value is
// ready for use.
type recent[K, V comparable] struct {
	mu     sync.Mutex
	values map[K]V
}

// store stores a value, and reports whether that is a change.
func (r *recent[K, V]) store(key K, value V) (changed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	before, known := r.values[key]
	if r.values == nil || !known && len(r.values) >= maxEntries {
		r.values = map[K]V{}
	}
	r.values[key] = value
	return !known || before != value
}

func (r *recent[K, V]) load(key K) (V, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	value, ok := r.values[key]
	return value, ok
}

func (r *recent[K, V]) forget(key K) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.values, key)
}
