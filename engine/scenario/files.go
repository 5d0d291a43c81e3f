package scenario

// File is one of Kafka's files of a partition.
type File struct {
	Name string
	Data []byte
}

// Files ends the session and returns the leader's files, sorted by name. A running broker stops
// cleanly first; the files of one that crashed are as the crash left them.
func (s *Session) Files() ([]File, error) {
	if s.cluster == nil {
		if err := s.start(); err != nil {
			return nil, err
		}
	}
	leader := s.cluster.Leader()
	if err := leader.Stop(); err != nil {
		return nil, err
	}
	entries, err := leader.Files()
	files := make([]File, len(entries))
	for i := 0; i < len(files) && err == nil; i++ {
		files[i].Name = entries[i].Name
		files[i].Data, err = leader.ReadFile(files[i].Name)
	}
	return files, err
}
