//go:build linux || darwin

package main

// A producerTemplate is a program that sends one record to the broker at its first argument.
type producerTemplate struct {
	client   string   // as klog audit names it
	file     string   // in scripts/check/clients/producers, without ".tmpl"
	releases []string // for pip; go.mod and package.json pin the other clients
	cases    map[string]producerCase
}

// A producerCase fills in a template. It has no expected values, because the client supplies them.
type producerCase struct {
	options string   // replaces OPTIONS, where the producer is created
	later   string   // replaces LATER, at or just before the send
	refusal string   // a pattern for the client's error, if it refuses the options
	unknown []string // the settings in which the client's releases differ
}

var producerTemplates = []producerTemplate{
	{"sarama", "sarama.go", nil, saramaCases},
	{"kafka-go", "kafka-go-writer.go", nil, writerCases},
	{"kafka-go", "kafka-go-newwriter.go", nil, newWriterCases},
	{"franz-go", "franz-go.go", nil, franzCases},
	{"kafkajs", "kafkajs.js", nil, kafkajsCases},
	{"kafka-python", "kafka-python.py", []string{"kafka-python==2.3.3", "kafka-python==3.0.13"},
		kafkaPythonCases},
	{"aiokafka", "aiokafka.py", []string{"aiokafka==0.15.0"}, aiokafkaCases},
}

const (
	saramaAll         = "config.Producer.RequiredAcks = sarama.WaitForAll\n"
	saramaIdempotent  = "config.Producer.Idempotent = true\n"
	saramaOneInFlight = "config.Net.MaxOpenRequests = 1\n"
)

var saramaCases = map[string]producerCase{
	"defaults":       {},
	"NoResponse":     {options: "config.Producer.RequiredAcks = sarama.NoResponse"},
	"WaitForLocal":   {options: "config.Producer.RequiredAcks = sarama.WaitForLocal"},
	"WaitForAll":     {options: saramaAll},
	"acks 0":         {options: "config.Producer.RequiredAcks = 0"},
	"acks -1":        {options: "config.Producer.RequiredAcks = -1"},
	"idempotent":     {options: saramaIdempotent + saramaAll + saramaOneInFlight},
	"not idempotent": {options: saramaAll + "config.Producer.Idempotent = false"},
	"idempotent with default acks": {
		options: saramaIdempotent + saramaOneInFlight,
		refusal: "RequiredAcks to be WaitForAll"},
	"idempotent with default in flight": {
		options: saramaIdempotent + saramaAll,
		refusal: "MaxOpenRequests to be 1"},
	"idempotent without retries": {
		options: saramaIdempotent + saramaAll + saramaOneInFlight + "config.Producer.Retry.Max = 0",
		refusal: "Retry.Max >= 1"},
	"transactional but not idempotent": {
		options: saramaAll + saramaOneInFlight + `config.Producer.Transaction.ID = "shop"`,
		refusal: "Idempotent to be true"},
}

// Async without Completion has no case: the audit counts it as acks=0, whatever is on the wire.
var writerCases = map[string]producerCase{
	"defaults":       {},
	"RequireNone":    {options: "RequiredAcks: kafka.RequireNone,"},
	"RequireOne":     {options: "RequiredAcks: kafka.RequireOne,"},
	"RequireAll":     {options: "RequiredAcks: kafka.RequireAll,"},
	"acks 0":         {options: "RequiredAcks: 0,"},
	"acks -1":        {options: "RequiredAcks: -1,"},
	"assigned later": {later: "writer.RequiredAcks = kafka.RequireAll"},
	"async with a completion": {options: "RequiredAcks: kafka.RequireAll,\nAsync: true,\n" +
		"Completion: func(_ []kafka.Message, err error) { log.Print(err) },"},
}

var newWriterCases = map[string]producerCase{
	"defaults":       {},
	"acks 0":         {options: "RequiredAcks: 0,"},
	"acks 1":         {options: "RequiredAcks: 1,"},
	"acks -1":        {options: "RequiredAcks: -1,"},
	"RequireNone":    {options: "RequiredAcks: int(kafka.RequireNone),"},
	"RequireOne":     {options: "RequiredAcks: int(kafka.RequireOne),"},
	"assigned later": {later: "writer.RequiredAcks = kafka.RequireNone"},
}

