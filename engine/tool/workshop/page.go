package workshop

import (
	"errors"
	"strconv"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/workshop/internal/judge"
)

// Page returns the function that answers the workshop's pages, in the wasm module and in the site's
// build. Its requests and answers belong to those pages, and may change with them.
//
// A request has "do", "lang" and, except for the first of these, "level":
//
//	describe  all levels, with the runs of their starting programs
//	start     begins a search of the source, and takes "like"
//	play      plays a "task" of a search of the source, in any instance of the module
//	continue  takes the "results" of a round's tasks, and the number of "workers"
//	stopped   reports a search that the page has ended, for the "reason" time or memory
//
// An answer is JSON, which has only "error" if the request is wrong. The caller must be able to end
// the module, because nothing here bounds a program's time or memory.
//
// Concurrency: one call at a time.
func Page() func(source []byte, request map[string]string) []byte {
	var search judge.PageSearch
	return func(source []byte, request map[string]string) []byte {
		answer, err := answerPage(&search, source, request)
		if err != nil {
			answer = jsonenc.Object{"error", err.Error()}
		}
		return jsonenc.Append(nil, answer)
	}
}

var stopReasons = map[string]error{"time": ErrTimeLimit, "memory": ErrMemoryLimit}

func answerPage(search *judge.PageSearch, source []byte,
	request map[string]string) (jsonenc.Object, error) {
	l := languageOf(request)
	if request["do"] == "describe" {
		return judge.PageCatalogue(l)
	}
	lv, err := findLevel(request["level"])
	if err != nil {
		return nil, err
	}
	switch request["do"] {
	case "start":
		return search.Start(lv, source, l, request["like"])
	case "play":
		return judge.PlayTask(lv, source, l, request["task"])
	case "continue":
		workers, _ := strconv.Atoi(request["workers"]) // one, if it is no number
		return search.Continue(request["results"], workers)
	case "stopped":
		if reason := stopReasons[request["reason"]]; reason != nil {
			return jsonenc.Object{"report", judge.Stopped(lv, l, whyStopped(reason, l)).JSON()}, nil
		}
		return nil, errors.New("unknown reason " + cli.Quote(request["reason"]))
	}
	return nil, errors.New("unknown request " + cli.Quote(request["do"]))
}
