package main

import (
	"context"
	"fmt"
	"io"

	"kaenlog/scripts/site/build"
	"kaenlog/scripts/site/server"
)

// buildAndServe serves a preview while it builds the site, and then the site itself. It listens
// first, so that a bad address is reported before the build. A failed build stops the server.
func buildAndServe(
	ctx context.Context, root, out, host string, port int, stdout, stderr io.Writer,
) error {
	listener, err := server.Listen(host, port, stderr)
	if err != nil {
		return err
	}
	defer listener.Close()
	serving, stopServing := context.WithCancel(ctx)
	defer stopServing()
	preview := server.NewPreview()
	served := make(chan error, 1)
	go func() { served <- server.Serve(serving, listener, out, preview, stdout) }()

	if err := build.Local(ctx, root, out, preview, stdout); err != nil {
		stopServing()
		<-served
		return err
	}
	preview.Finish()
	fmt.Fprintln(stdout, "serving the whole site; press Ctrl-C to stop")
	return <-served
}
