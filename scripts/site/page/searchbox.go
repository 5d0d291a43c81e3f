package page

// searchBox is the data of the "search" template.
type searchBox struct {
	Script             string // from the site root
	Base               string // what precedes the links of its results
	Label, Placeholder string
	WaysOn             []menuLink // the pages that it offers for browsing
}

func (e *edition) courseSearchBox() searchBox {
	box := searchBox{Script: e.assets.Search[e.Lang], Label: e.T("page.search.label"),
		Placeholder: e.T("page.search.placeholder")}
	if e.assets.Medium == Single {
		box.Base = "#/" + e.Dir
	}
	for _, name := range []string{questionsPage, glossaryPage, referencePage} {
		if d := e.pages[name]; d != nil {
			box.WaysOn = append(box.WaysOn, menuLink{Href: name + ".html", Label: d.Heading})
		}
	}
	if e.HasManual() {
		box.WaysOn = append(box.WaysOn, e.manualMenuLink())
	}
	return box
}

func (e *edition) manualSearchBox() searchBox {
	box := searchBox{Script: e.assets.Manual.Search, Label: e.T("page.manual.search.label"),
		Placeholder: e.T("page.manual.search.label"), WaysOn: []menuLink{e.manualMenuLink()}}
	if d := e.pages[questionsPage]; d != nil {
		href := e.Root + e.Dir + questionsPage + ".html"
		box.WaysOn = append(box.WaysOn, menuLink{Href: href, Label: d.Heading})
	}
	return box
}
