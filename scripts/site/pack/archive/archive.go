// Package archive writes reproducible gzip, tar and zip files.
package archive

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/flate"
	"compress/gzip"
	"io"
	"path"
	"slices"
	"time"

	"kaenlog/scripts/site/pack/output"
)

// ModTime is the date of every archived file, so that the same sources produce the same bytes.
var ModTime = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// serverLevel is the lowest of Go's levels that compresses as well as zlib's default, which web
// servers use. Go's own default is faster, and leaves base64 text more than a quarter larger.
const serverLevel = 7

// Gzip compresses data about as much as a web server does.
func Gzip(data []byte) []byte { return gzipAt(serverLevel, data) }

// GzipBest compresses data as far as gzip can, for a file that is stored that way.
func GzipBest(data []byte) []byte { return gzipAt(gzip.BestCompression, data) }

func gzipAt(level int, data []byte) []byte {
	var b bytes.Buffer
	z, _ := gzip.NewWriterLevel(&b, level) // both levels are valid
	_, _ = z.Write(data)                   // writing to a buffer cannot fail
	_ = z.Close()
	return b.Bytes()
}

// GzipSize returns the length of Gzip(data).
func GzipSize(data []byte) int64 { return int64(len(Gzip(data))) }

// TarGz packs files as a .tar.gz, marking the named ones as executable.
func TarGz(files output.Files, executables ...string) ([]byte, error) {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, name := range files.Names() {
		header := &tar.Header{Name: name, Mode: 0o644, Size: int64(len(files[name])),
			ModTime: ModTime}
		if slices.Contains(executables, name) {
			header.Mode = 0o755
		}
		if err := w.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := w.Write(files[name]); err != nil {
			return nil, err
		}
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	return Gzip(b.Bytes()), nil
}

// Zip packs files, which must all be in folders, as a .zip.
func Zip(files output.Files) ([]byte, error) {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	z.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		return flate.NewWriter(w, flate.BestCompression)
	})
	folders := map[string]bool{}
	for _, name := range files.Names() {
		dir := path.Dir(name) + "/"
		if !folders[dir] { // an unpacker that looks for folders finds them before their files
			folders[dir] = true
			if _, err := z.CreateHeader(&zip.FileHeader{Name: dir, Modified: ModTime}); err != nil {
				return nil, err
			}
		}
		w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: ModTime})
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(files[name]); err != nil {
			return nil, err
		}
	}
	if err := z.Close(); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}
