package broker

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/text/repairhint"
)

// openTopics opens the topics that have a partition, and records those that are new.
func (b *Broker) openTopics(survey *dataroot.Survey, stored map[string]meta.StoredTopic) error {
	counts, listed := partitionCounts(survey.Present), partitionCounts(survey.Listed)
	recorded := maps.Equal(counts, listed)
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		line, hasLine := stored[name]
		t, err := b.storedTopic(name, counts[name], line)
		if err == nil && !hasLine {
			err = b.checkLineless(t, listed[name] > 0)
		}
		if err == nil {
			err = b.openTopic(t)
		}
		if err != nil {
			return err
		}
		if hasLine && !meta.IsInternal(name) {
			b.markFilledGaps(t, survey.Present)
		}
		recorded = recorded && hasLine
		delete(stored, name)
	}
	for name := range b.root.deleted {
		delete(stored, name)
	}
	b.root.absent = stored
	if !recorded {
		b.recordTopics()
	}
	return nil
}

// partitionCounts returns the number of partitions of each topic: its highest index plus one.
func partitionCounts(partitions []string) map[string]int64 {
	counts := map[string]int64{}
	for _, name := range partitions {
		topic, index, _ := kafkafmt.ParsePartitionName(name)
		counts[topic] = max(counts[topic], int64(index)+1)
	}
	return counts
}

// storedTopic returns the topic that a line of the topics file describes. The line may be zero.
func (b *Broker) storedTopic(name string, count int64, line meta.StoredTopic) (*meta.Topic, error) {
	overrides := line.Overrides
	if meta.IsInternal(name) {
		if !slices.Contains(overrides, internalOverrides[0]) {
			b.dormant.Store(name, true)
		}
		overrides = internalOverrides
	}
	t, err := b.cfg.Metadata.NewTopic(name, count, overrides, 0)
	if errors.Is(err, meta.ErrLimit) {
		return nil, fmt.Errorf("the directory %s makes that topic's partitions 0 to %d, and %w",
			meta.PartitionName(name, int32(count-1)), count-1, err)
	} else if err = cmp.Or(err, meta.CheckUnimplemented(overrides)); err != nil {
		return nil, b.badTopicsFile(fmt.Errorf("topic %s: %w", name, err))
	}
	t.ID = cmp.Or(line.ID, t.ID)
	return t, nil
}

const rebuildTopics = "start the broker once without retention or compaction in its settings, " +
	"and give the topics their own settings again"

// checkLineless decides on a topic that has no line in the topics file. If the broker has served it
// before, the line is lost. The broker's own settings must not delete its records then.
func (b *Broker) checkLineless(t *meta.Topic, wasServed bool) error {
	file := path.Join(b.cfg.Dir, kafkafmt.TopicsFile)
	switch {
	case meta.IsInternal(t.Name):
	case wasServed && cleans(t.Settings()):
		return fmt.Errorf("%s: missing, or without the topic %s, so the broker's retention and "+
			"compaction would apply to it; restore the file from a backup, or %s", file, t.Name,
			rebuildTopics)
	case wasServed:
		b.warn("%s: missing, or without the topic %s, so it has the broker's settings and a new id",
			file, t.Name)
	case cleans(t.Settings()):
		b.warn("%s has no line in %s, so the broker's retention and compaction apply to it", t.Name,
			kafkafmt.TopicsFile)
	}
	return nil
}

func (b *Broker) badTopicsFile(err error) error {
	return fmt.Errorf("%s: %w; it has the topics' own settings, so correct it or restore it from a "+
		"backup; to rebuild it, run %s, %s", kafkafmt.TopicsFile, err,
		repairhint.SetAside(path.Join(b.cfg.Dir, kafkafmt.TopicsFile)), rebuildTopics)
}
