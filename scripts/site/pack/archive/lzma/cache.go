package lzma

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// source is part of each cache key, so that a changed encoder never gets an earlier one's output.
//
//go:embed coder.go lzma.go matches.go model.go parse.go
var source embed.FS

// keepFor is how long an entry stays after its last use.
const keepFor = 3 * 24 * time.Hour

// Cache is a folder of earlier results. Compressing a wasm module takes longer than the rest of a
// build, and most builds have the same modules as the one before.
//
// Concurrency: any number of processes may share it.
type Cache string

// Compress returns what the function Compress does. A cache that is damaged or not writable only
// costs time.
func (c Cache) Compress(data []byte, effort Effort) []byte {
	name := filepath.Join(string(c), key(data, effort))
	// An entry is the result's SHA-256 and then the result, so one that is half written is a miss.
	if entry, err := os.ReadFile(name); err == nil && len(entry) > sha256.Size {
		packed := entry[sha256.Size:]
		if sum := sha256.Sum256(packed); bytes.HasPrefix(entry, sum[:]) {
			_ = os.Chtimes(name, time.Time{}, time.Now())
			return packed
		}
	}
	packed := Compress(data, effort)
	sum := sha256.Sum256(packed)
	_ = os.MkdirAll(string(c), 0o700)
	_ = os.WriteFile(name, append(sum[:], packed...), 0o600)
	c.trim()
	return packed
}

func key(data []byte, effort Effort) string {
	h := sha256.New()
	files, _ := source.ReadDir(".") // embedded files are always readable
	for _, file := range files {
		text, _ := source.ReadFile(file.Name())
		h.Write(text)
	}
	fmt.Fprintln(h, effort)
	h.Write(data)
	return fmt.Sprintf("%x", h.Sum(nil))
}

func (c Cache) trim() {
	entries, _ := os.ReadDir(string(c))
	for _, entry := range entries {
		info, err := entry.Info()
		if err == nil && time.Since(info.ModTime()) > keepFor {
			_ = os.Remove(filepath.Join(string(c), entry.Name()))
		}
	}
}
