package scenario

import (
	"errors"
	"strconv"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/playground"
)

// FlipSwitch returns a script with one of the playground's switches, such as "epochs", in its other
// position, and whether that is on.
//
// Errors: there is no switch of that name.
func FlipSwitch(script, name string) (flipped string, isOn bool, err error) {
	isOn = !control.IsOn(script, name)
	flipped, ok := control.SetSwitch(script, name, isOn)
	if !ok {
		return "", false, errors.New("unknown switch " + strconv.Quote(name))
	}
	return flipped, isOn, nil
}

// Playground returns a function that answers the requests of the element <klog-playground>: it
// applies an edit to the script, plays the result, and describes the controls. It exists for the
// wasm module and the site's build. The request and the JSON, which site/runtime/internal.d.ts
// describes, may change with any release: use Play instead.
//
// Concurrency: one call at a time. The session is valid until the next call.
func Playground() func(script []byte, request map[string]string) (json []byte, s *Session) {
	return MonitoredPlayground(nil)
}

// MonitoredPlayground is Playground with a monitor for its runs.
func MonitoredPlayground(m Monitor) func([]byte, map[string]string) ([]byte, *Session) {
	answer := playground.New(m)
	return func(script []byte, request map[string]string) ([]byte, *Session) {
		json, s := answer(script, request)
		return json, &Session{run: s}
	}
}
