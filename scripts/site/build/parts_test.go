package build

import (
	"slices"
	"testing"

	"kaenlog/scripts/site/pack/bundle"
)

func TestAMessageGoesWithThePartsThatNameIt(t *testing.T) {
	parts := []bundle.Part{
		{Code: `t("play.send"),t("stage.lag")`},
		{Code: "t(`play.${name}`),t(`stage.${name}`)"},
		{Code: `t("play.undo"),t("save."+state)`},
	}
	for key, want := range map[string][]int{
		"play.send":       {0},
		"play.reset":      {1},
		"play.undo":       {1, 2},
		"save.done":       {2},
		"stage.lag.short": {0}, // the code may add to a key that it names
		"cut.run":         {0}, // its key may start with a variable
	} {
		var got []int
		for i, messages := range divideMessages(catalogues{"en": {key: "text"}}, parts) {
			if messages["en"][key] == "text" {
				got = append(got, i)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s is in the parts %v, want %v", key, got, want)
		}
	}
}
