"""After the first order, the broker holds back each ack for a minute. The till gives up on the
rice and reports a timeout, although the rice is in the log.

Start a fresh broker, and then run this program in another terminal:

    klog serve --fault Produce,delay=1m,after=1
    .venv/bin/python timeouts.py
"""

import os
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    config = till_config()
    # lesson:begin timeouts
    config["enable.idempotence"] = True
    # lesson:mark
    config["delivery.timeout.ms"] = 5000
    # lesson:end timeouts
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # Waiting for each result gives each order a request of its own.
        # lesson:begin timeouts
        for order in ["tea", "rice"]:
            till.produce("orders", order, callback=report)
            till.flush()
        # lesson:end timeouts
    read_log()


def report(error: KafkaError | None, record: Message) -> None:
    """Receive the result of one produce(), after the client's last attempt."""
    order = (record.value() or b"").decode()
    # lesson:begin timeouts
    if error:
        print(f"{order} fails with {error.name()}")
        return
    # lesson:end timeouts
    print(f"{order} is acknowledged at offset {record.offset()}")


def read_log() -> None:
    """Read the topic's only partition from its start to its present end."""
    config = consumer_config("kitchen")
    config["enable.auto.commit"] = False
    config["enable.partition.eof"] = True  # poll() reports the end as the error _PARTITION_EOF
    with Consumer(config) as kitchen:
        kitchen.assign([TopicPartition("orders", partition=0, offset=0)])
        while True:
            record = kitchen.poll(timeout=1)
            if record is None:
                continue
            error = record.error()
            if error and error.code() == KafkaError._PARTITION_EOF:
                return
            print(f"kitchen reads {text(record)} at offset {record.offset()}")


def text(record: Message) -> str:
    """Return a record's value. The client can also hand over an error in place of a record."""
    if record.error():
        raise KafkaException(record.error())
    return (record.value() or b"").decode()


def till_config() -> dict[str, Any]:
    return {
        "bootstrap.servers": BROKERS,
        "client.id": "till",
        "log_level": 2,  # only for this demo: hide the log line for each failed connection
    }


def consumer_config(name: str) -> dict[str, Any]:
    return {
        "bootstrap.servers": BROKERS,
        "client.id": name,
        "group.id": name,
        "auto.offset.reset": "earliest",  # a new reader starts at the oldest record
    }


if __name__ == "__main__":
    try:
        main()
    except KafkaException as failure:
        sys.exit(f"{failure}\nIs the broker running at {BROKERS}?")
