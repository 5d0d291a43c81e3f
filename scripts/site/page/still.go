package page

import (
	"encoding/json"
	"html/template"
	"slices"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/engine/scenario"
)

// As in site/ui/showcase/shop.js, which reads the same from a running cluster.
const (
	shownOrders = 6
	tints       = 6
)

// shop is what a still picture shows of a run.
type shop struct {
	Till, Kitchen string
	Sent, Made    int
	Brokers       []shopBroker
}

type shopBroker struct {
	Name   string
	Count  int
	Newest []shopOrder
}

type shopOrder struct {
	Name string
	Tint int
}

// storyChange has the fields of the story's tables that a shop needs: see
// engine/internal/view/story/README.md.
type storyChange struct {
	Table, ID string
	Set       struct {
		Name, Role, Actor, Replica, Record string
		Processed                          int
	}
}

// still renders the picture that a player of the front page shows until it has loaded: the shop
// after the first commands of a script. Those must not remove a record from any log.
func (l *layout) still(n ast.Node, script string, commands int) template.HTML {
	var run struct {
		Story struct {
			Setup []storyChange
			Steps [][]struct{ Changes []storyChange }
		}
	}
	answer := scenario.Play([]byte(script), scenario.Options{Story: true}).JSON()
	if err := json.Unmarshal(answer, &run); err != nil {
		l.errorf(n, "reading the story for a still picture: %v", err)
	}
	changes, steps := run.Story.Setup, run.Story.Steps
	for _, event := range slices.Concat(steps[:min(commands, len(steps))]...) {
		changes = append(changes, event.Changes...)
	}
	return l.execute("still", shopAfter(changes))
}

func shopAfter(changes []storyChange) (s shop) {
	type copyOf struct{ broker, record string }
	var brokers, records []storyChange
	owners, stored, made := map[string]string{}, map[copyOf]bool{}, map[string]bool{}
	for _, c := range changes {
		switch {
		case c.Table == "actors" && c.Set.Role == "producer":
			s.Till = c.Set.Name
		case c.Table == "actors" && c.Set.Role == "consumer":
			s.Kitchen = c.Set.Name
		case c.Table == "actors" && c.Set.Role == "broker":
			brokers = append(brokers, c)
		case c.Table == "records" && c.Set.Name != "":
			records = append(records, c)
		case c.Table == "replicas" && c.Set.Actor != "":
			owners[c.ID] = c.Set.Actor
		case c.Table == "copies" && c.Set.Record != "":
			stored[copyOf{owners[c.Set.Replica], c.Set.Record}] = true
		case c.Table == "reads" && c.Set.Processed > 0:
			made[c.ID] = true
		}
	}
	s.Sent, s.Made = len(records), len(made)
	for _, broker := range brokers {
		var orders []shopOrder
		for i, record := range records {
			if stored[copyOf{broker.ID, record.ID}] {
				orders = append(orders, shopOrder{record.Set.Name, i % tints})
			}
		}
		newest := orders[max(0, len(orders)-shownOrders):]
		s.Brokers = append(s.Brokers, shopBroker{broker.Set.Name, len(orders), newest})
	}
	return s
}