const franzNotIdempotent = "kgo.DisableIdempotentWrite(),\n"

var franzCases = map[string]producerCase{
	"defaults":       {},
	"AllISRAcks":     {options: "kgo.RequiredAcks(kgo.AllISRAcks()),"},
	"LeaderAck":      {options: franzNotIdempotent + "kgo.RequiredAcks(kgo.LeaderAck()),"},
	"NoAck":          {options: franzNotIdempotent + "kgo.RequiredAcks(kgo.NoAck()),"},
	"not idempotent": {options: franzNotIdempotent},
	"no retries":     {options: "kgo.RecordRetries(0),"},
	"idempotent with LeaderAck": {
		options: "kgo.RequiredAcks(kgo.LeaderAck()),",
		refusal: "requires acks=all"},
	"idempotent with NoAck": {
		options: "kgo.RequiredAcks(kgo.NoAck()),",
		refusal: "requires acks=all"},
	"idempotent with two in flight": {
		options: "kgo.MaxProduceRequestsInflightPerBroker(2),",
		refusal: "with idempotency enabled"},
	"transactional but not idempotent": {
		options: franzNotIdempotent + `kgo.TransactionalID("shop"),`,
		refusal: "cannot both disable"},
}

var kafkajsCases = map[string]producerCase{
	"defaults":                      {},
	"acks 0":                        {later: "acks: 0,"},
	"acks 1":                        {later: "acks: 1,"},
	"acks -1":                       {later: "acks: -1,"},
	"idempotent":                    {options: "idempotent: true,"},
	"not idempotent":                {options: "idempotent: false,"},
	"idempotent with six in flight": {options: "idempotent: true, maxInFlightRequests: 6,"},
	"outside a transaction":         {options: `transactionalId: "shop",`},
	"idempotent with acks 1": {
		options: "idempotent: true,",
		later:   "acks: 1,",
		refusal: "Not requiring ack for all"},
	"idempotent without retries": {
		options: "idempotent: true, retry: { retries: 0 },",
		refusal: "must allow retries"},
}

// With acks=0, kafka-python 2.3.3 writes a Produce request only when another request follows it.
const pythonFrequentMetadata = "metadata_max_age_ms=500,"

var kafkaPythonCases = map[string]producerCase{
	"defaults":       {unknown: []string{acksSetting, idempotenceSetting}},
	"acks 0":         {options: "acks=0, " + pythonFrequentMetadata},
	"acks 1":         {options: "acks=1,"},
	"acks -1":        {options: "acks=-1,", unknown: []string{idempotenceSetting}},
	"acks all":       {options: "acks='all',", unknown: []string{idempotenceSetting}},
	"idempotent":     {options: "enable_idempotence=True,"},
	"not idempotent": {options: "enable_idempotence=False,", unknown: []string{acksSetting}},
	"both shown":     {options: `acks="all", enable_idempotence=True,`},
	"no retries":     {options: `acks="all", retries=0,`},
	"six in flight":  {options: `acks="all", max_in_flight_requests_per_connection=6,`},
	"idempotent with acks 1": {
		options: "enable_idempotence=True, acks=1,",
		refusal: "KafkaConfigurationError: .*acks"},
	"idempotent without retries": {
		options: "enable_idempotence=True, retries=0,",
		refusal: "KafkaConfigurationError: .*retries"},
	"idempotent with six in flight": {
		options: "enable_idempotence=True, max_in_flight_requests_per_connection=6,",
		refusal: "KafkaConfigurationError: .*max_in_flight"},
	"transactional but not idempotent": {
		options: `enable_idempotence=False, transactional_id="shop",`,
		refusal: "KafkaConfigurationError: .*transactional_id"},
}

var aiokafkaCases = map[string]producerCase{
	"defaults":       {},
	"acks 0":         {options: "acks=0,"},
	"acks 1":         {options: "acks=1,"},
	"acks -1":        {options: "acks=-1,"},
	"acks all":       {options: `acks="all",`},
	"idempotent":     {options: "enable_idempotence=True,"},
	"not idempotent": {options: "enable_idempotence=False,"},
	"idempotent with acks 1": {
		options: "enable_idempotence=True, acks=1,",
		refusal: "acks=1 not supported"},
	"transactional with acks 1": {
		options: `transactional_id="shop", acks=1,`,
		refusal: "acks=1 not supported"},
}
