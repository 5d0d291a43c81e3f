package page

import (
	"strings"
	"testing"
)

// renderAcks renders a page with one section of golden output, in both languages.
func renderAcks(t *testing.T) (th, en string) {
	t.Helper()
	site := bareSite(t,
		"---\ntitle: หน้าทดสอบ\ndescription: หนึ่งหัวข้อ\n---\n\n"+
			"# หน้าทดสอบ {#top}\n\nคำนำ `code` <ไม่ใช่ tag>\n\n"+
			"## acks {#acks}\n\nคำ\n\n:::golden 03-produce#acks\n",
		"---\ntitle: A test\ndescription: one section\n---\n\n"+
			"# A test {#top}\n\nBefore `code` & after\n\n"+
			"## acks {#acks}\n\nWords\n\n:::golden 03-produce#acks\n")
	pages, err := render(site, testAssets, noCode())
	if err != nil {
		t.Fatal(err)
	}
	return string(pages["index.html"]), string(pages["en/index.html"])
}

func TestAPageDescribesItselfAndEscapesItsText(t *testing.T) {
	th, en := renderAcks(t)
	wants(t, th, `<html lang="th"`, `<title>หน้าทดสอบ<`, `name="description" content="หนึ่งหัวข้อ"`,
		`rel="alternate" hreflang="en"`, `hreflang="en" lang="en"`, `&lt;ไม่ใช่ tag&gt;`,
		`href="licenses.txt"`)
	wants(t, en, `<html lang="en"`, `<title>A test<`, `name="description" content="one section"`,
		`"og:description" content="one section"`, `rel="alternate" hreflang="th"`,
		`hreflang="th" lang="th"`, `</code> &amp; after`, `href="../licenses.txt"`)
}

func TestAPageHasWhatBrowsersAndScreenReadersNeed(t *testing.T) {
	th, en := renderAcks(t)
	for _, page := range []string{th, en} {
		wants(t, page, `<!DOCTYPE html>`, `charset="utf-8"`, `width=device-width`,
			`name="color-scheme" content="light dark"`, `class="page-index"`, `href="#content"`,
			`aria-current="page"`, `role="search" hidden`, `<main id="content" tabindex="-1">`)
		if strings.Count(page, "<svg") != strings.Count(page, `aria-hidden="true"`) {
			t.Error("an icon is not hidden from screen readers")
		}
		// Without that attribute, Cloudflare's Rocket Loader changes how a script loads.
		if strings.Count(page, `data-cfasync="false" defer`) != strings.Count(page, ` src="`) {
			t.Error(`a script lacks data-cfasync="false" or defer`)
		}
	}
	wants(t, en, `The style sheet did not load`, `>Skip to content<`, `aria-label="Contents"`,
		`aria-label="Search the course"`, `role="status"`, `JavaScript is turned off`,
		` hidden>This browser is too old`, `aria-label="Previous and next page"`)
}

func TestAGoldenSectionIsALabelledBlockOfItsOwnText(t *testing.T) {
	const title = "acks changes when the broker responds, never what it writes"
	_, en := renderAcks(t)
	wants(t, en, `<klog-demo demo="produce" section="acks" preview>`, `id="produce-acks" slot="acks"`,
		`role="group" tabindex="0" aria-label="`+title+`"`, `translate="no">== `+title,
		`&#34;not ready&#34;. Chapter 8 adds real replicas.</pre></klog-demo>`)
}
