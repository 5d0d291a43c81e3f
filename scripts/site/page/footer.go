package page

const teachPage = "teach"

// TeachLink returns the footer's link for teachers, or nil if the course has no such page.
func (e *edition) TeachLink() *menuLink {
	target := e.pages[teachPage]
	if target == nil {
		return nil
	}
	return &menuLink{Href: e.Root + e.Dir + teachPage + ".html", Label: target.Heading}
}
