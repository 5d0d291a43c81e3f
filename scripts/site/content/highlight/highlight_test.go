package highlight

import "testing"

func TestCodeIsHighlightedAndEscaped(t *testing.T) {
	html, err := HTML("a.go", "func f(n int64) string { return \"<\" + s[3] } // &\n")
	if err != nil {
		t.Fatal(err)
	}
	const want = `<span class="k">func</span> <span class="nf">f</span>(n ` +
		`<span class="kt">int64</span>) <span class="kt">string</span> { ` +
		`<span class="k">return</span> <span class="s">&#34;&lt;&#34;</span> ` +
		`+ s[<span class="m">3</span>] } <span class="c">// &amp;</span>` + "\n"
	if string(html) != want {
		t.Errorf("got\n%s\nwant\n%s", html, want)
	}
}
