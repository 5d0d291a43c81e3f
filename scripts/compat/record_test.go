package compat

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/diff"
)

const root = "../.."

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// goCommand runs the go command in the repository root and returns its output.
func goCommand(t *testing.T, env []string, args ...string) string {
	t.Helper()
	var stderr bytes.Buffer
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Env, cmd.Stderr = root, append(os.Environ(), env...), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// facts are the lines of a record.
type facts []string

func (f *facts) add(format string, args ...any) { *f = append(*f, fmt.Sprintf(format, args...)) }

// requireReleased fails for each recorded line that features lacks. Additions pass.
func requireReleased(t *testing.T, name string, features []string) {
	t.Helper()
	slices.Sort(features)
	features = slices.Compact(features)
	recordLines(t, name, features)
	for _, path := range recorded(t, name) {
		released, corrected := readRecord(t, path)
		for _, problem := range lostFeatures(released, corrected, features) {
			t.Errorf("%s: %s", path, problem)
		}
	}
}

// lostFeatures compares sorted features with a record, before and after its exceptions.
func lostFeatures(released, corrected string, features []string) (problems []string) {
	has := func(line string) bool {
		_, found := slices.BinarySearch(features, strings.TrimSuffix(line, "\n"))
		return found
	}
	required := map[string]bool{}
	for line := range strings.Lines(corrected) {
		if required[line] = true; !has(line) {
			problems = append(problems, "removed or changed: "+strings.TrimSpace(line))
		}
	}
	for line := range strings.Lines(released) {
		if !required[line] && has(line) {
			problems = append(problems, "still true, so delete its exception: "+strings.TrimSpace(line))
		}
	}
	return problems
}

// requireEqual fails unless got is a record with its exceptions, byte for byte.
func requireEqual(t *testing.T, path string, got []byte) {
	t.Helper()
	if _, want := readRecord(t, path); want != string(got) {
		_, hunks, _ := bytes.Cut(diff.Diff("record", []byte(want), "today", got), []byte("+++ today\n"))
		fmt.Printf("-- %s --\n%s", recordName(path), hunks) // t.Log would indent it
		t.Errorf("%s differs as printed above. If that corrects a wrong result, add an exception as "+
			"scripts/compat/README.md describes.", path)
	}
}

// jsonFields lists the path and type of every value in a JSON document.
func jsonFields(t *testing.T, prefix string, data []byte) []string {
	t.Helper()
	var document any
	if err := json.Unmarshal(data, &document); err != nil {
		t.Fatalf("%s: %v\n%s", prefix, err, data)
	}
	return appendFields(nil, prefix+" ", document)
}

// withoutNulls removes the fields that are null, for results that may gain a value in their place.
func withoutNulls(fields []string) []string {
	return slices.DeleteFunc(fields, func(field string) bool {
		return strings.HasSuffix(field, " <nil>")
	})
}

func appendFields(fields []string, path string, value any) []string {
	switch value := value.(type) {
	case map[string]any:
		for name, field := range value {
			fields = appendFields(fields, path+"."+name, field)
		}
	case []any:
		for _, item := range value {
			fields = appendFields(fields, path+"["+variantOf(item)+"]", item)
		}
	default:
		fields = append(fields, fmt.Sprintf("%s %T", path, value))
	}
	return fields
}

// variantOf returns the value by which programs select an array's item, or "".
func variantOf(item any) string {
	object, _ := item.(map[string]any)
	for _, key := range []string{"type", "table", "id", "name"} {
		if variant, ok := object[key].(string); ok {
			return variant
		}
	}
	return ""
}
