package npm

import (
	"cmp"
	"encoding/json"
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestTheManifestHasEveryKindOfItem(t *testing.T) {
	doc := elementDoc{Tag: "my-tag", Class: "MyTag",
		Attributes: []elementItem{{Name: "now-ms", Type: "number", Default: "1", Th: "ก", En: "a",
			Property: "string"}, {Name: "lang", Th: "ข", En: "b"}},
		Properties: []elementItem{
			{Name: "result", Type: "Result | null", Default: "null", Th: "ง", En: "d"}},
		Methods:       []elementItem{{Name: "run()", Type: "Promise<void>", Th: "จ", En: "e"}},
		Events:        []elementItem{{Name: "my-run", Type: "CustomEvent", Th: "ฉ", En: "f"}},
		Slots:         []elementItem{{Name: "", Th: "ช", En: "g"}},
		Parts:         []elementItem{{Name: "run", Th: "ซ", En: "h"}},
		CSSProperties: []elementItem{{Name: "--my-ink", Type: "color", Th: "ด", En: "i"}},
		States:        []elementItem{{Name: "idle", Th: "ต", En: "j"}},
	}
	data, err := json.Marshal(doc.class())
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`"tagName":"my-tag"`,
		`{"name":"now-ms","type":{"text":"number"},"default":"1","fieldName":"nowMs",` +
			`"description":"a\n\nก"}`,
		`{"name":"lang","description":"b\n\nข"}`,
		`{"kind":"field","name":"nowMs","type":{"text":"string"},"attribute":"now-ms",` +
			`"reflects":true,"description":"a\n\nก"}`,
		`"name":"result","type":{"text":"Result | null"},"default":"null","readonly":true,`,
		`{"kind":"method","name":"run","return":{"type":{"text":"Promise\u003cvoid\u003e"}},`,
		`"events":[{"name":"my-run","type":{"text":"CustomEvent"},`,
		`"slots":[{"name":"",`, `"cssParts":[{"name":"run",`,
		`"cssProperties":[{"name":"--my-ink","syntax":"\u003ccolor\u003e",`,
		`"cssStates":[{"name":"idle",`,
	} {
		if !strings.Contains(string(data), want) {
			t.Errorf("no %s in %s", want, data)
		}
	}
}

func TestEveryItemIsDescribedOnceInBothLanguages(t *testing.T) {
	demo, err1 := readElement("../../../../site", "element.json")
	playground, err2 := readElement("../../../../site", "playground.json")
	if err := cmp.Or(err1, err2); err != nil {
		t.Fatal(err)
	}
	playground.inherit(demo)
	for _, doc := range []elementDoc{demo, playground} {
		for i, list := range [][]elementItem{doc.Attributes, doc.Properties, doc.Methods, doc.Events,
			doc.Slots, doc.Parts, doc.CSSProperties, doc.States, playground.Controls, playground.Views} {
			if len(list) == 0 {
				t.Errorf("%s: list %d is empty", doc.Tag, i)
			}
			names := map[string]bool{}
			for _, item := range list {
				if names[item.Name] || item.Th == "" || item.En == "" {
					t.Errorf("%s: list %d has %q twice, or without a text", doc.Tag, i, item.Name)
				}
				names[item.Name] = true
			}
		}
	}
}

func TestAMisspeltListIsRefused(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{"embed/element.json": {Data: []byte(`{}`)},
		"embed/playground.json": {Data: []byte(`{"atributes":[]}`)}}); err != nil {
		t.Fatal(err)
	}
	const want = `playground.json: json: unknown field "atributes"`
	if _, err := ElementsManifest(dir, "x.mjs"); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}
