"""The broker drops every second ack: first the ack for the rice, and then the ack for the
soup. The client retries both orders by itself. The idempotent till's rice is stored once,
and the other till's soup is stored twice.

Start a fresh broker, and then run this program in another terminal:

    klog serve --fault Produce,drop-response,every=2
    .venv/bin/python idempotence.py
"""

import os
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    run_till(["tea", "rice"], idempotent=True)
    run_till(["soup"], idempotent=False)
    read_log()


def run_till(orders: list[str], idempotent: bool) -> None:
    def report(error: KafkaError | None, record: Message) -> None:
        if error:
            raise KafkaException(error)
        mode = "on" if idempotent else "off"
        print(f"idempotence {mode}: {text(record)} is acknowledged at offset {record.offset()}")

    # lesson:begin idempotence
    config = till_config()
    # lesson:mark
    config["enable.idempotence"] = idempotent
    # lesson:end idempotence
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # Waiting for each ack gives each order a request of its own.
        # lesson:begin idempotence
        for order in orders:
            till.produce("orders", order, callback=report)
            till.flush()
        # lesson:end idempotence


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
