// Package demo has the demos: short runs of the broker that print what happened. To run one, find
// it with SpecOf, get its Options from Spec.Parse, and call Do.
//
// Each demo is one file, such as produce.go, which registers its names, flags and sections, its
// code and its English text. The command line, the wasm modules, the HTTP API, the elements and the
// scenario command demo all follow from that table.
// site/docs/contributing.md has the steps for adding a demo.
package demo
