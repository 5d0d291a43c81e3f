package referee

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/realkafka"
)

// The suites rely on each fault doing to Kafka what its name says.
func TestFaultsOnACluster(t *testing.T) {
	if !Live() {
		t.Skip("needs Kafka: make test-cluster")
	}
	const a, b, c, topic = 0, 1, 2, "orders"
	kafka := StartCluster(t, realkafka.ClusterOptions{})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	// A state is {leader, epoch, ISR, ELR, last known leader}, and each broker's log end.
	await := func(want string) {
		t.Helper()
		must(realkafka.Await(func() error {
			m, err := kafka.Metadata()
			must(err)
			got := fmt.Sprint(*m.Topics[topic][0])
			for id := range realkafka.Controller {
				_, end, err := kafka.Log(id, topic, 0)
				must(err)
				got += fmt.Sprint(" ", end)
			}
			if got != want {
				return fmt.Errorf("got %s, want %s", got, want)
			}
			return nil
		}))
	}
	wantHighWatermark := func(want int64) {
		t.Helper()
		if got, err := kafka.HighWatermark(a, topic, 0); err != nil || got != want {
			t.Fatalf("the high watermark is %d (%v), want %d", got, err, want)
		}
	}
	must(kafka.CreateTopic(topic, [][]int32{{a, b, c}},
		map[string]string{"min.insync.replicas": "2"}))
	conn, err := net.Dial("tcp", kafka.Addr(a))
	must(err)
	defer conn.Close()
	send := func(acks int16) {
		data, err := batch.Append(nil, batch.NoProducer,
			[]batch.NewRecord{{Timestamp: time.Now().UnixMilli()}})
		must(err)
		_, err = realkafka.Exchange(conn, &kmsg.ProduceRequest{Version: 9, Acks: acks,
			TimeoutMillis: 30000, Topics: []kmsg.ProduceRequestTopic{{Topic: topic,
				Partitions: []kmsg.ProduceRequestTopicPartition{{Records: data}}}}})
		must(err)
	}

	send(-1)
	kafka.CutOff(c)
	await("{0 0 [0 1] [] []} 1 1 1")
	must(kafka.Hold(b))
	send(0)
	await("{0 0 [0 1] [] []} 2 1 1")
	must(kafka.FetchOnce(b, a))
	await("{0 0 [0 1] [] []} 2 2 1")
	wantHighWatermark(1)
	must(kafka.FetchOnce(b, a))
	wantHighWatermark(2)
	kafka.Release(b)

	must(kafka.Stop(b))
	must(kafka.LoseUnsynced(b, topic, 0, 0)) // the stop has synced it all
	must(kafka.CutPower(a))
	must(kafka.LoseUnsynced(a, topic, 0, 1))
	await("{-1 1 [] [0 1] [0]} 1 2 1")
	must(conn.SetDeadline(time.Now().Add(100 * time.Millisecond)))
	if _, err := conn.Read([]byte{0}); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("a client noticed the power cut: %v", err)
	}

	kafka.Kill(realkafka.Controller)
	must(kafka.Wipe(a))
	await("{-1 1 [] [0 1] [0]} 0 2 1")
	kafka.Heal(c)
	must(errors.Join(kafka.Start(realkafka.Controller), kafka.Start(b)))
	await("{1 2 [1 2] [] []} 0 2 2")
	must(kafka.Start(a)) // only now: in Kafka 4.1.0, a replica's new directory clears the ELR
	await("{1 2 [0 1 2] [] []} 2 2 2")
	must(conn.SetDeadline(time.Now().Add(time.Minute)))
	if _, err := conn.Read([]byte{0}); err != io.EOF {
		t.Errorf("a connection survived the power cut: %v", err)
	}
}
