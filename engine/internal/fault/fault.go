// Package fault parses, matches and counts the rules of klog serve --fault and of a scenario's
// fault command. Each driver carries out their actions. site/docs/serve.md has the semantics.
package fault

import (
	"slices"
	"sync"
	"sync/atomic"

	"kaenlog/engine/kerr"
)

// Rule is a parsed fault rule.
type Rule struct {
	Text                 string // as it was written
	API                  string
	Topic, Group, Client string // "" matches any request

	Action  Action
	DelayMs int64     // for Delay
	Code    kerr.Code // for Error

	After int64 // matching requests that pass first
	Every int64 // of those that follow; 1 is each
	Times int64 // the most that it acts on; 0 is no limit
}

// isDue reports whether the rule acts on the nth request that matches it, counted from 1.
func (r *Rule) isDue(n int64) bool {
	n -= r.After
	return n > 0 && n%r.Every == 0 && (r.Times == 0 || n/r.Every <= r.Times)
}

// Action is what a rule does to a request.
type Action int

// The actions.
const (
	DropRequest Action = iota + 1
	DropResponse
	Delay
	Error
)

// Set holds rules in the order in which they were added.
//
// Concurrency: safe for many goroutines.
type Set struct {
	size atomic.Int64 // spares a broker without rules the lock

	mu    sync.Mutex
	rules []*countedRule
}

type countedRule struct {
	Rule
	matched int64 // requests so far
}

// Len returns the number of rules.
func (s *Set) Len() int64 { return s.size.Load() }

// Add adds a rule, and returns a function that removes it.
func (s *Set) Add(r Rule) (remove func()) {
	added := &countedRule{Rule: r}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rules = append(s.rules, added)
	s.size.Store(int64(len(s.rules)))
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.rules = slices.DeleteFunc(s.rules, func(r *countedRule) bool { return r == added })
		s.size.Store(int64(len(s.rules)))
	}
}

// Count counts a request for each rule that it matches, and returns the rules that act on it.
func (s *Set) Count(api, client string, topics, groups []string) Hits {
	s.mu.Lock()
	defer s.mu.Unlock()
	var due Hits
	for _, r := range s.rules {
		if r.API != api || r.Topic != "" && !slices.Contains(topics, r.Topic) ||
			r.Group != "" && !slices.Contains(groups, r.Group) || r.Client != "" && r.Client != client {
			continue
		}
		if r.matched++; r.isDue(r.matched) {
			due = append(due, r.Rule)
		}
	}
	return due.effective()
}

// Hits are the rules that act on one request.
type Hits []Rule

// Has reports whether one of the rules has an action.
func (h Hits) Has(a Action) bool {
	return slices.ContainsFunc(h, func(r Rule) bool { return r.Action == a })
}

// Code returns the first error for a topic, or kerr.None. The topic is "" for what has none.
func (h Hits) Code(topic string) kerr.Code {
	for _, r := range h {
		if r.Action == Error && (r.Topic == "" || r.Topic == topic) {
			return r.Code
		}
	}
	return kerr.None
}

// DelayMs returns the sum of the delays.
func (h Hits) DelayMs() (ms int64) {
	for _, r := range h {
		ms += r.DelayMs
	}
	return ms
}

// ForGroup returns the rules that cover a group.
func (h Hits) ForGroup(id string) Hits {
	return slices.DeleteFunc(slices.Clone(h), func(r Rule) bool {
		return r.Group != "" && r.Group != id
	})
}

// effective leaves out the rules that others outrank. A dropped request has no response to fail or
// to drop, and a topic gets only one error.
func (h Hits) effective() (kept Hits) {
	dropped := h.Has(DropRequest)
	for _, r := range h {
		switch {
		case dropped && (r.Action == Error || r.Action == DropResponse):
		case r.Action == Error && kept.ForGroup(r.Group).Code(r.Topic) != kerr.None:
		default:
			kept = append(kept, r)
		}
	}
	return kept
}

// ErrInjected is the kind of every error that a rule causes.
var ErrInjected = kerr.New(kerr.UnknownServerError, "injected by a fault rule")

// Injected returns an ErrInjected with a code, or nil for kerr.None.
func Injected(code kerr.Code) error {
	if code == kerr.None {
		return nil
	}
	err := ErrInjected.WithMsg(ErrInjected.Msg)
	err.Code = code
	return err
}
