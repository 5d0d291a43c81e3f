// Package recording reads and writes what a real Kafka answered, as the files in the testdata
// folders below scripts/check/referee hold it.
//
// A recording is text. Its first line names Kafka's version and a digest of the input, and each
// other line is a fact:
//
//	# Kafka 4.1.0, input 3f1c0a9be2d74c55
//	produce 1: error = NONE
//
// A value is quoted as in Go if it would not survive on a line.
package recording

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

const (
	header    = "# Kafka %s input %s"
	separator = " = "
)

// Fact is one thing that was observed. Key is one line, and holds no " = ".
type Fact struct{ Key, Value string }

// Facts are the observations of one case, in order.
type Facts []Fact

// Add appends a fact whose value is printed as by fmt.Sprint.
func (f *Facts) Add(key string, value any) { *f = append(*f, Fact{key, fmt.Sprint(value)}) }

// Get returns the value of key.
func (f Facts) Get(key string) (value string, ok bool) {
	for _, fact := range f {
		if fact.Key == key {
			return fact.Value, true
		}
	}
	return "", false
}

// Recording is what one version of Kafka answered to one input.
type Recording struct {
	Version string
	Facts   Facts
}

// ErrStale is returned for a recording of another input.
var ErrStale = errors.New("it was recorded for another input")

func digest(input string) string {
	sum := sha256.Sum256([]byte(input))
	return fmt.Sprintf("%x", sum[:8])
}

// Read reads the recording of input from a file.
//
// Errors: fs.ErrNotExist, ErrStale, or a malformed line.
func Read(file, input string) (Recording, error) {
	return ReadFS(os.DirFS(filepath.Dir(file)), filepath.Base(file), input)
}

// ReadFS is Read for a file of fsys.
func ReadFS(fsys fs.FS, file, input string) (Recording, error) {
	data, err := fs.ReadFile(fsys, file)
	if err != nil {
		return Recording{}, err
	}
	lines := strings.Split(strings.TrimSuffix(string(data), "\n"), "\n")
	var r Recording
	var recorded string
	if _, err := fmt.Sscanf(lines[0], header, &r.Version, &recorded); err != nil {
		return Recording{}, fmt.Errorf("%s:1: invalid header: %w", file, err)
	}
	if recorded != digest(input) {
		return Recording{}, fmt.Errorf("%s: %w", file, ErrStale)
	}
	r.Version = strings.TrimSuffix(r.Version, ",")
	for i, line := range lines[1:] {
		key, value, ok := strings.Cut(line, separator)
		if ok && strings.HasPrefix(value, `"`) {
			value, err = strconv.Unquote(value)
		}
		if !ok || err != nil {
			return Recording{}, fmt.Errorf("%s:%d: want KEY = VALUE", file, i+2)
		}
		r.Facts = append(r.Facts, Fact{key, value})
	}
	return r, nil
}

// Write saves r as the recording of input, and creates the file's folder if needed.
func Write(file, input string, r Recording) error {
	text := fmt.Appendf(nil, header+"\n", r.Version+",", digest(input))
	for _, fact := range r.Facts {
		if strings.Contains(fact.Key+" ", separator) || strings.Contains(fact.Key, "\n") {
			return fmt.Errorf("%s: invalid key %q", file, fact.Key)
		}
		value := fact.Value
		if value == "" || value != strings.TrimSpace(value) || value[0] == '"' ||
			!strconv.CanBackquote(value) {
			value = strconv.Quote(value)
		}
		text = append(text, fact.Key+separator+value+"\n"...)
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o644)
}
