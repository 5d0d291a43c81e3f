package page

import (
	"html/template"
	"net/url"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/excerpt"
	"kaenlog/scripts/site/content/highlight"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/program"
)

// setupPage says how to set up the clients. It has a section for each variant's id.
const setupPage = "code"

// programTab is the data of one tab in the "program" template.
type programTab struct {
	program.Variant
	Code      []programLine
	Caption   template.HTML
	Download  download
	SetupHref string
}

type programLine struct {
	excerpt.Line
	HTML template.HTML
}

// download is the data of the "download" template. The link holds the file itself, so it also works
// offline, from a folder on disk and in the single file.
type download struct {
	Name string
	Href template.URL
}

func newDownload(name, contents string) download {
	return download{name, template.URL("data:application/octet-stream," + url.PathEscape(contents))}
}

// program renders ":::code NAME": a bullet for each tab, a line "---", and what the program does.
func (l *layout) program(n *markdown.Directive) template.HTML {
	p, ok := l.programs[n.Arg]
	if !ok {
		l.errorf(n, "unknown program %q: want a folder of %s", n.Arg, program.Dir)
		return ""
	}
	l.used[p.Pos] = true
	sections := splitAtRules(n)
	if len(sections) != 2 || len(sections[0]) == 0 || len(sections[1]) == 0 {
		l.errorf(n, "want the captions, a line ---, and what the program does")
		return ""
	}
	captions := listItems(sections[0], false)
	if len(captions) != len(p.Variants) {
		l.errorf(n, "want the captions as %d bullets, one for each tab", len(p.Variants))
		return ""
	}
	var tabs []programTab
	for i, v := range p.Variants {
		tabs = append(tabs, l.programTab(v, captions[i]))
	}
	id := "code-" + n.Arg
	l.addID(n, id)
	return l.execute("program", fields{
		"ID":       id,
		"Serve":    p.Serve,
		"Tabs":     tabs,
		"About":    l.html(sections[1]...),
		"HelpHref": l.href(mention{l.pos(n), setupPage + "#other-output"}),
		"KlogHref": l.href(mention{l.pos(n), downloadsPage + "#klog"}),
		"OwnKafka": l.ownKafka(n, p),
	})
}

// ownKafka returns the data of the "own-kafka" template, or nil if the program needs klog serve.
func (l *layout) ownKafka(n *markdown.Directive, p program.Program) fields {
	if !p.RunsOnKafka() {
		return nil
	}
	href := l.href(mention{l.pos(n), setupPage + "#own-kafka"})
	return fields{"Partitions": p.KafkaPartitions(), "Href": href}
}

func (l *layout) programTab(v program.Variant, caption ast.Node) programTab {
	if caption.ChildCount() > 1 {
		l.errorf(caption, "a caption is one paragraph")
	}
	tab := programTab{
		Variant:   v,
		Caption:   l.html(markdown.Children(caption.FirstChild())...),
		Download:  newDownload(v.File, v.Whole),
		SetupHref: l.href(mention{l.pos(caption), setupPage + "#" + v.ID}),
	}
	for _, line := range v.Lines {
		html, err := highlight.HTML(v.File, line.Text+"\n")
		if err != nil {
			l.errorf(caption, "%v", err)
		}
		tab.Code = append(tab.Code, programLine{line, html})
	}
	return tab
}

// languageSetup renders ":::setup LANGUAGE": what a reader does once, before running a program.
func (l *layout) languageSetup(n *markdown.Directive) template.HTML {
	i := slices.IndexFunc(l.languages, func(each program.Language) bool { return each.ID == n.Arg })
	if i < 0 {
		l.errorf(n, "unknown language %q: want an id in %s/languages.json", n.Arg, program.Dir)
		return ""
	}
	language := l.languages[i]
	var files []download
	for _, name := range language.Files {
		files = append(files, newDownload(name, language.Contents[name]))
	}
	commands := strings.Join(language.Setup, "\n")
	return l.execute("setup", fields{"Client": language.Client, "Files": files, "Commands": commands})
}

// programsOnKafka renders ":::on-kafka": a link to each program that needs no klog serve.
func (e *edition) programsOnKafka() template.HTML {
	var links []menuLink
	for _, name := range slices.Concat(e.order, e.levelPages()) {
		d := e.pages[name]
		for _, n := range markdown.Children(d.root) {
			box, isDirective := n.(*markdown.Directive)
			if isDirective && box.Name == "code" && e.programs[box.Arg].RunsOnKafka() {
				links = append(links, menuLink{Href: hrefOf(name + "#code-" + box.Arg), Label: d.Heading})
			}
		}
	}
	return e.execute("on-kafka", links)
}

func (c *course) checkProgramsAreUsed() {
	for name, p := range c.programs {
		if !c.used[p.Pos] {
			c.errs.Add(p.Pos, "no page shows the program %q", name)
		}
	}
}
