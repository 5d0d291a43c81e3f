package cli

import "kaenlog/engine/tool/internal/experiment"

// Experiment is one of the lessons' experiments. Only the JavaScript API offers them.
type Experiment = experiment.Experiment

// Experiments returns the experiments, sorted by name.
func Experiments() []Experiment { return experiment.All() }
