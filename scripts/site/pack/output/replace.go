package output

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
)

// ManifestName is the file that lists what a build wrote and marks its folder as replaceable.
const ManifestName = "manifest.json"

// Manifests of other programs have the same file name; these two tell ours.
const (
	manifestGenerator = "kaen-log site"
	manifestFormat    = 1
)

// maxManifest is far more than a manifest of this site's few files is long.
const maxManifest = 1 << 20

type manifest struct {
	Generator string          `json:"generator"`
	Format    int             `json:"format"`
	Files     []manifestEntry `json:"files"`
}

type manifestEntry struct {
	Path   string `json:"path"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

// encode gives the bytes of the manifest's file.
func (m manifest) encode() ([]byte, error) {
	data, err := json.MarshalIndent(m, "", "  ")
	return append(data, '\n'), err
}

// decodeManifest reads a manifest. Only the very bytes that a build writes are one: a file that
// somebody has worked on since is theirs.
func decodeManifest(data []byte) (manifest, error) {
	var m manifest
	if err := json.Unmarshal(data, &m); err != nil {
		return m, err
	}
	if m.Generator != manifestGenerator || m.Format != manifestFormat {
		return m, fmt.Errorf("unexpected generator %.40q or format %d", m.Generator, m.Format)
	}
	same, err := m.encode()
	if err == nil && !bytes.Equal(data, same) {
		err = errors.New("it was edited")
	}
	return m, err
}

// refusal says why a folder is not replaced.
func refusal(out, name, why string) error {
	return fmt.Errorf("refusing to replace %s: %q %s; choose another -out (OUT with make), "+
		"or move the existing files", out, name, why)
}

// CheckReplaceable returns an error unless out is missing, empty, or contains only unmodified files
// of an earlier build.
//
// Errors: the first path that no build wrote, or that has changed. Nothing is touched, ever.
func CheckReplaceable(out string) error { return checkFolder(out, out) }

// fileAbove gives the path above out that is there and no folder; "" where there is none.
func fileAbove(out string) string {
	for dir := filepath.Dir(out); ; dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		switch {
		case err == nil && info.IsDir(), dir == filepath.Dir(dir):
			return ""
		case err == nil:
			return dir
		}
	}
}

// checkFolder is CheckReplaceable of dir, which errors call out.
func checkFolder(dir, out string) error {
	if file := fileAbove(out); file != "" {
		return fmt.Errorf("cannot create %s: %s is not a directory; choose another -out "+
			"(OUT with make)", out, file)
	}
	switch info, err := os.Lstat(dir); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.IsDir():
		return fmt.Errorf("refusing to replace %s: not a directory; choose another -out "+
			"(OUT with make)", out)
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) == 0 {
		return err
	}
	files, folders, err := readManifest(dir, out, entries[0].Name())
	if err != nil {
		return err
	}
	return filepath.WalkDir(dir, func(file string, d fs.DirEntry, err error) error {
		if err != nil || file == dir {
			return err
		}
		rel, err := filepath.Rel(dir, file)
		if err != nil {
			return err
		}
		name := filepath.ToSlash(rel)
		want, listed := files[name]
		switch {
		case name == ManifestName:
			return nil
		case d.IsDir() && folders[name]:
			return nil
		case !d.Type().IsRegular() || !listed:
			return refusal(out, name, "was not written by a kaen-log build")
		}
		same, err := holds(file, want)
		if err == nil && !same {
			err = refusal(out, name, "was modified after the last build")
		}
		return err
	})
}

// readManifest gives the files that the manifest in dir lists, and the folders that they are
// in; first is the entry to name when there is no manifest at all.
func readManifest(dir, out, first string) (map[string]manifestEntry, map[string]bool, error) {
	file := filepath.Join(dir, ManifestName)
	info, err := os.Lstat(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil, refusal(out, first, "was not written by a kaen-log build (there is no "+
			ManifestName+")")
	case err != nil:
		return nil, nil, err
	case !info.Mode().IsRegular() || info.Size() > maxManifest:
		return nil, nil, refusal(out, ManifestName, "is not a build manifest")
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, nil, err
	}
	m, err := decodeManifest(data)
	if err != nil {
		return nil, nil, refusal(out, ManifestName,
			fmt.Sprintf("is not a valid manifest for this version of kaen-log (%v)", err))
	}
	files, folders := map[string]manifestEntry{}, map[string]bool{}
	for _, e := range m.Files {
		files[e.Path] = e
		for d := path.Dir(e.Path); d != "." && d != "/"; d = path.Dir(d) {
			folders[d] = true
		}
	}
	return files, folders, nil
}

// holds tells whether a regular file has the contents listed. Its size is asked first: a large
// file of somebody's need not be read.
func holds(file string, want manifestEntry) (bool, error) {
	f, err := os.Open(file)
	if err != nil {
		return false, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() || info.Size() != want.Size {
		return false, err
	}
	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		return false, err
	}
	return hex.EncodeToString(sum.Sum(nil)) == want.SHA256, nil
}

// Beside out, a build works in a folder of its own: the new site lies in new until it is put in
// place, and the one it replaces in old until that has succeeded.
const (
	workPattern = ".dist-*"
	workNew     = "new"
	workOld     = "old"
)

// replace puts the site in work's new where out is.
//
// Errors: out as it was, and work gone; where the earlier site could not be put back, it is
// kept in work, and the error says so.
func replace(out, work string, rename func(from, to string) error) error {
	fresh, old := filepath.Join(work, workNew), filepath.Join(work, workOld)
	err := rename(out, old)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	// What lies there counts, not what was said: a file server may move it and report an error.
	_, missing := os.Lstat(old)
	had := missing == nil
	if had && err == nil {
		// Under its own name somebody may have put something into it since it was checked.
		err = checkFolder(old, out)
	}
	if err == nil {
		err = rename(fresh, out)
	}
	if err == nil {
		return os.RemoveAll(work)
	}
	if had {
		if back := rename(old, out); back != nil {
			return fmt.Errorf("%w; restoring the previous site also failed (%w): "+
				"it is saved in %s", err, back, old)
		}
	}
	return errors.Join(err, os.RemoveAll(work))
}

// Leftovers returns a message for each working folder that a killed or running build has beside
// out. It removes none: one may hold the only copy of a site.
func Leftovers(out string) ([]string, error) {
	entries, err := os.ReadDir(filepath.Dir(out))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var lines []string
	for _, e := range entries {
		if match, _ := filepath.Match(workPattern, e.Name()); !match || !e.IsDir() {
			continue
		}
		work := filepath.Join(filepath.Dir(out), e.Name())
		line := "temporary directory of an interrupted or running build: " + work
		if _, err := os.Lstat(filepath.Join(work, workOld)); err == nil {
			line += " (the previous site is in " +
				filepath.Join(work, workOld) + ")"
		}
		lines = append(lines, line)
	}
	return lines, nil
}
