package page

import (
	"encoding/base64"
	"maps"
	"slices"

	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/content/source"
	"kaenlog/scripts/site/pack/archive"
)

// whatIfs returns the golden output of a guide's what-ifs as gzip in base64, or "" if it has none.
// They repeat each other, so that is a sixth of the text.
func (l *layout) whatIfs(name string) string {
	if !l.guides[name].HasWhatIfs() {
		return ""
	}
	text, _ := source.ReadText(l.repo, guide.WhatIfFile(name, l.Lang == "th"), l.errs)
	return base64.StdEncoding.EncodeToString(archive.GzipBest(text))
}

// checkWhatIfs compares what each what-if prints with its golden output.
func (s *Sources) checkWhatIfs(errs *source.Errors) {
	source.InParallel(slices.Collect(maps.Keys(s.guides)), errs,
		func(name string, errs *source.Errors) {
			g := s.guides[name]
			if !g.HasWhatIfs() {
				return
			}
			for _, isThai := range []bool{false, true} {
				file := guide.WhatIfFile(name, isThai)
				if want, ok := source.ReadText(s.repo, file, errs); ok {
					compareGolden(file, string(want), g.PlayWhatIfs(isThai), errs)
				}
			}
		})
}
