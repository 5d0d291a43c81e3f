package page

import (
	"maps"
	"regexp"
	"strings"

	"kaenlog/scripts/site/content/preset"
)

// pageData is what a page carries for its script: the part of Client that only some pages use.
type pageData struct {
	Messages map[string]string `json:"messages"`
	Content  Content           `json:"content"`
}

// widgetMessages lists the messages that go only to pages with a certain widget, by their prefix.
// The pattern finds the widget in a page's HTML, or in the controls and views of its presets.
var widgetMessages = []struct {
	pattern  *regexp.Regexp
	prefixes []string
}{
	{demoTag, []string{"demo.", "flag."}},
	{regexp.MustCompile(`data-layout="showcase"`), []string{"showcase."}},
	{examplesControl, exampleMessages},
	{windowLayout, exampleMessages},
	{regexp.MustCompile(` data-scenario="`), []string{"confirmed."}},
	{regexp.MustCompile(`views="[^"]*retry-sweep`), []string{"retry-sweep."}},
	{regexp.MustCompile(`views="[^"]*crash-sweep`), []string{"crash-sweep."}},
	{regexp.MustCompile(`views="[^"]*cut-`), []string{"cut.", "cut-append.", "cut-sweep."}},
	{regexp.MustCompile(`<section class="http"`), []string{"http."}},
	{regexp.MustCompile(`<nav class="incidents"`), []string{"on-call."}},
}

var exampleMessages = []string{"example.", "confirmed."}

// These search whole pages. A pattern that starts with a literal does so many times faster than
// one that starts with alternatives.
var (
	demoTag         = regexp.MustCompile(`<klog-demo demo="([^"]+)"`)
	presetTag       = regexp.MustCompile(`<klog-playground [^>]*preset="([^"]+)"`)
	auditTag        = regexp.MustCompile(`<klog-audit`)
	examplesControl = regexp.MustCompile(`controls="[^"]*examples`)
	windowLayout    = regexp.MustCompile(`data-layout="window"`)
	scenarioAttrs   = []*regexp.Regexp{regexp.MustCompile(` preset="([^"]+)"`),
		regexp.MustCompile(` data-scenario="([^"]+)"`)}
)

// CommonMessages returns those of a language's messages that go with the pages' script or its
// parts, and not with single pages.
func (c Client) CommonMessages(lang string) map[string]string {
	common := maps.Clone(c.Messages[lang])
	for _, widget := range widgetMessages {
		for key := range withPrefix(common, widget.prefixes) {
			delete(common, key)
		}
	}
	// Only an author's page has empty elements and quotes.
	for key := range withPrefix(common, []string{"empty.", "quote."}) {
		delete(common, key)
	}
	return common
}

// MessagesWith returns the messages whose keys begin with one of the prefixes, by language.
func (c Client) MessagesWith(prefixes ...string) map[string]map[string]string {
	some := map[string]map[string]string{}
	for lang, messages := range c.Messages {
		some[lang] = withPrefix(messages, prefixes)
	}
	return some
}

func withPrefix(messages map[string]string, prefixes []string) map[string]string {
	some := map[string]string{}
	for key, text := range messages {
		for _, prefix := range prefixes {
			if strings.HasPrefix(key, prefix) {
				some[key] = text
			}
		}
	}
	return some
}

// content returns the HTML of the page's parts.
func (v *pageView) content() string {
	var html strings.Builder
	for _, p := range v.Parts {
		html.WriteString(string(p.Prose + p.Exhibits + p.Steps + p.After + p.Program))
	}
	return html.String()
}

// widgets returns the page's presets, and its HTML followed by their controls and views.
func (v *pageView) widgets() (presets map[string]preset.Preset, html string) {
	presets, html = map[string]preset.Preset{}, v.content()
	for _, match := range presetTag.FindAllStringSubmatch(html, -1) {
		name := match[1]
		if preset.InKafkaMode(v.scenarios[name]) {
			name = preset.Cluster
		}
		if p, ok := v.presets[name]; ok {
			presets[name] = p
			html += ` controls="` + p.Controls + `" views="` + p.Views + `"`
		}
	}
	return presets, html
}

var runsAttr = regexp.MustCompile(` data-runs="([^"]+)"`)

// OpeningRuns returns the URL of the recording that plays as the page opens, or "". Only the front
// page and the incidents have one.
func (v *pageView) OpeningRuns() string {
	if v.Name != homePage && !v.IsIncident() {
		return ""
	}
	match := runsAttr.FindStringSubmatch(v.content())
	if match == nil {
		return ""
	}
	return match[1]
}

// Data returns the messages, demos, presets and examples of the widgets on this page.
func (v *pageView) Data() pageData {
	presets, html := v.widgets()
	data := pageData{Messages: map[string]string{}, Content: NoContent()}
	content, messages := &data.Content, v.clientMessages()
	content.Presets, content.Positions = presets, positionsOf(presets)
	for _, attr := range scenarioAttrs {
		for _, match := range attr.FindAllStringSubmatch(html, -1) {
			name := match[1]
			if script, ok := v.scenarios[name]; ok {
				content.Examples[name] = script
				title := "example." + name
				data.Messages[title] = messages[title]
			}
			if mark, ok := v.marks[name]; ok {
				content.Confirmed[name] = mark
			}
		}
	}
	for _, match := range demoTag.FindAllStringSubmatch(html, -1) {
		// Run verifies the Thai original too.
		content.Demos[match[1]] = v.describeDemo(match[1], v.editions[0], v.edition)
	}
	if examplesControl.MatchString(html) || windowLayout.MatchString(html) {
		v.addExamples(content)
	}
	content.KafkaMode = inKafkaMode(content.Examples)
	for _, widget := range widgetMessages {
		if widget.pattern.MatchString(html) {
			maps.Copy(data.Messages, withPrefix(messages, widget.prefixes))
		}
	}
	return data
}
