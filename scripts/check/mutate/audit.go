package main

const auditSettingsDir = "engine/tool/audit/internal/settings/"

// auditMutations each let the audit pass something that it has not read.
var auditMutations = []mutation{
	{
		name: "audit passes source code",
		edits: []edit{{"engine/tool/audit/internal/judge/judge.go",
			"if o.Written != nil {", "if false {"}},
		packages: []string{"./engine/tool/audit"},
		run:      "SourceCodeFailsTheGate",
	},
	{
		name:     "audit's --fail-on passes what is undecided",
		edits:    []edit{{"engine/tool/audit/gate.go", "isStrict || r.asked != nil {", "isStrict {"}},
		packages: []string{"./engine/tool/audit"},
		run:      "FailsTheGate",
	},
	{
		name: "audit trusts a placeholder's default",
		edits: []edit{{auditSettingsDir + "placeholder.go",
			"match[3], fallback", "match[3], literal"}},
		packages: []string{"./" + auditSettingsDir},
		run:      "Provisional",
	},
	{
		name: "audit ignores an env_file",
		edits: []edit{{auditSettingsDir + "draft.go",
			"p.exposeTo(c, r.sharedDraft(d.library, d.side))", "_ = c"}},
		packages: []string{"./" + auditSettingsDir},
		run:      "UnreadFileOfVariables",
	},
	{
		name:     "audit trusts a manual commit",
		edits:    []edit{{auditSettingsDir + "resolve.go", "\t\tp.doubtManualCommit()\n", ""}},
		packages: []string{"./" + auditSettingsDir},
		run:      "CommitsAreManual",
	},
	{
		name: "audit skips a logged value that it has not read",
		edits: []edit{{"engine/tool/audit/internal/scan/clientlog.go",
			"s.addFragment(lines[0], number)", "_ = number"}},
		packages: []string{"./engine/tool/audit"},
		run:      "LoggedValueThatWasNotRead",
	},
}
