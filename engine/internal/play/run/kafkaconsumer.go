package run

import (
	"cmp"
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/kafka"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

var (
	errHeartbeat = message{
		"{1}heartbeat.interval.ms must be below {1}session.timeout.ms, which is {0}",
		"{1}heartbeat.interval.ms ต้องน้อยกว่า {1}session.timeout.ms ซึ่งเท่ากับ {0}"}
	errIsBroker = message{"{0} is a broker: use stop, kill, crash or isolate",
		"{0} เป็น broker ให้ใช้ stop, kill, crash หรือ isolate"}
	errLoopEnded = message{"{0} has stopped: start it again with consumer {0}",
		"{0} หยุดทำงานไปแล้ว ให้เริ่มใหม่ด้วย consumer {0}"}
	errNobodyRuns = message{"no member of {0} is running: start one with consumer NAME --group {0}",
		"ไม่มี member ของ {0} ที่ทำงานอยู่ ให้เริ่มด้วย consumer NAME --group {0}"}
	errProducersRate = message{"{0} is a producer: set its rate with load N/s --from {0}",
		"{0} เป็น producer ให้กำหนดความเร็วด้วย load N/s --from {0}"}
	errNotAssigned = message{"{0} owns no partition to seek in: wait until its group gives it one",
		"{0} ยังไม่มี partition ให้ seek ให้ wait จน group แบ่ง partition ให้ก่อน"}
	errNoDeadLetterTopic = message{"dead letters go to {0}: put topic {0} before this line",
		"dead letter จะถูกส่งไปที่ {0} ให้ใส่ topic {0} ก่อนบรรทัดนี้"}
	errNeedsMember = message{"{0} is not a member of a group: to hold it up, write {1}",
		"{0} ไม่ใช่ member ของ group ถ้าจะให้หยุดชั่วคราวให้เขียน {1}"}
)

// loopSettings returns the settings of a consumer command. They override those of config.
func (s *kafkaMode) loopSettings(c *command) event.LoopSettings {
	l := client.DefaultSettings(s.config.Settings.Consumers)
	reset := c.Get("auto.offset.reset")
	if reset.Given() {
		l.ResetToLatest = reset.Text == "latest"
		l.NeverResets = reset.Text == "none"
	}
	l.Assignor = cmp.Or(c.Get("partition.assignment.strategy").Text, l.Assignor)
	l.SessionTimeoutMs = c.Number("session.timeout.ms", l.SessionTimeoutMs)
	l.HeartbeatIntervalMs = c.Number("heartbeat.interval.ms", l.HeartbeatIntervalMs)
	if c.UsesConsumerProtocol() {
		l.UsesConsumerProtocol = true
		l.Assignor = c.Get(syntax.RemoteAssignor).Text
		l.SessionTimeoutMs = s.config.Settings.Groups.ConsumerSessionTimeoutMs
		l.HeartbeatIntervalMs = s.config.Settings.Groups.ConsumerHeartbeatIntervalMs
	}
	l.MaxPollIntervalMs = c.Number("max.poll.interval.ms", l.MaxPollIntervalMs)
	l.MaxPollRecords = c.Number("max.poll.records", l.MaxPollRecords)
	l.AutoCommitIntervalMs = c.Number("auto.commit.interval.ms", l.AutoCommitIntervalMs)
	l.RequestTimeoutMs = c.Number("request.timeout.ms", l.RequestTimeoutMs)
	l.Rate = c.Number("--rate", l.Rate)
	l.CommitsBefore = c.Get("--commit").Text == "before"
	failOn := c.Get("--fail-on")
	if failOn.Given() {
		l.FailOn = string(failOn.Data)
		l.FailsOnTombstone = failOn.Data == nil
		l.OnError = cmp.Or(event.ErrorPolicy(c.Get("--on-error").Text), event.RetryOnError)
	}
	return l
}

func (s *kafkaMode) canStartLoop(c *command, at *model.Log) *Error {
	settings := s.loopSettings(c)
	if settings.HeartbeatIntervalMs >= settings.SessionTimeoutMs {
		prefix := ""
		if settings.UsesConsumerProtocol {
			prefix = "group.consumer."
		}
		return s.impossible(c, errHeartbeat, itoa(settings.SessionTimeoutMs), prefix)
	}
	deadLetterTopic := at.Partition.Topic.Name + event.DeadLetterSuffix
	if settings.OnError == event.DeadLetterOnError && s.model.Topic(deadLetterTopic) == nil {
		return s.impossible(c, errNoDeadLetterTopic, deadLetterTopic)
	}
	isNewName := s.consumers[c.Get("NAME").Text] == nil
	if isNewName && len(s.consumers) == maxLoops {
		return s.overLimit(c, errLoops, maxLoops)
	}
	return s.canStartConsumer(c, at)
}

// startConsumer starts a consumer. If one with this name is running, it is killed first.
func (s *kafkaMode) startConsumer(c *command) *Error {
	name := c.Get("NAME").Text
	if old, ok := s.consumers[name]; ok {
		s.spendOnHeld(name)
		old.Kill()
	}
	description := s.describeConsumer(name, c)
	description.AutoCommit = c.AutoCommits()
	description.Settings = s.loopSettings(c)
	description.Given = c.ClientConfig(s.given)
	s.consumers[name] = s.kafka.NewLoop(description)
	return nil
}

// needLoop refuses a command for a consumer that is not running.
func (s *kafkaMode) needLoop(c *command, _ *model.Log) *Error {
	name := cmp.Or(c.Get("NAME").Text, c.Get("--from").Text)
	consumer := s.model.Consumer(name)
	switch {
	case consumer == nil && s.model.Broker(name) != nil:
		return s.impossible(c, errIsBroker, name)
	case consumer == nil:
		return s.unknownConsumer(c, cmp.Or(name, defaultConsumer))
	case !s.consumers[consumer.Name].Ended():
		return nil
	case consumer.IsMember:
		return s.impossible(c, errEnded, consumer.Name, consumer.Group.Name)
	default:
		return s.impossible(c, errLoopEnded, consumer.Name)
	}
}

// canControlLoop checks leave, freeze and thaw. Only leave works for a consumer without a group.
func (s *kafkaMode) canControlLoop(c *command, l *model.Log) *Error {
	name := c.Get("NAME").Text
	isProducer := s.consumers[name] == nil && s.model.Producer(name) != nil
	if isProducer {
		return s.impossible(c, errNeedsMember, name, "load 0 --from "+name)
	}
	if err := s.needLoop(c, l); err != nil {
		return err
	}
	if s.consumers[name].IsMember {
		return s.canControlMember(c, l)
	}
	if c.Name() != "leave" {
		return s.impossible(c, errNeedsMember, name, "rate "+name+" 0/s")
	}
	return nil
}

func (s *kafkaMode) canSeek(c *command, l *model.Log) *Error {
	if err := s.needLoop(c, l); err != nil {
		return err
	}
	consumer := s.consumerOf(c)
	if consumer.IsMember && len(consumer.Owned) == 0 {
		return s.impossible(c, errNotAssigned, consumer.Name)
	}
	return s.canAct(c, l)
}

func (s *kafkaMode) seek(c *command) *Error {
	s.seekInTargets(c, s.consumers[s.consumerOf(c).Name])
	return nil
}

// reset sets a group's offsets, and saves any refusal for expect.
func (s *kafkaMode) reset(c *command) *Error {
	var partitions []*meta.Partition
	for _, l := range s.targets {
		partitions = append(partitions, s.partition(l.Partition))
	}
	offset := c.Get("OFFSET").N
	switch c.Get("OFFSET").Text {
	case "earliest":
		offset = 0
	case "latest":
		offset = math.MaxInt64
	}
	refusal, err := s.kafka.ResetOffsets(c.Get("GROUP").Text, partitions, offset)
	s.last.clientError = syntax.CodeName(refusal)
	return s.failure(c, err)
}

func (s *kafkaMode) freezeOrThaw(c *command) *Error {
	s.consumers[c.Get("NAME").Text].SetFrozen(c.Name() == "freeze")
	return nil
}

func (s *kafkaMode) leave(c *command) *Error {
	name := c.Get("NAME").Text
	s.spendOnHeld(name)
	return s.failure(c, s.consumers[name].Close())
}

// loopsNamed returns the running consumers that have this name, or whose group has it.
func (s *kafkaMode) loopsNamed(name string) (loops []*kafka.Loop) {
	for _, consumer := range s.model.Consumers {
		isInGroup := consumer.IsMember && consumer.Group.Name == name
		loop := s.consumers[consumer.Name]
		if (consumer.Name == name || isInGroup) && !loop.Ended() {
			loops = append(loops, loop)
		}
	}
	return loops
}

func (s *kafkaMode) canSetRate(c *command, l *model.Log) *Error {
	name := c.Get("NAME").Text
	switch {
	case s.loopsNamed(name) != nil:
		return nil
	case s.consumers[name] == nil && s.model.Group(name) != nil:
		return s.impossible(c, errNobodyRuns, name)
	case s.consumers[name] == nil && s.model.Producer(name) != nil:
		return s.impossible(c, errProducersRate, name)
	}
	return s.needLoop(c, l)
}

func (s *kafkaMode) setRate(c *command) *Error {
	for _, loop := range s.loopsNamed(c.Get("NAME").Text) {
		loop.SetRate(c.Rate())
	}
	return nil
}
