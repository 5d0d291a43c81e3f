package cluster

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/internal/procgroup"
)

// javaClients is a JVM that runs realkafka's java/Clients.java, which describes its protocol.
type javaClients struct {
	commands *json.Encoder
	replies  *json.Decoder
	logFile  string
	close    func()
}

type command struct {
	Op         string            `json:"op"`
	Client     string            `json:"client"`
	Settings   map[string]string `json:"settings"`
	Records    []*record         `json:"records"`
	Topic      string            `json:"topic"`
	Partitions int               `json:"partitions"`
	Rate       float64           `json:"rate"`
	Commit     string            `json:"commit"`
	Poison     *poison           `json:"poison"`
}

// poison is a consumer's --fail-on and --on-error.
type poison struct {
	Value           []byte `json:"value"`
	OnError         string `json:"onError"`
	DeadLetterTopic string `json:"deadLetterTopic"`
}

type event struct {
	Kind, Client, Detail      string
	Timestamp, Offset, TookMs int64
	AtMs                      int64 // on the machine's clock
	Partition                 int32
	Generation                int64
	Positions                 map[int32]int64
}

func startClients(t *testing.T) *javaClients {
	cmd, err := realkafka.Java("Clients")
	must(t, err)
	log, err := os.CreateTemp(t.ArtifactDir(), "clients-*.log")
	must(t, err)
	defer log.Close()
	cmd.Stderr = log
	stdin, err := cmd.StdinPipe()
	must(t, err)
	stdout, err := cmd.StdoutPipe()
	must(t, err)
	procgroup.NewSession(cmd)
	must(t, cmd.Start())
	j := &javaClients{json.NewEncoder(stdin), json.NewDecoder(stdout), log.Name(),
		sync.OnceFunc(func() {
			cmd.Process.Kill()
			cmd.Wait()
		})}
	t.Cleanup(j.close)
	return j
}

// output returns the end of the clients' log.
func (j *javaClients) output() string {
	data, err := os.ReadFile(j.logFile)
	if err != nil {
		return err.Error()
	}
	return string(data[max(0, len(data)-3000):])
}

// call gives the clients a command, and notes what they have done since the previous one.
func (p *player) call(c command) {
	var events []event
	err := p.java.commands.Encode(c)
	if err == nil {
		err = p.java.replies.Decode(&events)
	}
	if err != nil {
		p.t.Fatalf("Java's clients: %s %s: %v\n%s", c.Op, c.Client, err, p.java.output())
	}
	for _, e := range events {
		switch {
		case !strings.HasSuffix(e.Client, p.suffix): // an earlier script's
		case e.Kind == "callback" && p.proxy.nameOf(e.Client) == "": // a killed process has none
		case e.Kind == "callback":
			p.stamped(e.Timestamp).callback = &e
			p.stamped(e.Timestamp).Partition = &e.Partition
		case e.Kind == "log":
			p.noteWarning(e)
		default:
			p.noteConsumer(e)
		}
	}
}

// bootstrapServers returns a new client's first brokers. Java picks one of them at random, so those
// that are down or out of date are left out, if possible.
func (p *player) bootstrapServers() string {
	var all, healthy []string
	for id := range p.plan.replicas {
		if all = append(all, p.kafka.Addr(id)); !p.nodes[id].down && !p.nodes[id].cutOff {
			healthy = append(healthy, p.kafka.Addr(id))
		}
	}
	if healthy == nil {
		healthy = all
	}
	return strings.Join(healthy, ",")
}

// newClient adds a new client's id and first brokers to its settings, and returns the id.
func (p *player) newClient(name string, settings map[string]string) string {
	p.clients++
	id := fmt.Sprintf("%s-%03d%s", name, p.clients, p.suffix)
	settings["client.id"], settings["bootstrap.servers"] = id, p.bootstrapServers()
	p.proxy.update(func() { p.proxy.clients[id] = name })
	return id
}
