package sim_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/internal/play/sim"
)

func TestTimersFireByTimeTurnAndAge(t *testing.T) {
	c := sim.New(sim.Config{}, nil)
	advance := func(ms int64) error {
		return c.Advance(c.NowMs()+ms, func(fire func() error) error { return fire() })
	}
	var fired []string
	set := func(name string, turn sim.Turn, atMs int64) *sim.Timer {
		timer := c.NewTimer(turn, func() error {
			fired = append(fired, fmt.Sprint(name, "@", c.NowMs()))
			return nil
		})
		timer.Set(atMs)
		return timer
	}
	set("older", sim.TimeoutsTurn, 10)
	set("newer", sim.TimeoutsTurn, 10)
	set("group", sim.GroupsTurn, 10)
	set("stopped", sim.GroupsTurn, 2).Stop()
	set("moved", sim.TimeoutsTurn, 7).Set(3)
	set("later", sim.BrokersTurn, 11)
	want := []string{"moved@3", "group@10", "older@10", "newer@10"}
	if err := advance(10); err != nil || !slices.Equal(fired, want) {
		t.Fatalf("got %v, %v; want %v", fired, err, want)
	}
	fired = nil
	if err := advance(5); err != nil || !slices.Equal(fired, []string{"later@11"}) || c.NowMs() != 15 {
		t.Fatalf("got %v, %v at %d", fired, err, c.NowMs())
	}
	c.NewTimer(sim.GroupsTurn, func() error { return sim.ErrDown }).Set(16)
	if err := advance(5); !errors.Is(err, sim.ErrDown) || c.NowMs() != 16 {
		t.Errorf("a timer's error: got %v at %d", err, c.NowMs())
	}
}
