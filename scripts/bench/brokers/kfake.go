package brokers

import (
	"context"
	"fmt"
	"io"

	"github.com/twmb/franz-go/pkg/kfake"
)

// ServeFake runs franz-go's kfake as a Command does, with an fsync for each batch, until ctx ends.
func ServeFake(ctx context.Context, dir string, stdout io.Writer) error {
	c, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, DefaultTopic),
		kfake.DataDir(dir), kfake.SyncWrites())
	if err != nil {
		return err
	}
	defer c.Close()
	fmt.Fprintf(stdout, "listening on %s;\n", c.ListenAddrs()[0])
	<-ctx.Done()
	return nil
}
