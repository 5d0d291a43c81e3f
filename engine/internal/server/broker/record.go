package broker

import (
	"maps"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/storage/oserr"
)

// A data root records its topics in two files. A topic gets its line in the topics file before its
// directories, and its partitions are listed in the manifest after them. A deletion undoes both in
// the reverse order. So whatever a crash interrupts, a listed partition has a line.

// saveTopics stores the line of every topic, but these lines for the topics that they name.
func (b *Broker) saveTopics(changed ...meta.StoredTopic) error {
	lines := map[string]meta.StoredTopic{}
	maps.Copy(lines, b.root.absent)
	for name, id := range b.root.deleted { // a start recognises what is left of it by its id
		lines[name] = meta.StoredTopic{Name: name, ID: id}
	}
	for _, t := range b.cfg.Metadata.Topics() {
		line := t.Stored()
		if b.isDormant(t.Name) { // so that it stays dormant
			line.Overrides = nil
		}
		lines[t.Name] = line
	}
	for _, line := range changed {
		lines[line.Name] = line
	}
	sorted := make([]meta.StoredTopic, 0, len(lines))
	for _, name := range slices.Sorted(maps.Keys(lines)) {
		sorted = append(sorted, lines[name])
	}
	return meta.SaveTopics(b.cfg.FS, b.cfg.Dir, sorted)
}

// restoreTopicsFile brings the file into line with the topics in memory. Until then, a change that
// was reported as failed may apply after a restart.
func (b *Broker) restoreTopicsFile() {
	b.untilDone("topics", func() error { return b.saveTopics() })
}

func (b *Broker) saveManifest() error {
	var names []string
	for _, m := range b.cfg.Metadata.Partitions() {
		names = append(names, m.Name())
	}
	return dataroot.SaveManifest(b.cfg.FS, b.cfg.Dir, names)
}

// listPartitions adds new partitions to the manifest, as soon as it can. A failure must not undo
// their creation, because the manifest may list them all the same.
func (b *Broker) listPartitions() {
	b.untilDone("manifest", func() error { return b.warnIfUnlisted(b.saveManifest()) })
}

// recordTopics writes both files for the topics that a start has found, as soon as it can.
func (b *Broker) recordTopics() {
	b.untilDone("topics and manifest", func() error {
		err := b.saveTopics()
		if err == nil {
			err = b.saveManifest()
		}
		return b.warnIfUnlisted(err)
	})
}

func (b *Broker) warnIfUnlisted(err error) error {
	if err != nil && !oserr.Transient(err) {
		b.warn("%v; until the next start, the loss of a new partition would go unnoticed", err)
	}
	return err
}
