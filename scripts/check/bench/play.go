package main

import (
	"fmt"
	"path/filepath"
	"strings"
)

// play measures each script natively in each source: see the command in player/.
func (b *bench) play(rounds int, scripts []string, flags ...string) ([]costs, error) {
	players, err := b.build(nil, "build", "-o", "OUT",
		filepath.Join(b.root, "scripts", "check", "bench", "player", "main.go"))
	if err != nil {
		return nil, err
	}
	return sampleEach(b.ctx, rounds, scripts, players, func(script, player string) (c cost, _ error) {
		cmd := b.command(b.dir, player, flags...)
		cmd.Stdin = strings.NewReader(script)
		out, err := cmd.Output()
		if err == nil {
			_, err = fmt.Sscan(string(out), &c.ms, &c.memory)
		}
		return c, err
	})
}
