package measure

import (
	"fmt"
	"slices"
	"strings"
)

// Row is one comparison of the table.
type Row struct {
	What   string // what is done
	Beside string // what it is held against
	Here   string // this log's own figure, in words
	There  string // the other's
	Ratio  Spread

	Released float64 // the median that the last release has in place of Ratio; 0 for none

	Reach  float64 // what the median must reach; 0: a no target
	AtMost bool    // or must not pass
	Unit   string  // of Ratio; "" for times
}

// Verdict says whether a row reaches what it must.
func (r Row) Verdict() string {
	switch {
	case r.Reach == 0:
		return "no target"
	case r.AtMost == (r.Ratio.Median <= r.Reach) || r.Ratio.Median == r.Reach:
		return "met"
	default:
		return "**missed**"
	}
}

func (r Row) figure(v float64) string {
	if r.Unit != "" {
		return fmt.Sprintf("%.0f", v)
	}
	if v >= 10 {
		return fmt.Sprintf("%.1f", v)
	}
	return fmt.Sprintf("%.2f", v)
}

func (r Row) ratio() string {
	if r.Ratio.Least == r.Ratio.Most {
		return "**" + r.figure(r.Ratio.Median) + "**" + r.Unit
	}
	return fmt.Sprintf("**%s**%s (%s to %s)", r.figure(r.Ratio.Median), r.Unit,
		r.figure(r.Ratio.Least), r.figure(r.Ratio.Most))
}

func (r Row) goal() string {
	switch {
	case r.Reach == 0:
		return "–"
	case r.AtMost:
		return "at most " + trim(r.Reach) + r.Unit
	default:
		return "at least " + trim(r.Reach) + r.Unit
	}
}

func trim(v float64) string { return fmt.Sprintf("%g", v) }

func (r Row) released() string {
	if r.Released == 0 {
		return "–"
	}
	return r.figure(r.Released) + r.Unit
}

// Table returns the rows as a Markdown table. If any has a Released figure, the table has a column
// that is named after the release.
func Table(rows []Row, release string) string {
	const releasedColumn = 5
	anyReleased := slices.ContainsFunc(rows, func(r Row) bool { return r.Released != 0 })
	header := []string{"benchmark", "klog", "baseline", "baseline's value",
		"ratio: median (min to max)",
		"ratio of " + release, "target", "result"}
	lines := [][]string{header, slices.Repeat([]string{"---"}, len(header))}
	for _, r := range rows {
		lines = append(lines, []string{r.What, r.Here, r.Beside, r.There, r.ratio(), r.released(),
			r.goal(), r.Verdict()})
	}
	var b strings.Builder
	for _, cells := range lines {
		if !anyReleased {
			cells = slices.Delete(cells, releasedColumn, releasedColumn+1)
		}
		fmt.Fprintf(&b, "| %s |\n", strings.Join(cells, " | "))
	}
	return b.String()
}
