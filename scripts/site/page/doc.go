// Package page renders the course: Markdown with directives in, HTML pages in Thai and English out.
//
// Everything that a page shows about the engine comes from running the engine during the build.
// The build fails, with file and line, if a run differs from its golden file, a translation differs
// in structure, a link is broken, an exercise is unsolvable or has a shortcut, a guided step breaks
// its promise, or a reference, program or guide is unused.
//
// A page is a sequence of parts (part.go). A part has prose, and may have exhibits that are shown
// beside it. The first seven are players. A player is the only exhibit of its part, so a diagram
// then stands in the prose, and an excerpt begins a new part.
//
//	:::guide NAME … :::         a <klog-playground>, and a numbered list of the steps that drive
//	                            it; package guide reads what they do
//	:::golden FILE[#SECTION]    a <klog-demo> with the golden output as its content
//	:::whole-demo               all of the demo that the page also shows section by section
//	:::golden SCENARIO          a <klog-playground> that shows and replays a scenario's transcript
//	:::playground NAME [wide]   a <klog-playground> for a preset or a scenario
//	:::exercise PRESET … :::    a <klog-playground> with a task, feedback, hints and a solution
//	:::incident NAME … :::      all of the page on-call-NAME: an alert, hints and a debrief;
//	                            package incident reads its script, goals and changes
//	:::incidents                a card for each incident
//	:::level LESSON … :::       the page workshop-NAME: its hints, and the lesson that it practises.
//	                            What follows goes into its debrief; package level has the rest
//	:::levels                   a card for each level
//	:::demos … :::              the front page's cards of the three demos, with one Run button
//	:::tools … :::              its cards of the workshop, On call and the settings check
//	:::key                      the stage's marks with captions
//	:::inspector                a <klog-inspector>
//	:::audit                    a <klog-audit>, which checks the reader's settings
//	:::trace DEMO#NAME          a byte layout or a sketch: see diagrams
//	:::http                     a form that sends requests to the HTTP API
//	:::excerpt NAME … :::       a title, and the engine's declaration NAME, such as wire.ReadFrame
//
// A scenario that Kafka has confirmed gets a badge, from its recording (confirmed.go).
//
// Prose may contain:
//
//	:::answer … :::             after a guide: the paragraph that is folded until it has played
//	:::code NAME … :::          "In your code": excerpts of a program, which package program reads
//	:::setup LANGUAGE           how to install that language's Kafka client
//	:::on-kafka                 links to the programs that also run on a real Kafka
//	:::quiz ID … :::            a question, then "- [ ] answer" items with feedback; one is [x]
//	:::predict ID DEMO FLAGS = section.line.value
//	                            a question, a line "---", an explanation and a line ":::"
//	:::note kafka … :::         how Kafka differs; at most one under each h2
//	:::references, :::glossary  the sources that the page cites; all terms
//	:::route                    the lessons, levels and incidents of each part in pages.json
//	:::downloads KIND … :::     this build's files of one kind, and how to use them (downloads.go)
//	:::element files|others     the element's files, with their sizes
//	:::script KINDS             the commands, options, settings, expectations or errors: the
//	                            engine's table, joined with site/content/script/KINDS.json
//	:::deeper                   the end of a lesson: the sections after it fold (deeper.go)
//	:::subject NAME             before an h2: begins a group in the table of contents, whose
//	                            title is the message page.subject.NAME
//	{{demo:section.line.value}} a value of the golden run; line[2] is the third line with that
//	                            id, and ",id" after the value omits thousands separators
//	{{embed:size FILE}}         a fact about the element's files; also in code blocks
//	[^key]                      a citation of site/content/references
//	[text](page#id)             a link; [text](term:id) links to the glossary,
//	                            [text](manual:page#id) to the manual, and [text](source:NAME) to a
//	                            declaration or a file of the engine, such as wire/frame.go
//
// The manual's pages are plain Markdown, which package manual reads. They get the course's header,
// a sidebar (manual.go) and a search of their own (manualsearch.go). Beside them is a page for each
// file of the engine that the course shows or links to (enginecode.go).
//
// Load (sources.go) plays the course's scripts.
// Render (page.go) works in phases and stops after the first that finds errors: load the data
// files, resolve each page's inline markup (walk.go), arrange its blocks into parts (layout.go),
// and check the pages against each other (pages.go) before writing them out (view.go). ClientData
// (client.go) returns the data that is bundled into the scripts.
package page
