package evidence

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/kerr"
)

// producerLog is the log of a producer and its application. A run that replaces a running one
// shares its producerLog, because the old run's callbacks may still come.
type producerLog struct {
	*logger
	traffic sendTraffic
	listed  listedKeys
	waiting int // the records that have had no callback
}

var (
	producerStarted = message{"Producer started. {0}", "producer เริ่มทำงาน {0}"}
	producerClosing = message{
		"Closing the producer, with {0:record} left to finish.",
		"กำลังปิด producer เหลือ {0} record ที่ต้องส่งให้เสร็จ"}
	idempotenceOff = message{
		"Idempotence is off, because of the setting {0}.",
		"ปิด idempotence เพราะค่า {0} ที่ตั้งไว้"}
	epochBumped = message{
		"Moved to producer epoch {0}, in which sequence numbers start again.",
		"ขึ้น producer epoch {0} และเริ่มนับ sequence ใหม่"}
	retrying = message{
		"{0:attempt} to write to {1} failed: {2}. Retrying.",
		"เขียนลง {1} ไม่สำเร็จ {0} ครั้ง: {2} กำลัง retry"}
	sendFailed = message{
		"Gave up on {0:record} for {1}: {2}.",
		"เลิกส่ง {0} record ไป {1}: {2}"}
)

func (l *Logs) observeProducer(e event.Event) {
	switch what := e.What.(type) {
	case event.ProducerStarted:
		l.startProducer(what)
	case event.ProducerKilled:
		l.producers[what.Name].isSilent = true
	case event.RecordsQueued:
		l.producers[what.From].countSent(len(what.Records))
	case event.RecordBuffered:
		l.producers[what.From].countKey(l.model.Record(what.Record))
	case event.EpochBumped:
		l.producers[what.From].fold(lineKind{level: Info, template: epochBumped}, int(what.Epoch))
	case event.Retrying:
		l.producers[what.From].retrying(what)
	case event.Completed:
		l.producers[what.From].completed(what)
	}
}

func (l *Logs) startProducer(e event.ProducerStarted) {
	p := l.producers[e.Name]
	if p == nil || p.isSilent {
		p = &producerLog{}
		p.logger = newLogger(l, event.Actor{Role: event.ProducerRole, Name: e.Name}, p.writeTraffic)
		l.producers[e.Name] = p
	} else {
		p.flush()
		p.applicationInfo(producerClosing, p.waiting)
		clear(p.leaders)
		p.listed = listedKeys{}
	}
	p.info(producerStarted, p.settingsText(e.Given))
	if e.Settings.IdempotenceOffBy != "" {
		p.info(idempotenceOff, e.Settings.IdempotenceOffBy)
	}
}

// Source: Sender.completeBatch, 4.1.0, for the level.
func (p *producerLog) retrying(e event.Retrying) {
	kind := lineKind{
		level:     Warn,
		errorName: codeName(e.Exception.Err),
		template:  retrying,
		subject:   p.reason(e.Exception),
	}
	p.foldTotal(kind, 1, p.logs.model.Batch(e.Batch).Partition.Name)
}

func (p *producerLog) completed(e event.Completed) {
	first := p.logs.model.Record(e.Records[0])
	if e.Exception.Name == "" {
		p.countAck(first, e)
		return
	}
	p.waiting -= len(e.Records)
	target := first.Topic.Name
	if first.Partition != nil {
		target = first.Partition.Name
	}
	kind := lineKind{
		level:         Error,
		errorName:     e.Exception.Name,
		template:      sendFailed,
		isApplication: true,
		subject:       p.reason(e.Exception),
	}
	p.foldTotal(kind, len(e.Records), target)
}

var reasons = [...]message{
	event.BrokerError:    {"the broker returned an error", "broker ตอบ error"},
	event.ConnectionLost: {"the connection to broker {0} closed", "connection กับ broker {0} ขาด"},
	event.NoResponse: {
		"no response from broker {0} within request.timeout.ms",
		"broker {0} ไม่ตอบภายใน request.timeout.ms"},
	event.BatchExpired: {
		"no ack within delivery.timeout.ms",
		"ไม่ได้ ack ภายใน delivery.timeout.ms"},
	event.NoMetadata: {"no metadata within max.block.ms", "ไม่ได้ metadata ภายใน max.block.ms"},
	event.NoMemory: {
		"no room in the buffer within max.block.ms",
		"buffer ไม่มีที่ว่างภายใน max.block.ms"},
	event.OverRequestSize:  {"larger than max.request.size", "ใหญ่เกิน max.request.size"},
	event.OverBufferMemory: {"larger than buffer.memory", "ใหญ่เกิน buffer.memory"},
}

var tooFewReplicas = message{
	"the leader reports too few in-sync replicas",
	"leader แจ้งว่ามี in-sync replica ไม่พอ"}

// reason returns what an exception's message would say.
func (p *producerLog) reason(x event.Exception) string {
	if x.Err == kerr.NotEnoughReplicas || x.Err == kerr.NotEnoughReplicasAfterAppend {
		return p.say(tooFewReplicas)
	}
	return p.say(reasons[x.Origin], x.Broker)
}
