package demo

func init() {
	register(definition{
		Name: "recovery", Commands: []string{"recovery-demo"}, Function: "recoveryDemo",
		GoldenName: "recovery",
		Summary:    "show recovery: truncate a torn tail, rebuild producer state",
		position:   3,
		sections:   []section{{"torn-tail", produceLog}, {"restart", dedupLog}},
		run:        recoveryDemo,
		english:    mergeTranslations(produceEnglish, dedupEnglish),
	})
}

// recoveryDemo runs the other two demos with their default flags, and prints only the section of
// each that is about recovery.
func recoveryDemo(e *env) []*Section {
	produce := e.nested("produce", "produce", "torn-tail", Set{"truncate-tail", "true"})
	defer func() { e.open = append(e.open, produce.open...) }()
	sections := produceDemo(produce)
	torn := sections[len(sections)-1]

	dedup := e.nested("", "dedup", "restart")
	defer func() { e.open = append(e.open, dedup.open...) }()
	d := newDedup(dedup, dedupLog)
	d.window()
	d.gap()
	d.end(d.overflow())
	return []*Section{torn, d.end(d.restart())}
}
