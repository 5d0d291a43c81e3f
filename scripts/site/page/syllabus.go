package page

// SyllabusPage is what the summary of a progress file needs to know about a page.
type SyllabusPage struct {
	Name         string            `json:"name"`
	Kind         string            `json:"kind"`         // "lesson", "level", "incident" or ""
	Title        map[string]string `json:"title"`        // by language
	RightAnswers map[string]int    `json:"rightAnswers"` // by the id under which an answer is saved
}

// Syllabus returns the pages in reading order. Errors are as for Load.
func (s *Sources) Syllabus() ([]SyllabusPage, error) {
	c := s.newCourse(Assets{})
	err := c.run(c.loadEditions, c.loadProseData, c.parsePages, c.findRightAnswers)
	if err != nil {
		return nil, err
	}
	var pages []SyllabusPage
	for _, name := range c.pageNames() {
		d := c.editions[0].pages[name]
		page := SyllabusPage{Name: name, Kind: d.kind(), Title: map[string]string{},
			RightAnswers: d.rightAnswers}
		for _, e := range c.editions {
			page.Title[e.Lang] = e.pages[name].Heading
		}
		pages = append(pages, page)
	}
	return pages, nil
}

// findRightAnswers lays out as little as it can: both languages have the same questions, and
// levels and incidents have none.
func (c *course) findRightAnswers() {
	for _, name := range c.order {
		c.editions[0].pages[name].layOut()
	}
}
