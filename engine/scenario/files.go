package scenario

// File is one of Kafka's files of a partition.
type File struct {
	Name string
	Data []byte
}

// Files ends the session and returns the partition's files, sorted by name. A running broker stops
// cleanly first; the files of one that crashed are as the crash left them.
func (s *Session) Files() ([]File, error) {
	if s.cluster == nil {
		if err := s.start(); err != nil {
			return nil, err
		}
	}
	if err := s.node().Stop(); err != nil {
		return nil, err
	}
	entries, err := s.node().Files()
	files := make([]File, len(entries))
	for i := 0; i < len(files) && err == nil; i++ {
		files[i].Name = entries[i].Name
		files[i].Data, err = s.node().ReadFile(files[i].Name)
	}
	return files, err
}
