package settings

import (
	"fmt"
	"strings"
	"testing"
)

const (
	consumerProtocol = "group.protocol=consumer\n"
	springConsumer   = "spring:\n  kafka:\n    consumer:\n      properties:\n" +
		"        group.protocol: consumer\n"
	javaProtocol = "props.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, GroupProtocol.CONSUMER"
	franzGoGroup = `client, err := kgo.NewClient(kgo.ConsumerGroup("g"), `
)

func TestTheGroupProtocolIsRead(t *testing.T) {
	const chosen = "group.protocol=consumer@1"
	for _, c := range []struct {
		client            Client
		text, want, warns string
	}{
		{"", consumerProtocol + "group.remote.assignor=range",
			chosen + " group.remote.assignor=range@2", "the brokers' " + GroupSession},
		{"", consumerProtocol + "group.remote.assignor=SECRET",
			chosen + " group.remote.assignor=?", "group.consumer.assignors"},
		{"", consumerProtocol + "partition.assignment.strategy=\ngroup.remote.assignor=", chosen, ""},
		{"", consumerProtocol + "session.timeout.ms=${X}", chosen, "If this line sets"},
		{"", "group.protocol=${X}\ngroup.remote.assignor=range", "group.protocol=?", "unknown"},
		{"", "application.id=a\ngroup.protocol=streams",
			"enable.auto.commit=? auto.offset.reset=? consumer.commits=? group.protocol=?", "unknown"},
		{"", springConsumer, "group.protocol=consumer@5", ""},
		{"", javaProtocol + ".name());", chosen, ""},
		{"", javaProtocol + ".name().toLowerCase(Locale.ROOT));", chosen, ""},
		{"", "var c = new ConsumerConfig { GroupProtocol = GroupProtocol.Consumer };", chosen, ""},
		{"", "ConsumerConfig values:\n\tgroup.protocol = consumer\n\tgroup.remote.assignor = null\n" +
			"\tpartition.assignment.strategy = [class SECRET]\n\tsession.timeout.ms = 45000",
			"group.protocol=consumer@2", ""},
		{"", "KAFKA_GROUP_CONSUMER_SESSION_TIMEOUT_MS=50000", GroupSession + "=50000@1", ""},
		{"", consumerProtocol + "bootstrap.servers=b\n" + GroupSession + "=50000", chosen,
			"belongs to the broker"},
		{"", consumerProtocol + "kafka-configs --alter --entity-type groups --entity-name g " +
			"--add-config consumer.session.timeout.ms=50000", GroupSession + "=50000@2 " + chosen, ""},
		{Librdkafka, consumerProtocol + "max.poll.interval.ms=10000",
			"max.poll.interval.ms=10000@2 " + chosen, ""},
		{Librdkafka, "group.remote.assignor=range", "", ""},
		{Sarama, consumerProtocol, "", "the search uses classic"},
		{"", franzGoGroup + "kgo.ServerSideBalancer(), kgo.SessionTimeout(time.Minute))", chosen, ""},
		{"", franzGoGroup + "kgo.ServerSideBalancer(), kgo.Balancers(kgo.RangeBalancer()))",
			chosen + " group.remote.assignor=range@1", ""},
		{"", franzGoGroup + "kgo.ServerSideBalancer(), kgo.Balancers(kgo.RoundRobinBalancer()))",
			"group.protocol=?", "sticky or range"},
		{"", franzGoGroup + "kgo.Balancers(kgo.RoundRobinBalancer()))", "", ""},
	} {
		s := mustPaste(t, c.text, Options{Client: c.client})
		if summary(s) != c.want || s.Refused != "" || !strings.Contains(fmt.Sprint(s.Warnings), c.warns) {
			t.Errorf("%s:\ngot  %s\nwant %s\nrefused %q, warnings %v", c.text, summary(s), c.want,
				s.Refused, s.Warnings)
		}
		checkLink(t, s)
	}
}

// TestClientsRefuseTheGroupSettingsThatTheAuditRefuses, in scripts/klog, asks the real clients.
func TestARefusalNamesTheLineThatTheProtocolRulesOut(t *testing.T) {
	for _, c := range []struct {
		client     Client
		text, want string
	}{
		{Java, consumerProtocol + "session.timeout.ms=45000", "the brokers' " + GroupSession},
		{Java, "group.remote.assignor=range", "or set group.protocol=consumer"},
		{Java, "group.remote.assignor=SECRET", "group.remote.assignor at line 1"},
		{Java, "share.acknowledgement.mode=explicit", "group.protocol=classic. Remove it"},
		{Librdkafka, consumerProtocol + "heartbeat.interval.ms=1000", GroupHeartbeat},
		{Librdkafka, consumerProtocol + "group.protocol.type=consumer", "type at line 2"},
		{"", springConsumer + "      heartbeat-interval: 3s", "heartbeat.interval.ms at line 6"},
		{"", springConsumer + "        partition.assignment.strategy:\n          - SECRET",
			"group.remote.assignor takes its place"},
		{"", javaProtocol + ".name());\n" +
			"props.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, SECRET.class.getName());",
			"strategy at line 2"},
		{"", "var c = new ConsumerConfig {\n  GroupProtocol = GroupProtocol.Consumer,\n" +
			"  PartitionAssignmentStrategy = PartitionAssignmentStrategy.Range\n};", "strategy at line 3"},
	} {
		got := mustPaste(t, c.text, Options{Client: c.client}).Refused
		if !strings.Contains(got, c.want) {
			t.Errorf("%s:\ngot %q, want %q", c.text, got, c.want)
		}
	}
}
