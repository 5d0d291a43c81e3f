//go:build js

// Command lesson is the wasm module of the chapters and the elements.
package main

import "kaenlog/wasm/internal/lesson"

func main() { lesson.Serve(nil) }
