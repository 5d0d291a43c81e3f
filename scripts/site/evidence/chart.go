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

// rates are the charts that count per second. Batches make them jagged, so they are averaged.
var rates = []string{"acknowledged", "processed", "partition-in"}

const averageSeconds = 5

// sample is a metric's value from a time on.
type sample struct {
	timeMs int64
	value  float64
}

// Chart is a metric from the start to the alert, as SVG paths.
type Chart struct {
	Name          string
	Width, Height int
	Peak          float64  // the value at the top edge
	Main          string   // the line that reaches the peak
	Others        []string // of the other partitions, brokers or groups
}

// Unit returns what follows a value of the chart. It is "" for a count.
func (c Chart) Unit() string {
	switch {
	case slices.Contains(rates, c.Name):
		return "/s"
	case c.Name == "slowest-ack":
		return " ms"
	}
	return ""
}

// Chart draws one of the story's charts.
func (e *Evidence) Chart(name string) (Chart, error) {
	var lines [][]float64
	for _, key := range e.order {
		if key.Table != "metrics" || e.rows[key]["chart"] != name {
			continue
		}
		values := e.eachSecond(e.samples[key])
		if slices.Contains(rates, name) {
			values = movingAverage(values)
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
		Width:  len(lines[0]) - 1,
		Height: chartHeight,
		Peak:   peak,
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

func movingAverage(values []float64) (averages []float64) {
	sum := 0.0
	for i, value := range values {
		sum += value
		if i >= averageSeconds {
			sum -= values[i-averageSeconds]
		}
		averages = append(averages, sum/averageSeconds)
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
