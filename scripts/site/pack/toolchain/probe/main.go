//go:build js

// Command probe does what makes Go's runtime leave a function and resume it later, which direct
// jumps must not disturb. It leaves its results in the global probeResults, for
// site/tests/support/probe.js.
package main

import (
	"runtime"
	"strconv"
	"sync"
	"syscall/js"
	"time"
)

func main() {
	js.Global().Set("probeResults", map[string]any{
		"panics":    recoveredPanics(),
		"channels":  sumOverChannels(),
		"mutex":     countUnderMutex(),
		"timer":     waitForTimer(),
		"promise":   waitForPromise(),
		"recursion": sumRecursively(500),
		"trace":     functionThatPanics(),
	})
}

func recoveredPanics() (messages []any) {
	var none *int
	for i := range 4 {
		func() {
			defer func() {
				runtime.Gosched() // in the middle of the panic
				if err, ok := recover().(error); ok {
					messages = append(messages, err.Error())
				} else {
					messages = append(messages, "no panic")
				}
			}()
			switch i {
			case 0:
				messages = append(messages, 1/i)
			case 1:
				messages = append(messages, messages[i+1])
			case 2:
				*none = i
			}
		}()
	}
	return messages
}

// sumOverChannels blocks in each branch of a loop, on both sides.
func sumOverChannels() (sum int) {
	even, odd, done := make(chan int), make(chan int), make(chan bool)
	go func() {
		defer close(done)
		for i := 1; i <= 100; i++ {
			if i%2 == 0 {
				even <- i
			} else {
				odd <- i
			}
		}
	}()
	for {
		select {
		case n := <-even:
			sum += n
		case n := <-odd:
			sum -= n
		case <-done:
			return sum
		}
	}
}

func countUnderMutex() (count int) {
	var mu sync.Mutex
	var all sync.WaitGroup
	for range 20 {
		all.Go(func() {
			mu.Lock()
			defer mu.Unlock()
			before := count
			runtime.Gosched()
			count = before + 1
		})
	}
	all.Wait()
	return count
}

// waitForTimer and waitForPromise return to the host's event loop while they wait.
func waitForTimer() string {
	select {
	case <-make(chan bool):
		return "received"
	case <-time.After(time.Millisecond):
		return "timed out"
	}
}

func waitForPromise() string {
	value := make(chan string, 1)
	resolved := js.FuncOf(func(_ js.Value, args []js.Value) any {
		value <- args[0].String()
		return nil
	})
	defer resolved.Release()
	js.Global().Get("Promise").Call("resolve", "resolved").Call("then", resolved)
	return <-value
}

// sumRecursively makes the runtime move the stack several times, and then scan it.
func sumRecursively(n int) int {
	if n == 0 {
		runtime.GC()
		return 0
	}
	onHeap := strconv.Itoa(n)
	rest := sumRecursively(n - 1)
	n, _ = strconv.Atoi(onHeap)
	return n + rest
}

func functionThatPanics() (name string) {
	defer func() {
		pc, _, _, _ := runtime.Caller(2) // past this function and the runtime's panic
		name = recover().(string) + runtime.FuncForPC(pc).Name()
	}()
	panic("panic in ")
}
