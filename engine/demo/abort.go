package demo

import (
	"errors"
	"fmt"
)

// ErrClaim means that something which a demo was about to print is not true. Nothing was printed.
var ErrClaim = errors.New("demo assertion failed")

// aborted is the panic that ends a demo. Each step of a demo depends on the one before it, so the
// demos do not pass errors up by hand.
type aborted struct{ err error }

// catchAbort calls f, and returns the error with which must or claim ended it.
func catchAbort(f func()) (err error) {
	defer func() {
		if r := recover(); r != nil {
			a, ok := r.(aborted)
			if !ok {
				panic(r)
			}
			err = a.err
		}
	}()
	f()
	return nil
}

// must ends the demo, unless err is nil.
func must(err error) {
	if err != nil {
		panic(aborted{err})
	}
}

// claim asserts a statement that the demo prints. If it is false, the demo ends with ErrClaim.
func claim(isTrue bool, statement string) {
	if !isTrue {
		must(fmt.Errorf("%w: %s", ErrClaim, statement))
	}
}
