package output

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/site/pack/interrupt"
)

func TestPublishReplacesAnEarlierSiteAndLeavesNoStaleFile(t *testing.T) {
	out := filepath.Join(t.TempDir(), "deep", "dist")
	first := Files{"index.html": []byte("1"), "assets/page.1.js": []byte("1")}
	second := Files{"index.html": []byte("2"), "assets/page.2.js": []byte("2")}
	for _, o := range []Files{first, second} {
		if err := o.AddManifest(); err != nil {
			t.Fatal(err)
		}
		if err := o.Publish(t.Context(), out); err != nil {
			t.Fatal(err)
		}
	}
	files, err := List(out)
	want := []string{"assets/page.2.js", "index.html", ManifestName}
	if err != nil || !slices.Equal(files, want) {
		t.Fatalf("dist holds %q, %v; want %q", files, err, want)
	}
	beside, err := os.ReadDir(filepath.Dir(out))
	if err != nil || len(beside) != 1 {
		t.Fatalf("beside dist stands %v, %v; want nothing", beside, err)
	}
}

func TestOutputTakesEachNameOnce(t *testing.T) {
	o := Files{}
	if err := o.Add("a/b", nil); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"a/b", "../x", "/x", "", "."} {
		if err := o.Add(name, nil); err == nil {
			t.Errorf("%q was taken", name)
		}
	}
}

func TestHashedNamesFollowTheContents(t *testing.T) {
	o := Files{}
	one, err := o.AddHashed("assets/page", ".js", []byte("one"))
	if err != nil {
		t.Fatal(err)
	}
	two, err := o.AddHashed("assets/page", ".js", []byte("two"))
	if err != nil || one == two {
		t.Fatalf("%s and %s, %v", one, two, err)
	}
	if want := "assets/page." + Hash([]byte("one")) + ".js"; one != want {
		t.Fatalf("%s, want %s", one, want)
	}
}

func TestManifestListsEveryFileInOrder(t *testing.T) {
	o := Files{"b": []byte("bb"), "a/x": nil, "c": []byte("c")}
	if err := o.AddManifest(); err != nil {
		t.Fatal(err)
	}
	m, err := decodeManifest(o[ManifestName])
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, f := range m.Files {
		got = append(got, f.Path)
		if f.Size != int64(len(o[f.Path])) || len(f.SHA256) != 64 {
			t.Errorf("%+v", f)
		}
	}
	if !slices.Equal(got, []string{"a/x", "b", "c"}) {
		t.Fatalf("listed %q", got)
	}
}

func TestAnOutputThatTellsWhereItWasBuiltIsRefused(t *testing.T) {
	o := Files{"a.js": []byte("// /home/somebody/kaen/site/a.js")}
	err := o.CheckNoPaths("/home/somebody/kaen")
	if err == nil || !strings.Contains(err.Error(), "a.js") {
		t.Fatalf("error %v, want one that names a.js", err)
	}
	if err := o.CheckNoPaths("/somewhere/else"); err != nil {
		t.Fatal(err)
	}
}

func TestAFolderThatCannotBeMadeIsNamed(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, "file", "x")
	for _, sub := range []string{"sub", "sub/deeper"} {
		out := filepath.Join(dir, "file", sub)
		want := "cannot create " + out + ": " + filepath.Join(dir, "file") + " is not a directory"
		if err := CheckReplaceable(out); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %s", err, want)
		}
	}
	closed := filepath.Join(dir, "closed")
	if err := os.Mkdir(closed, 0o555); err != nil {
		t.Fatal(err)
	}
	if os.WriteFile(filepath.Join(closed, "x"), nil, 0o600) == nil {
		t.Skip("this user may write everywhere")
	}
	out := filepath.Join(closed, "dist")
	err := Files{"index.html": nil}.Publish(t.Context(), out)
	if err == nil || !strings.Contains(err.Error(), "cannot create "+out) ||
		strings.Contains(err.Error(), ".dist-") {
		t.Errorf("error %v", err)
	}
}

func TestACheckoutInATopLevelFolderBuilds(t *testing.T) {
	o := Files{"a": []byte("../apple-touch-icon.png /kaen-log/klog-demo.js engine/batch/build.go")}
	if err := o.CheckNoPaths("/app", "/kaen-log", "/build"); err != nil {
		t.Error(err)
	}
}

func TestASiteThatWasMadeIsNotPublishedAfterASignal(t *testing.T) {
	out := earlier(t)
	before := everything(t, filepath.Dir(out))
	ctx, stop := context.WithCancel(t.Context())
	stop()
	o := Files{"index.html": []byte("new")}
	if err := o.AddManifest(); err != nil {
		t.Fatal(err)
	}
	if err := o.Publish(ctx, out); !errors.Is(err, interrupt.Err) {
		t.Errorf("error %v", err)
	}
	if after := everything(t, filepath.Dir(out)); after != before {
		t.Errorf("before:\n%s\nafter:\n%s", before, after)
	}
}
