package storytest

import (
	"fmt"
	"slices"
	"strconv"
)

// checkGroups checks what must hold of the consumer groups after every event.
func (s State) checkGroups() error {
	for name, g := range s["groups"] {
		owners, total := map[string]string{}, int64(0)
		for _, r := range s.Where("lags", "group", name) {
			partition := r.Text("partition")
			log := s.leaderOf(partition)
			from := log.number("logStart")
			if commit := s["commits"][name+"/"+partition]; commit != nil {
				from = commit.number("offset")
			}
			isServed := s["controllers"] == nil || log["role"] == "leader"
			want := log.number("highWatermark") - from
			if s["controllers"] != nil && from <= log.number("logEnd") {
				want = max(want, 0)
			}
			if total += r.number("lag"); isServed && r.number("lag") != want {
				return fmt.Errorf("the lag %v counts from %d in %v", r, from, log)
			}
		}
		if total != g.number("lag") {
			return fmt.Errorf("the lags of %s add up to %d in %v", name, total, g)
		}
		for _, m := range s.Where("members", "group", name) {
			if err := s.checkMember(m, g, owners); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkMember adds the partitions that a member owns to owners.
func (s State) checkMember(m, group Row, owners map[string]string) error {
	actor, lag, held := m.Text("actor"), int64(0), 0
	isListed := slices.Contains(group["members"].([]any), any(actor))
	for _, a := range s.Where("assignments", "actor", actor) {
		partition := a.Text("partition")
		if a["standing"] != "moving" {
			held++
		}
		if a["standing"] != "owned" {
			continue
		}
		if owners[partition] != "" || !isListed {
			return fmt.Errorf("%s owns %s beside %q, in %v", actor, partition, owners[partition], group)
		}
		owners[partition] = actor
		lag += s["lags"][m.Text("group")+"/"+partition].number("lag")
	}
	isIn := m["status"] == "active" || m["status"] == "idle"
	if lag != m.number("lag") || isIn && (!isListed || (held > 0) != (m["status"] == "active")) {
		return fmt.Errorf("%v has %d partitions with the lag %d, in %v", m, held, lag, group)
	}
	return nil
}

// leaderOf returns the leader's replica of a partition.
func (s State) leaderOf(partition string) Row {
	replicas := s.Where("replicas", "partition", partition)
	return replicas[slices.IndexFunc(replicas,
		func(r Row) bool { return r["actor"] == s["partitions"][partition]["leader"] })]
}

func (r Row) number(field string) int64 {
	n, _ := strconv.ParseInt(r.Text(field), 10, 64)
	return n
}
