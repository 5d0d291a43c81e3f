package settings

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/tool/audit/internal/scan"
)

// Client is the library whose names, defaults and refusals apply.
type Client string

// The clients.
const (
	Java        Client = "java"
	Spring      Client = "spring"
	Librdkafka  Client = "librdkafka"
	Sarama      Client = "sarama"
	KafkaGo     Client = "kafka-go"
	FranzGo     Client = "franz-go"
	KafkaJS     Client = "kafkajs"
	KafkaPython Client = "kafka-python"
	Aiokafka    Client = "aiokafka"
	SmallRye    Client = "smallrye"
	CloudStream Client = "spring-cloud-stream"
	Connect     Client = "connect"
	OtherClient Client = "unknown" // one that has no table
)

// libraries has each client's table. Where code shows signs of several, the first comes first.
var libraries = []*library{sarama, kafkaGo, franzGo, kafkaJS, aiokafka, kafkaPython, otherClient,
	spring, java, librdkafka, smallRye, cloudStream, connect}

// Clients returns those that have a table.
func Clients() (names []string) {
	for _, lib := range libraries {
		if lib != otherClient {
			names = append(names, string(lib.id))
		}
	}
	slices.Sort(names)
	return names
}

// findLibrary returns nil for a name that is no Client.
func findLibrary(id Client) *library {
	for _, lib := range libraries {
		if lib.id == id {
			return lib
		}
	}
	return nil
}

type pattern = func() *regexp.Regexp

// style is how code hands settings to a client.
type style int

const (
	byProperties style = iota // in a map with Kafka's names
	byFields                  // in an object that is built before the client
	byArguments               // in the constructor's arguments only
	byCalls                   // in the constructor's arguments, and later on the client
)

// hasOwnObject reports whether settings are built up apart from the client, often in another
// function.
func (s style) hasOwnObject() bool { return s == byProperties || s == byFields }

// library is the table of one client.
type library struct {
	id     Client
	title  string
	isJava bool // it is Java's client, or runs on it

	// How it is recognised in code.
	sign         pattern
	startsFresh  pattern               // code that starts from its defaults
	constructors map[scan.Side]pattern // for a scan.Block's Head
	uses         map[scan.Side]pattern // code that has this side; by default, anyUse

	// Its names and values. Without options, they are Kafka's.
	style   style
	options []clientOption

	// Its defaults and rules, where they differ from Java's.
	defaults                         values
	unknown                          []string // the settings whose defaults are not known
	maxInFlight                      int64    // with idempotence
	manyRetries                      string   // for a remedy, if nothing but their number ends them
	maxBackoffMs                     int64    // the backoff at least doubles, up to this
	lateCommit                       values   // what makes it commit after the work
	resolveProducer, resolveConsumer func(*Part)
}

func bySide(producer, consumer string) map[scan.Side]pattern {
	return map[scan.Side]pattern{scan.Producer: scan.Pattern(producer),
		scan.Consumer: scan.Pattern(consumer)}
}

var clientSides = []scan.Side{scan.Producer, scan.Consumer}

var anyUse = bySide(`(?i)produce|publish|\bsink|\boutputs?\b|exporter|writer|`+
	`deliver_message|\backs|_acks|kafka.retries`,
	`(?i)consum|subscri|\binputs?\b|receiver|kafka_?source|readStream|group.?id|offset.?reset`)

// use returns the pattern of code that has a side of this client.
func (lib *library) use(side scan.Side) *regexp.Regexp {
	if lib.uses == nil {
		return anyUse[side]()
	}
	return lib.uses[side]()
}

func (lib *library) defaultOf(k Key) string { return cmp.Or(lib.defaults[k.Name], k.Default) }

func (lib *library) hasRiskyDefault(name string) bool {
	if name == AutoCommit { // most clients' auto-commit waits for the work
		return lib.lateCommit != nil
	}
	return !isCareful(name, lib.defaultOf(keyOf(name)))
}

func (lib *library) enoughRetries() string { return cmp.Or(lib.manyRetries, itoa(maxInt)) }

// RetriesMayEndWithin reports whether a producer can use up its retries in that time. The search
// cannot show this: Java's producer waits for a new leader, whereas these clients count attempts.
func (p *Part) RetriesMayEndWithin(outageMs int64) bool {
	if p.library.manyRetries == "" || p.IsAbsent || p.discardsErrors() {
		return false
	}
	retries, pauseMs := p.Number(Retries), min(max(p.Number(RetryBackoff), 1), maxInt)
	for ; retries > 0 && pauseMs < p.library.maxBackoffMs; retries-- {
		outageMs -= pauseMs
		pauseMs = min(2*pauseMs, p.library.maxBackoffMs)
	}
	return retries*pauseMs < outageMs
}

func (lib *library) idempotentInFlight() int64 {
	return cmp.Or(lib.maxInFlight, meta.MaxIdempotentInFlight)
}

// isKinOf reports whether settings for one library can be meant for another.
func (lib *library) isKinOf(other *library) bool {
	return lib.id == other.id || lib.isJava && other.isJava
}

// CanSet reports whether the part's client has a setting. Any code can change when it commits.
func (p *Part) CanSet(name string) bool {
	return p.library.options == nil || name == Commits || slices.ContainsFunc(p.library.options,
		func(o clientOption) bool { return o.setting == name })
}

// variant returns a copy of the table, in which some defaults and options take precedence.
func (lib *library) variant(defaults values, options ...clientOption) *library {
	next := *lib
	next.defaults = maps.Clone(lib.defaults)
	maps.Copy(next.defaults, defaults)
	next.options = slices.Concat(options, lib.options)
	return &next
}
