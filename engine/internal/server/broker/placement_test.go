package broker

import (
	"testing"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/vfs/crashfs"
)

// withRoom returns a broker that has the topic bills, and room for five more partitions.
func withRoom(t *testing.T) *fixture {
	f := &fixture{t: t, disk: crashfs.New()}
	must(t, f.boot(meta.Settings{Partitions: 3, MaxPartitions: 7}))
	_, err := f.CreateTopic("bills", 2, nil, false)
	must(t, err)
	return f
}

func (f *fixture) partitionsOf(name string) int {
	if t := f.Metadata().Topic(name); t != nil {
		return len(t.Partitions())
	}
	return 0
}

func TestPlaceTopic(t *testing.T) {
	here, unknown := []int32{0}, []meta.ConfigPair{{Name: "no.such.setting", Value: new("1")}}
	assigned := func(all ...Assignment) TopicSpec { return TopicSpec{"a", -1, -1, all, nil} }
	for name, row := range map[string]struct {
		spec       TopicSpec
		code       kerr.Code
		partitions int
	}{
		"as asked":               {TopicSpec{"a", 2, 1, nil, nil}, 0, 2},
		"the defaults":           {TopicSpec{"a", -1, -1, nil, nil}, 0, 3},
		"no partitions":          {TopicSpec{"a", 0, 1, nil, nil}, kerr.InvalidPartitions, 0},
		"too many partitions":    {TopicSpec{"a", 6, 1, nil, nil}, kerr.PolicyViolation, 0},
		"no replicas":            {TopicSpec{"a", 0, 0, nil, nil}, kerr.InvalidReplicationFactor, 0},
		"two replicas":           {TopicSpec{"a", 1, 2, nil, nil}, kerr.InvalidReplicationFactor, 0},
		"settings before counts": {TopicSpec{"a", 0, 3, nil, unknown}, kerr.InvalidConfig, 0},
		"the name first":         {TopicSpec{"bills", 0, 3, nil, unknown}, kerr.TopicAlreadyExists, 2},
		"the metadata log":       {TopicSpec{Name: "__cluster_metadata"}, kerr.InvalidRequest, 0},

		"assigned":       {assigned(Assignment{1, here}, Assignment{0, here}), 0, 2},
		"and counted":    {TopicSpec{"a", 1, -1, []Assignment{{0, here}}, nil}, kerr.InvalidRequest, 0},
		"a gap":          {assigned(Assignment{1, here}), kerr.InvalidReplicaAssignment, 0},
		"negative":       {assigned(Assignment{-1, here}), kerr.InvalidReplicaAssignment, 0},
		"another broker": {assigned(Assignment{0, []int32{1}}), kerr.InvalidReplicaAssignment, 0},
		"assigned twice": {assigned(Assignment{0, here}, Assignment{0, here}),
			kerr.InvalidReplicaAssignment, 0},
	} {
		f := withRoom(t)
		before := f.partitionsOf(row.spec.Name)
		for _, step := range []struct {
			validateOnly bool
			want         int
		}{{true, before}, {false, row.partitions}} {
			_, err := f.PlaceTopic(row.spec, step.validateOnly)
			if got := f.partitionsOf(row.spec.Name); kerr.CodeOf(err) != row.code || got != step.want {
				t.Errorf("%s, %+v: %d partitions, %v; want %v", name, step, got, err, row.code)
			}
		}
	}
}

func TestPlacePartitions(t *testing.T) {
	for name, row := range map[string]struct {
		total       int64
		assignments [][]int32
		code        kerr.Code
		partitions  int
	}{
		"unassigned":         {4, nil, 0, 4},
		"assigned":           {4, [][]int32{{0}, {0}}, 0, 4},
		"an empty list":      {3, [][]int32{}, kerr.InvalidReplicaAssignment, 2},
		"too few":            {9, [][]int32{{0}}, kerr.InvalidReplicaAssignment, 2},
		"two replicas":       {3, [][]int32{{0, 0}}, kerr.InvalidReplicaAssignment, 2},
		"the count is first": {2, [][]int32{{1}}, kerr.InvalidPartitions, 2},
	} {
		f := withRoom(t)
		err := f.PlacePartitions("bills", row.total, row.assignments, false)
		if got := f.partitionsOf("bills"); kerr.CodeOf(err) != row.code || got != row.partitions {
			t.Errorf("%s: %d partitions, %v; want %d, %v", name, got, err, row.partitions, row.code)
		}
	}
}

func TestOneRequestCreatesAtMostTenThousandPartitions(t *testing.T) {
	f := withRoom(t)
	specs := []TopicSpec{{Partitions: 9997}, {Partitions: BrokerDefault}, {Partitions: -5}}
	must(t, f.CheckTotal(specs))
	specs = append(specs, TopicSpec{Partitions: BrokerDefault, Assignments: make([]Assignment, 1)})
	if err := f.CheckTotal(specs); kerr.CodeOf(err) != kerr.PolicyViolation {
		t.Errorf("10,001 partitions: %v", err)
	}
}
