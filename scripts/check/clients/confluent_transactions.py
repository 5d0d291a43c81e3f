"""librdkafka's transactional producer: confluent_transactions.py ADDRESS.

transactions.go says what a driver does.
"""
import contextlib
import sys

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition

BROKER = {"bootstrap.servers": sys.argv[1]}
producers = {}


def new_producer(transactional_id):
    producer = Producer({**BROKER, "transactional.id": transactional_id})
    producer.init_transactions()
    return producer


def new_consumer(settings):
    return contextlib.closing(Consumer(
        {**BROKER, "auto.offset.reset": "earliest", "enable.auto.commit": False, **settings}))


def send(producer, topic, value):
    errors = []
    producer.produce(topic, value, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if errors[0]:
        raise KafkaException(errors[0])


def read(level, topic):
    settings = {"group.id": "unused", "isolation.level": level, "enable.partition.eof": True}
    with new_consumer(settings) as consumer:
        consumer.assign([TopicPartition(topic, 0, 0)])
        values = []
        while not (message := consumer.poll()).error():
            values.append(message.value().decode())
        if message.error().code() != KafkaError._PARTITION_EOF:
            raise KafkaException(message.error())
        return values


def transform(commit):
    producer = new_producer("transformer")
    with new_consumer({"group.id": "g", "isolation.level": "read_committed"}) as consumer:
        consumer.subscribe(["in"])
        message = consumer.poll()
        if message.error():
            raise KafkaException(message.error())
        producer.begin_transaction()
        send(producer, "out", message.value().upper())
        producer.send_offsets_to_transaction(
            consumer.position(consumer.assignment()), consumer.consumer_group_metadata())
        if commit:
            producer.commit_transaction()
        else:
            producer.abort_transaction()
        return [message.value().decode()]


def run(command, name, *args):
    if command == "read":
        return read(name, *args)
    if command == "transform":
        return transform(name == "commit")
    if command == "init":
        producers[name] = new_producer("shop")
    elif command == "send":
        send(producers[name], *args)
    else:
        getattr(producers[name], command + "_transaction")()
    return []


for line in sys.stdin:
    try:
        print("ok", *run(*line.split()), flush=True)
    except KafkaException as error:
        print("error", error, flush=True)
