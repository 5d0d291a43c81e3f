package experiment

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
)

// runInto runs an experiment with options in the form name=text, and decodes its JSON.
func runInto(t *testing.T, into any, name string, options ...string) {
	t.Helper()
	var given []demo.Set
	for _, option := range options {
		name, text, _ := strings.Cut(option, "=")
		given = append(given, demo.Set{Name: name, Text: text})
	}
	all := All()
	e := all[slices.IndexFunc(all, func(e Experiment) bool { return e.Name == name })]
	spec, err := e.Spec()
	if err != nil {
		t.Fatal(err)
	}
	values, err := spec.Read(given)
	if err != nil {
		t.Fatal(err)
	}
	doc, err := e.Run(values)
	if err != nil {
		t.Fatal(err)
	}
	dec := json.NewDecoder(bytes.NewReader(doc))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil || bytes.ContainsRune(doc, '\n') {
		t.Fatalf("%s: %v", doc, err)
	}
}
