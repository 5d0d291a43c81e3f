"""The kitchen polls, cooks, and then commits its offset. The first time, it crashes before the
commit, so the restarted kitchen cooks two orders again.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python commits.py
"""

import os
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")
ORDERS = ["tea", "rice", "soup"]


class CrashError(Exception):
    """Stands in for a crash of the kitchen's program."""


def main() -> None:
    with Producer(till_config()) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        for order in ORDERS:
            till.produce("orders", order, callback=check)
        till.flush()
    try:
        run_kitchen(crash_at="soup")
    except CrashError:
        print("kitchen crashes")
    run_kitchen(crash_at=None)


def run_kitchen(crash_at: str | None) -> None:
    """Cook three orders. consume() is like poll(), but waits for several records."""
    print("kitchen starts")
    config = consumer_config("kitchen")
    # lesson:begin commits
    config["enable.auto.commit"] = False
    # lesson:end commits
    with Consumer(config) as kitchen:
        kitchen.subscribe(["orders"])
        cooked = 0
        # lesson:begin commits
        while cooked < len(ORDERS):
            records = kitchen.consume(3, timeout=15)
            for record in records:
                cook(record, crash_at)
                cooked += 1
            if records:
                # lesson:mark
                kitchen.commit(asynchronous=False)
        # lesson:end commits
        for committed in kitchen.committed(kitchen.assignment(), timeout=15):
            print(f"kitchen has committed offset {committed.offset}")


def cook(record: Message, crash_at: str | None) -> None:
    order = text(record)
    if order == crash_at:
        raise CrashError
    print(f"kitchen cooks {order} at offset {record.offset()}")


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
