package bundle

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

var splitFiles = map[string]string{
	"page.js": `import {a} from "./a.js"; import {b} from "./b.js";
		console.log(a(), b(), import("./editor.js"), import("./tools/index.js"));`,
	"a.js":      `export const a = () => "text of a";`,
	"b.js":      `export const b = () => "text of b";`,
	"shared.js": `export const shared = () => "text of shared";`,
	"editor.js": `import {a} from "./a.js"; import {shared} from "./shared.js";
		export const editor = () => [a(), shared(), "text of editor"];`,
	"tools/index.js": `import {b} from "../b.js"; import {shared} from "../shared.js";
		export const tools = () => [b(), shared(), "text of tools"];`,
}

func split(t *testing.T) []Part {
	t.Helper()
	parts, err := siteWith(t, splitFiles).Split("page.js", nil)
	if err != nil {
		t.Fatal(err)
	}
	return parts
}

func TestSplitKeepsTheEntryWholeAndRepeatsNothing(t *testing.T) {
	parts := split(t)
	got := map[string]string{}
	for _, part := range parts {
		var has, needs []string
		for _, name := range []string{"a", "b", "shared", "editor", "tools"} {
			if strings.Contains(part.Code, "text of "+name) {
				has = append(has, name)
			}
		}
		for _, index := range part.Needs {
			needs = append(needs, parts[index].Name)
		}
		slices.Sort(needs)
		got[part.Name] = strings.Join(slices.Concat(has, []string{"needs"}, needs), " ")
		if strings.Contains(part.Code, "import") {
			t.Errorf("%s still has an import: %s", part.Name, part.Code)
		}
	}
	want := map[string]string{"page": "a b needs", "shared": "shared needs",
		"editor": "editor needs page shared", "tools": "tools needs page shared"}
	if parts[0].Name != "page" || !reflect.DeepEqual(got, want) {
		t.Errorf("got %q starting with %s, want %q starting with page", got, parts[0].Name, want)
	}
}

func TestPartsAreTheSameFromTwoFolders(t *testing.T) {
	first := split(t)
	second := split(t)
	if !reflect.DeepEqual(first, second) {
		t.Errorf("got %v, and then %v", first, second)
	}
}
