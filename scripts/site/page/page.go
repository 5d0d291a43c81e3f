package page

import (
	"html/template"
	"strings"

	"kaenlog/scripts/site/content/excerpt"
	"kaenlog/scripts/site/content/linebreak"
	"kaenlog/scripts/site/content/messages"
	"kaenlog/scripts/site/content/source"
)

// Assets describes the rest of the build. Paths are relative to the site root.
type Assets struct {
	CSS            string
	HomeCSS        string // what only the front page needs; "" for none
	ToolsCSS       string // the same for the other pages that are no lessons
	JS             string
	Messages       map[string]string // by language: the script with the messages that JS needs
	RunsDir        string            // the folder for the guides' recorded runs; "" for none
	Search         map[string]string // by language: the script that the search box loads
	ScriptsAllowed string            // the script that hides the blocked-scripts notice; "" for none
	Data           map[string]string // written to <html> as data-KEY="value"
	AuditData      map[string]string // overrides Data on the pages that run the audit's module
	Installable    bool              // pages link to a web app manifest and have NoCourseSize
	Site           string            // the site's URL with a final slash; "" if unknown
	Medium         Medium
	Downloads      []Download
	Manual         ManualAssets
	Embed          Embed
	EmbedPage      string // the script of EmbedName
	HTTPDownloadMB string // what the first request of the :::http form downloads: "1.6"

	// Only the pages that are served during a build have these, for the notice of its progress.
	PreviewJS, PreviewCSS string
}

// ManualAssets are the files that only the manual's pages need.
type ManualAssets struct {
	CSS, JS string
	Search  string // the script that its search box loads
}

// Medium is the form in which the pages are delivered. A message "KEY.zip" or "KEY.single" replaces
// the message KEY in that medium.
type Medium string

// The mediums.
const (
	Site   Medium = ""       // a web server
	Zip    Medium = "zip"    // a folder on disk
	Single Medium = "single" // one file that contains all pages
)

// Languages returns the language codes. Pages are written in the first, which is served at the
// site root; the other has a folder.
func Languages() []string { return []string{"th", "en"} }

// course is the state of one rendering that both languages share.
type course struct {
	*Sources
	assets     Assets
	errs       *source.Errors
	editions   []*edition // in the order of Languages
	order      []string   // page names
	route      []*routePart
	terms      map[string]*source.Node
	references map[string]*source.Node
	runs       map[string][]byte   // the files of recorded runs, by path
	used       map[source.Pos]bool // references, programs and guides that a page uses

	declarations *excerpt.Index
	sourceFiles  map[string]bool // the engine's files that a page shows or links to

	misspellings []misspelling // of the terms
}

// edition is the course in one language.
type edition struct {
	*course
	Lang      string
	Dir, Root string // from the site root to the pages and back: "en/" and "../", or both empty
	messages  messages.Catalogue
	templates *template.Template
	demos     map[string]*goldenDemo // by demo name
	pages     map[string]*document
}

// Render returns the site's pages and favicon by path, such as "en/index.html". Links within the
// site are relative. Errors are as for Load.
func (s *Sources) Render(assets Assets) (map[string][]byte, error) {
	c := s.newCourse(assets)
	var files map[string][]byte
	err := c.run(c.loadEditions, c.loadProseData, c.parsePages, c.layOutPages, c.checkPages,
		func() { files = c.renderFiles() })
	if err != nil {
		return nil, err
	}
	return files, nil
}

// run stops after the first phase that reports errors, since later ones depend on its results.
func (c *course) run(phases ...func()) error {
	for _, phase := range phases {
		phase()
		if err := c.errs.Err(); err != nil {
			return err
		}
	}
	return nil
}

// loadEditions loads the messages, which both the pages and the scripts need.
func (c *course) loadEditions() {
	catalogues := messages.Load(c.repo, Languages(), c.errs)
	if catalogues == nil {
		return
	}
	for i, lang := range Languages() {
		e := &edition{course: c, Lang: lang, messages: catalogues[lang], demos: c.demosIn[lang]}
		if i > 0 {
			e.Dir, e.Root = lang+"/", "../"
		}
		e.checkPictureMessages()
		c.editions = append(c.editions, e)
	}
}

// loadProseData loads what parsePages needs.
func (c *course) loadProseData() {
	c.loadOrder()
	c.loadGlossary()
	c.loadReferences()
	for _, e := range c.editions {
		var err error
		e.templates, err = template.New("").Option("missingkey=error").Funcs(template.FuncMap{
			"T": e.T, "breakable": linebreak.Breakable, "unbroken": linebreak.Unbroken,
			"command": linebreak.Command,
		}).ParseFS(c.repo, templateDir+"/*.html")
		if err != nil {
			c.errs.Add(source.Start(templateDir), "%v", err)
		}
	}
}

// T returns a message, with its placeholders filled from pairs of a name and a value.
func (e *edition) T(key string, pairs ...any) string {
	if variant := key + "." + string(e.assets.Medium); e.messages.Fields[variant] != nil {
		key = variant
	}
	return e.messages.Format(key, pairs...)
}

const templateDir = "site/pages/templates"

// fields is the data of a template.
type fields map[string]any

func (e *edition) execute(name string, data any) template.HTML {
	var b strings.Builder
	if err := e.templates.ExecuteTemplate(&b, name, data); err != nil {
		e.errs.Add(source.Start(templateDir), "%v", err)
	}
	return template.HTML(b.String())
}
