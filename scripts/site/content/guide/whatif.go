package guide

import (
	"fmt"
	"slices"
	"strings"

	"kaenlog/engine/scenario"
)

// WhatIfDir is the folder of the what-ifs' golden output, from the repository root. A what-if is a
// script that a guide plays besides its scenario: a later track, or a value of its slider.
const WhatIfDir = "site/content/what-ifs"

// HasWhatIfs reports whether the guide has golden output besides its scenario's.
func (g *Guide) HasWhatIfs() bool {
	return g.Scenario != "" && (len(g.Tracks) > 1 || g.Slider != nil)
}

// WhatIfFile returns the path of the golden output of a guide's what-ifs.
func WhatIfFile(name string, isThai bool) string {
	if isThai {
		return WhatIfDir + "/" + name + ".th.txt"
	}
	return WhatIfDir + "/" + name + ".txt"
}

// PlayWhatIfs returns what WhatIfFile must contain: the transcript of each later track, and then of
// each value of the slider. A line such as "-- step 4 --" heads each, and site/ui/guide/what-ifs.js
// splits the text at those lines.
func (g *Guide) PlayWhatIfs(isThai bool) string {
	var b strings.Builder
	add := func(heading, script string) {
		transcript := scenario.Play([]byte(script), scenario.Options{Thai: isThai}).Text()
		fmt.Fprintf(&b, "-- %s --\n%s", heading, transcript)
	}
	for track := 1; track < len(g.Tracks); track++ {
		step := slices.IndexFunc(g.Steps, func(s Step) bool { return s.Track == track })
		add(fmt.Sprintf("step %d", step+1), g.Tracks[track].Script)
	}
	if g.Slider != nil {
		for _, value := range g.Slider.Values {
			add(fmt.Sprintf("slider %d", value), g.Slider.linesAt(value).text())
		}
	}
	return b.String()
}
