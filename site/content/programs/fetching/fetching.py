"""The kitchen fetches one small order twice. With min bytes 1, the broker answers at once.
With min bytes 1000, the broker holds the fetch until max wait, 5 seconds, is up.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python fetching.py
"""

import os
import sys
import time
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")
MAX_WAIT_MS = 5000


def main() -> None:
    with Producer(till_config()) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        till.produce("orders", "tea", partition=0, callback=check)
        till.flush()
    fetch(min_bytes=1)
    fetch(min_bytes=1000)


def fetch(min_bytes: int) -> None:
    # lesson:begin fetching
    config = consumer_config("kitchen")
    # lesson:mark
    config["fetch.min.bytes"] = min_bytes
    config["fetch.wait.max.ms"] = MAX_WAIT_MS
    # lesson:end fetching
    config["enable.auto.commit"] = False
    with Consumer(config) as kitchen:
        # Join no group, so that the clock measures little but the fetch.
        start = time.monotonic()
        kitchen.assign([TopicPartition("orders", partition=0, offset=0)])
        # lesson:begin fetching
        record = None
        while record is None:
            record = kitchen.poll(timeout=0.1)
        # lesson:end fetching
        waited_ms = (time.monotonic() - start) * 1000
        when = "before" if waited_ms < MAX_WAIT_MS else "after"
        print(f"min bytes {min_bytes}: kitchen gets {text(record)} {when} max wait is up")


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
