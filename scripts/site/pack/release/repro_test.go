package release

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestComparingFoldersNamesWhatDiffers(t *testing.T) {
	write := func(files map[string]string) string {
		dir := t.TempDir()
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	a := write(map[string]string{"x": "same", "y": "12345"})
	if n, err := compareFolders(a, write(map[string]string{"x": "same", "y": "12345"})); err != nil ||
		n != 2 {
		t.Fatalf("equal folders: %d, %v", n, err)
	}
	for story, row := range map[string]struct {
		files map[string]string
		says  string
	}{
		"one byte":  {map[string]string{"x": "same", "y": "12x45"}, "y (5 and 5 bytes) at byte 2"},
		"shorter":   {map[string]string{"x": "same", "y": "123"}, "y (5 and 3 bytes) at byte 3"},
		"missing":   {map[string]string{"x": "same"}, "different file lists"},
		"one more":  {map[string]string{"x": "same", "y": "12345", "z": ""}, "different file lists"},
		"no folder": {nil, "different file lists"},
	} {
		_, err := compareFolders(a, write(row.files))
		if err == nil || !strings.Contains(err.Error(), row.says) {
			t.Errorf("%s: %v, want %q in it", story, err, row.says)
		}
	}
}
