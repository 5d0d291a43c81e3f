"""The till writes each order and its bill in one transaction. It aborts the tea and commits
the rice. A read_uncommitted consumer gets both orders, and a read_committed consumer gets
only the rice.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python transactions.py
"""

import os
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    config = till_config()
    # lesson:begin transactions
    config["transactional.id"] = "till-1"
    # lesson:end transactions
    # Any error ends this program. The coordinator aborts an open transaction when it times out,
    # or when the till next calls init_transactions(). A till that carries on must abort first.
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        till.init_transactions()
        sell(till, "tea", paid=False)
        sell(till, "rice", paid=True)
    read_log("read_uncommitted")
    read_log("read_committed")


def sell(till: Producer, order: str, paid: bool) -> None:
    # flush() puts the tea in the log before the abort. If a record fails, so does the commit.
    # lesson:begin transactions
    till.begin_transaction()
    till.produce("orders", order)
    till.produce("bills", f"bill for {order}")
    till.flush()
    if paid:
        # lesson:mark
        till.commit_transaction()
    else:
        till.abort_transaction()
    # lesson:end transactions
    outcome = "committed" if paid else "aborted"
    print(f"till has {outcome} {order} and its bill")


def read_log(level: str) -> None:
    """Read the orders up to the rice, which is the last order."""
    # lesson:begin transactions
    config = consumer_config("kitchen")
    # lesson:mark
    config["isolation.level"] = level
    # lesson:end transactions
    config["group.id"] = level
    with Consumer(config) as kitchen:
        kitchen.subscribe(["orders"])
        order = None
        while order != "rice":
            record = kitchen.poll(timeout=1)
            if record is not None:
                order = text(record)
                print(f"{level} gets {order} at offset {record.offset()}")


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
        "auto.offset.reset": "earliest",  # a new reader starts at the oldest record
    }


if __name__ == "__main__":
    try:
        main()
    except KafkaException as failure:
        sys.exit(f"{failure}\nIs the broker running at {BROKERS}?")
