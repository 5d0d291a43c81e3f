package settings

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/server/meta"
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

// library is the table of one client.
type library struct {
	id     Client
	title  string
	isJava bool // it is Java's client, or runs on it

	// How it is recognised in code.
	sign         pattern
	constructors map[scan.Side]pattern // for a scan.Block's Head
	uses         map[scan.Side]pattern // code that has this side; by default, anyUse

	// Its names and values. Without options, they are Kafka's.
	style    style
	options  []clientOption
	format   string // of an option, where NAME and VALUE stand for those
	isInList bool   // so an option's line ends with a comma

	// Its defaults and rules, where they differ from Java's.
	defaults                         values
	unknown                          []string // the settings whose defaults are not known
	maxInFlight                      int64    // with idempotence
	manyRetries                      string   // for a remedy, if nothing but their number ends them
	lateCommit                       values   // what makes it commit after the work
	resolveProducer, resolveConsumer func(*Part)
}

// clientOption is a client's name for a setting.
type clientOption struct {
	name, setting string

	// spellings has pairs of the client's value and ours. A remedy uses the first that fits.
	spellings []string
	means     string // the value, if it is enough that the option is there
	isCall    bool
	offset    int64 // what the client's number has more than ours
}

func bySide(producer, consumer string) map[scan.Side]pattern {
	return map[scan.Side]pattern{scan.Producer: scan.Pattern(producer),
		scan.Consumer: scan.Pattern(consumer)}
}

var clientSides = []scan.Side{scan.Producer, scan.Consumer}

var anyUse = bySide(`(?i)produce|publish|\bsink|\boutputs?\b|exporter|writer|deliver_message`,
	`(?i)consum|subscri|\binputs?\b|receiver|kafka_?source|readStream|group.?id`)

// use returns the pattern of code that has a side of this client.
func (lib *library) use(side scan.Side) *regexp.Regexp {
	if lib.uses == nil {
		return anyUse[side]()
	}
	return lib.uses[side]()
}

// java is Kafka's own client, 4.1, whose defaults are those of Keys.
var java = &library{
	id: Java, title: "Java", style: byProperties, isJava: true,
	sign: scan.Pattern(`org\.apache\.kafka\.clients|Kafka(Producer|Consumer)[<\[]|` +
		`(Producer|Consumer)Config\.[A-Z]+_`),
	constructors:    bySide(`\bKafkaProducer\(`, `\bKafkaConsumer\(`),
	uses:            bySide(`ProducerRecord|KafkaProducer`, `ConsumerRecord|KafkaConsumer`),
	resolveProducer: resolveJavaProducer,
	resolveConsumer: resolveJavaConsumer,
}

// otherClient stands for any that has no table. Its sign lists only those that could be taken for
// one of the others, or be overlooked beside one: see findOtherClients for the rest.
var otherClient = &library{
	id: OtherClient, style: byArguments,
	sign: scan.Pattern(`org\.apache\.(flink|spark|camel|storm|beam|kafka\.streams)|kafka\.javaapi|` +
		`io\.micronaut|@confluentinc/kafka-javascript|kafka-node|pykafka|[Kk]arafka|watermill|` +
		`lovoo/goka|KafkaFlow|MassTransit|faststream|output\s*\{\s*kafka\b`),
	unknown: []string{Acks, Idempotence, Retries, InFlight, AutoCommit, Reset, Commits},
	resolveProducer: func(p *Part) {
		if p.IsOn(Idempotence) && p.Text(Acks) != "all" { // which of the two wins is not known
			p.Values[Idempotence] = Value{Text: "false", Source: Implied}
		}
	},
}

func (lib *library) defaultOf(k Key) string { return cmp.Or(lib.defaults[k.Name], k.Default) }

func (lib *library) enoughRetries() string { return cmp.Or(lib.manyRetries, itoa(maxInt)) }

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

// qualifier matches a package's name, which an import may change, and a conversion to a number.
var (
	qualifier  = scan.Pattern(`\b[a-z]\w*\.`)
	conversion = scan.Pattern(`^(?:int\d*|RequiredAcks)\((.*)\)$`)
	goDuration = scan.Pattern(`^(?:(\d{1,9})\*)?(Millisecond|Second|Minute)(?:\*(\d{1,4}))?$`)
)

var unitsMs = map[string]int64{"Millisecond": 1, "Second": 1000, "Minute": 60_000}

// translate turns a candidate in the client's own name and value into Kafka's, if it is an option.
func (lib *library) translate(c *candidate) bool {
	i := slices.IndexFunc(lib.options, func(o clientOption) bool {
		return o.isCall == (c.Form == scan.Call) && strings.HasSuffix("."+c.Key, "."+o.name)
	})
	if i < 0 {
		return false
	}
	o := lib.options[i]
	c.name = o.setting
	text := conversion().ReplaceAllString(qualifier().ReplaceAllString(c.Value, ""), "$1")
	duration := goDuration().FindStringSubmatch(text)
	switch {
	case o.means != "" && c.Value != "nil":
		c.Value, c.IsComputed = o.means, false
	case duration != nil:
		units := number(cmp.Or(duration[1], "1")) * number(cmp.Or(duration[3], "1"))
		c.Value, c.IsComputed = itoa(units*unitsMs[duration[2]]), false
	case text == itoa(number(text)):
		c.Value, c.IsComputed = itoa(number(text)-o.offset), false
	}
	for pair := range slices.Chunk(o.spellings, 2) {
		isString := strings.HasPrefix(pair[0], `"`)
		spelling := strings.Trim(qualifier().ReplaceAllString(pair[0], ""), `"`)
		if text == spelling && !(isString && c.IsComputed) {
			c.Value, c.IsComputed = pair[1], false
			break
		}
	}
	return true
}

// spell returns "" for a value that one gets by leaving an option out.
func (lib *library) spell(setting, text string) string {
	line := setting + "=" + text
	for _, o := range lib.options {
		switch {
		case o.setting != setting:
		case o.means == text && strings.HasSuffix(lib.format, ")"):
			return strings.NewReplacer("NAME", o.name, "VALUE", "").Replace(lib.format)
		case o.means == text:
			return o.name + "(ctx)"
		case o.means != "":
			line = ""
		default:
			return strings.NewReplacer("NAME", o.name, "VALUE", o.spell(text)).Replace(lib.format)
		}
	}
	return line
}

func (o clientOption) spell(text string) string {
	for pair := range slices.Chunk(o.spellings, 2) {
		if pair[1] == text && o.offset == 0 {
			return pair[0]
		}
	}
	switch {
	case o.offset != 0:
		return itoa(number(text) + o.offset)
	case o.isCall && strings.HasSuffix(o.setting, ".ms"):
		return text + " * time.Millisecond"
	}
	return text
}

func (lib *library) lineEnd(setting string) string {
	if lib.isInList && setting != Commits {
		return ","
	}
	return ""
}

// variant returns a copy of the table, in which some defaults and options take precedence.
func (lib *library) variant(defaults values, options ...clientOption) *library {
	next := *lib
	next.defaults = maps.Clone(lib.defaults)
	maps.Copy(next.defaults, defaults)
	next.options = slices.Concat(options, lib.options)
	return &next
}
