// Command compile builds one main package as the site builder builds its wasm modules, and writes
// the module to standard output. The tests of direct jumps use it.
//
//	go run ./scripts/site/pack/toolchain/compile PACKAGE > FILE
package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"kaenlog/scripts/site/pack/toolchain"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "compile:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 1 {
		return errors.New("name one package")
	}
	tools, err := toolchain.New(context.Background(), ".")
	if err != nil {
		return err
	}
	modules, err := tools.Compile(args[0])
	if err != nil {
		return err
	}
	_, err = os.Stdout.Write(modules[0])
	return err
}
