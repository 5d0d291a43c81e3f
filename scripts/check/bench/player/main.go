// Command player plays the script on its standard input with text and JSON, and prints the
// milliseconds and the allocated megabytes. The benchmark compiles it with this tree's engine and
// with the last release's, so it uses only the public API.
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"time"

	"kaenlog/engine/scenario"
)

func main() {
	story := flag.Bool("story", false, "build the story too")
	flag.Parse()
	script, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	play := func() {
		s := scenario.Play(script, scenario.Options{JSON: true, Story: *story})
		if s.Exit() != 0 || len(s.JSON()) == 0 {
			log.Fatalf("the scenario failed: %v", s.Errors())
		}
	}
	play() // or else starting the process would hide how the cost grows with the script
	runtime.GC()

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	start := time.Now()
	play()
	elapsed := time.Since(start)
	runtime.ReadMemStats(&after)
	fmt.Println(elapsed.Seconds()*1000, float64(after.TotalAlloc-before.TotalAlloc)/1e6)
}
