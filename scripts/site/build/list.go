package build

import (
	"bytes"
	"fmt"

	"kaenlog/scripts/site/pack/output"
)

// download is a file of its own that a reader takes along.
type download struct {
	name  string
	data  []byte
	holds output.Files // what is in it, by the names that it has there
}

// list tells what a download holds: first the line that `sha256sum -c` reads, then, as comments for
// it, a line for each file in it.
func (d download) list() []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%s  %s\n#\n", output.SHA256(d.data), d.name)
	fmt.Fprintf(&b, "# %d bytes compressed, %d files. Columns: size, SHA-256, name\n#\n",
		len(d.data), len(d.holds))
	for _, name := range d.holds.Names() {
		fmt.Fprintf(&b, "# %9d %s %s\n", len(d.holds[name]), output.SHA256(d.holds[name]), name)
	}
	return b.Bytes()
}
