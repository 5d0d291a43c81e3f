package scan

import (
	"regexp"
	"sync"
)

// Pattern compiles an expression on first use, so that klog's other commands start no slower.
func Pattern(expression string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}
