package scenario

import (
	"slices"
	"strings"
)

// File is one of Kafka's files of a partition.
type File struct {
	Name string // with several partitions, it begins with the partition's directory, as in orders-2/
	Data []byte
}

// Files ends the session and returns the files of each partition's leader, sorted by name. A
// running broker stops cleanly first; the files of one that crashed are as the crash left them.
func (s *Session) Files() ([]File, error) {
	if s.cluster == nil {
		if err := s.start(); err != nil {
			return nil, err
		}
	}
	var files []File
	for _, p := range s.cluster.Metadata().Partitions() {
		leader, dir := s.cluster.LeaderOf(p), ""
		if s.isPartitioned() {
			dir = p.Name() + "/"
		}
		if err := leader.Stop(); err != nil {
			return nil, err
		}
		entries, err := leader.Files()
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			data, err := leader.ReadFile(entry.Name)
			if err != nil {
				return nil, err
			}
			files = append(files, File{dir + entry.Name, data})
		}
	}
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files, nil
}
