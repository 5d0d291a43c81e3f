package evidence

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// chartHeight is the height of a chart's SVG view box. Its width is one unit for each second.
const chartHeight = 100

// units follow the values of each kind of chart. A count has none.
var units = map[string]string{"rate": "/s", "duration": " ms"}

// sample is a metric's value from a time on.
type sample struct {
	timeMs int64
	value  float64
}

// Chart is a metric from the start to the alert, as SVG paths.
type Chart struct {
	Name, Unit    string
	Width, Height int
	Peak          float64  // the value at the top edge, to one decimal
	Main          string   // the line that reaches the peak
	Others        []string // of the other partitions, brokers or groups
}

// Chart draws one of the story's charts.
func (e *Evidence) Chart(name string) (Chart, error) {
	about := e.catalogue.Charts[name]
	var lines [][]float64
	for _, key := range e.order {
		if key.Table != "metrics" || e.rows[key]["chart"] != name {
			continue
		}
		values := e.eachSecond(e.samples[key])
		if about.WindowMs > 0 {
			values = movingAverage(values, about.WindowMs/1000)
		}
		lines = append(lines, values)
	}
	if len(lines) == 0 {
		return Chart{}, fmt.Errorf("the run has no chart %q", name)
	}
	slices.SortStableFunc(lines, func(a, b []float64) int {
		return cmp.Compare(slices.Max(b), slices.Max(a))
	})
	peak := slices.Max(lines[0])
	chart := Chart{
		Name:   name,
		Unit:   units[about.Kind],
		Width:  len(lines[0]) - 1,
		Height: chartHeight,
		Peak:   math.Round(10*peak) / 10,
		Main:   svgPath(lines[0], peak),
	}
	for _, line := range lines[1:] {
		chart.Others = append(chart.Others, svgPath(line, peak))
	}
	return chart, nil
}

func (e *Evidence) eachSecond(samples []sample) (values []float64) {
	value := 0.0
	for timeMs := e.startMs; timeMs <= e.alertMs; timeMs += 1000 {
		for len(samples) > 0 && samples[0].timeMs <= timeMs {
			value = samples[0].value
			samples = samples[1:]
		}
		values = append(values, value)
	}
	return values
}

// movingAverage averages over some seconds, or at first over those that have passed. Each value
// describes the second before it, so the first one describes none.
func movingAverage(values []float64, seconds int) []float64 {
	averages := make([]float64, len(values))
	sum := 0.0
	for i := 1; i < len(values); i++ {
		sum += values[i]
		if i > seconds {
			sum -= values[i-seconds]
		}
		averages[i] = sum / float64(min(i, seconds))
	}
	return averages
}

// svgPath joins the values of a line. It leaves out the points inside a straight stretch.
func svgPath(values []float64, peak float64) string {
	var points []string
	for i, value := range values {
		isInside := 0 < i && i < len(values)-1
		if isInside && value-values[i-1] == values[i+1]-value {
			continue
		}
		height := math.Round(chartHeight * max(value, 0) / cmp.Or(peak, 1))
		points = append(points, fmt.Sprintf("%d,%d", i, chartHeight-int(height)))
	}
	return "M" + strings.Join(points, " ")
}
