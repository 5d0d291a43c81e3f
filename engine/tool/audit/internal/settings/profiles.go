package settings

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

const groupPrefix = "spring.profiles.group."

var (
	profileKeys = []string{"spring.config.activate.on-profile", "spring.profiles"}
	profileFile = scan.Pattern(`application-([\w.-]+)\.(properties|ya?ml)$`)
	profileName = scan.Pattern(`[\w.-]+`)
	innerGroup  = scan.Pattern(`\([^()]*\)`)
)

// conditionOf returns the profile expression under which an entry applies, or "".
func (r *reading) conditionOf(e scan.Entry) string {
	doc := r.document(e.Document).values
	condition := cmp.Or(doc[profileKeys[0]], doc[profileKeys[1]])
	if condition == "" && strings.Contains(e.File, "application-") {
		if match := profileFile().FindStringSubmatch(e.File); match != nil {
			return match[1]
		}
	}
	return condition[:min(len(condition), scan.MaxKeyLength)]
}

// precedence orders Spring's property sources: files, a profile's files, and the environment.
func (r *reading) precedence(e scan.Entry) int {
	if e.Form == scan.Variable {
		return 2
	}
	return min(len(r.conditionOf(e)), 1)
}

// chooseProfiles returns the entries that apply with the active profiles.
func (r *reading) chooseProfiles(entries []scan.Entry, chosen string) ([]scan.Entry, error) {
	choice := Choice{Name: ProfileChoice, Options: []string{"default"}}
	var base []scan.Entry
	applies := map[string]bool{} // by condition
	for _, e := range entries {
		if condition := r.conditionOf(e); condition == "" {
			base = append(base, e)
			if name, ok := strings.CutPrefix(e.Key, groupPrefix); ok && plainName().MatchString(name) {
				choice.Options = append(choice.Options, name)
			}
		} else if !applies[condition] {
			applies[condition] = true
			choice.Options = append(choice.Options, profileName().FindAllString(condition, -1)...)
		}
	}
	slices.Sort(choice.Options)
	choice.Options = slices.Compact(choice.Options)
	choice.Chosen = profileName().FindAllString(chosen, -1)
	isForeign := func(name string) bool { return !slices.Contains(choice.Options, name) }
	if slices.ContainsFunc(choice.Chosen, isForeign) {
		if !r.dropsStaleChoices {
			return nil, r.notAmong(choice)
		}
		chosen, choice.Chosen = "", nil
	}
	if len(applies) == 0 {
		return entries, nil
	}
	choice.Chosen = slices.DeleteFunc(r.activeProfiles(base, choice), isForeign)
	if chosen == "" {
		r.warn(candidate{name: ProfileChoice},
			"The check uses the Spring profile {0}. For another, set profile to one of: {1}.",
			"ตัวตรวจใช้ Spring profile {0} ถ้าจะใช้ตัวอื่น ให้กำหนด profile เป็นหนึ่งใน {1}",
			cmp.Or(listed(choice.Chosen), "default"), listed(choice.Options))
	}
	r.Choices = append(r.Choices, choice)
	for condition := range applies {
		applies[condition] = holds(condition, choice.Chosen)
	}
	applies[""] = true
	isInactive := func(e scan.Entry) bool { return !applies[r.conditionOf(e)] }
	isUndecided := r.isProfileProvisional ||
		chosen == "" && slices.Equal(choice.Chosen, []string{"default"})
	for _, e := range entries {
		if isInactive(e) {
			r.noteInactive(e, isUndecided)
		}
	}
	return slices.DeleteFunc(entries, isInactive), nil
}

// noteInactive accounts for an entry of another profile. If nothing says which profile runs, a
// risky value in any of them leaves its setting unknown.
func (r *reading) noteInactive(e scan.Entry, isUndecided bool) {
	for _, name := range mentionedSettings(e.Key + "=" + e.Value) {
		r.noteRead(e, name)
		if isUndecided && !isCareful(name, e.Value) {
			r.noteUnread(e.Position, name, message{
				"We cannot tell whether this profile is active, so {0} is unknown until you choose one.",
				"บอกไม่ได้ว่า profile นี้ active หรือไม่ จึงไม่รู้ค่าของ {0} จนกว่าจะเลือก profile"})
		}
	}
}

// activeProfiles returns the chosen ones, and those that entries without a profile activate.
func (r *reading) activeProfiles(base []scan.Entry, c Choice) []string {
	active, options := c.Chosen, c.Options
	r.indexVariables(base)
	add := func(key string) {
		winner := r.variables[squash(key)]
		for _, e := range base { // a list has several entries
			if e.Key == winner.Key && e.Document == winner.Document && len(active) < maxListed {
				text, from := r.expand(e, "")
				r.isProfileProvisional = r.isProfileProvisional || from == fallback && c.Chosen == nil
				active = append(active, profileName().FindAllString(text, maxListed)...)
			}
		}
	}
	for _, key := range []string{"spring.profiles.active", "spring.profiles.default"} {
		if active == nil {
			add(key)
		}
	}
	add("spring.profiles.include")
	for _, name := range active {
		add(groupPrefix + name)
	}
	switch {
	case active != nil:
		return active
	case len(options) == 2 && !slices.ContainsFunc(base, isOfSpring): // one profile's file alone
		return slices.DeleteFunc(slices.Clone(options),
			func(name string) bool { return name == "default" })
	}
	return []string{"default"}
}

// holds evaluates an expression such as "prod & !(eu | us)". A comma also means "or".
func holds(expression string, active []string) bool {
	const yes, no = "+", "?"
	for innerGroup().MatchString(expression) {
		expression = innerGroup().ReplaceAllStringFunc(expression, func(group string) string {
			if holds(group[1:len(group)-1], active) {
				return yes
			}
			return no
		})
	}
	fails := func(term string) bool {
		name, isNegated := strings.CutPrefix(strings.TrimSpace(term), "!")
		return isNegated == (name == yes || slices.Contains(active, name))
	}
	for terms := range strings.SplitSeq(strings.ReplaceAll(expression, ",", "|"), "|") {
		if !slices.ContainsFunc(strings.Split(terms, "&"), fails) {
			return true
		}
	}
	return false
}
