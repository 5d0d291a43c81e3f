// Settings to start from, each in another format.

export const EXAMPLES = {
  spring: `spring:
  kafka:
    bootstrap-servers: kafka:9092
    producer:
      acks: 1
    consumer:
      group-id: cooks
      auto-offset-reset: earliest
Topic: orders  PartitionCount: 3  ReplicationFactor: 3  Configs: min.insync.replicas=2`,

  compose: `services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1`,

  python: `from confluent_kafka import Consumer, Producer

producer = Producer({"acks": "all"})
consumer = Consumer({
    "group.id": "cooks",
    "auto.offset.reset": "earliest",
})`,

  go: `import "github.com/segmentio/kafka-go"

w := &kafka.Writer{
  Addr:         kafka.TCP("kafka:9092"),
  Topic:        "orders",
  RequiredAcks: kafka.RequireOne,
  Async:        true,
}`,

  careful: `# producer
acks=all
enable.idempotence=true
# topic
replication.factor=3
min.insync.replicas=2
# consumer
auto.offset.reset=earliest`,
};
