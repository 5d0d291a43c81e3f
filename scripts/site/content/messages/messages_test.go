package messages

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/site/content/source"
)

func load(th, en string) (map[string]Catalogue, *source.Errors) {
	errs := &source.Errors{}
	return Load(fstest.MapFS{
		"site/content/th/messages/a.json": {Data: []byte(th)},
		"site/content/en/messages/a.json": {Data: []byte(en)},
	}, []string{"th", "en"}, errs), errs
}

func TestCataloguesMustHaveTheSameKeysAndPlaceholders(t *testing.T) {
	for _, tc := range []struct{ th, en, want string }{
		{`{"a": "{x} {y,id}"}`, "{\"a\": \"`{y}` **{x}** {x} {}\"}", "<nil>"},
		{`{"a": "x"}`, `{}`, `en/messages:1: missing message "a"`},
		{`{}`, `{"a": "x"}`, `th/messages:1: missing message "a"`},
		{`{"a": "{n}"}`, "{\n\"a\": \"n\"}", `en/messages/a.json:2: "a" lacks the placeholder {n}`},
		{`{"a": "n"}`, `{"a": "{n,id}"}`, `th/messages/a.json:1: "a" lacks the placeholder {n}`},
		{`{"a": {"b": "x"}}`, `{"a": "x"}`, `"a" must be a non-empty string`},
		{`["a"]`, `{}`, "want a JSON object"},
	} {
		if _, errs := load(tc.th, tc.en); !strings.Contains(fmt.Sprint(errs.Err()), tc.want) {
			t.Errorf("%s and %s: got %v, want %s", tc.th, tc.en, errs.Err(), tc.want)
		}
	}
}

func TestFormatGroupsDigitsExceptInIDs(t *testing.T) {
	const file = `{"a": "{n} {n,id} {minus} {small} {text}"}`
	all, errs := load(file, file)
	got := all["en"].Format("a", "n", int64(1234567), "minus", -123456, "small", 999, "text", "12345")
	if want := "1,234,567 1234567 -123,456 999 12345"; got != want || errs.Err() != nil {
		t.Errorf("got %q (%v), want %q", got, errs.Err(), want)
	}
}
