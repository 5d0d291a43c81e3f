"""The till sends three orders. The kitchen reads them, and then the accounts office reads the
same orders, because reading removes nothing from a log.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python readers.py
"""

import os
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")
ORDERS = ["tea", "rice", "soup"]


def main() -> None:
    with Producer(till_config()) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # lesson:begin readers
        for order in ORDERS:
            till.produce("orders", order, callback=check)
        till.flush()
        # lesson:end readers
    read("kitchen")
    read("accounts")


def read(name: str) -> None:
    """Read three orders. A real consumer polls for as long as it runs."""
    with Consumer(consumer_config(name)) as consumer:
        count = 0
        # lesson:begin readers
        consumer.subscribe(["orders"])
        while count < len(ORDERS):
            # lesson:mark
            record = consumer.poll(timeout=1)
            if record is not None:
                process(name, record)
                count += 1
        # lesson:end readers


def process(name: str, record: Message) -> None:
    print(f"{name} reads {text(record)} at offset {record.offset()}")


def check(error: KafkaError | None, _record: Message) -> None:
    """Receive the result of one produce(). The exception comes out of flush()."""
    if error:
        raise KafkaException(error)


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
