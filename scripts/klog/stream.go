package main

import (
	"fmt"
	"io"
	"io/fs"
	"os"
)

// openStream implements cli.Env's OpenStream for "-", pipes and symbolic links to files.
func openStream(path string) (*io.SectionReader, func(), error) {
	if path == "-" {
		return randomAccess(os.Stdin, func() {})
	}
	if link, err := os.Lstat(path); err != nil || link.Mode().IsRegular() {
		return nil, nil, nil
	}
	info, err := os.Stat(path)
	if err != nil || info.Mode().Type()&^fs.ModeNamedPipe != 0 {
		return nil, nil, err
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, nil, err
	}
	return randomAccess(f, func() { f.Close() })
}

// randomAccess returns the rest of f. A pipe is copied to a temporary file first, because the
// search after damage reads backward as well as forward.
func randomAccess(f *os.File, release func()) (*io.SectionReader, func(), error) {
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		if pos, err := f.Seek(0, io.SeekCurrent); err == nil {
			return io.NewSectionReader(f, pos, max(info.Size()-pos, 0)), release, nil
		}
	}
	defer release()
	spool, err := os.CreateTemp("", "klog-")
	if err != nil {
		return nil, nil, fmt.Errorf("creating a temporary file: %w", err)
	}
	removed := os.Remove(spool.Name()) == nil // at once if possible, so that a signal leaves nothing
	done := func() {
		if spool.Close(); !removed {
			os.Remove(spool.Name())
		}
	}
	size, err := io.Copy(spool, f)
	if err != nil {
		done()
		return nil, nil, fmt.Errorf("copying to a temporary file: %w", err)
	}
	return io.NewSectionReader(spool, 0, size), done, nil
}

// openScript implements cli.Env's OpenScript.
func openScript(path string) (io.ReadCloser, error) {
	if path == "-" {
		return io.NopCloser(os.Stdin), nil
	}
	return os.Open(path)
}
