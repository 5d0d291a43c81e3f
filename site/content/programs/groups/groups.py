"""Two kitchens join the consumer group "cooks", and the group divides three partitions between
them. In a real shop, each kitchen would be a separate process.

Start a fresh broker, and then run this program in another terminal:

    klog serve --partitions 3
    .venv/bin/python groups.py
"""

import os
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaException, Message, Producer, TopicPartition

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")

owned: dict[str, list[str]] = {}  # each kitchen's partitions, once a rebalance has finished


def main() -> None:
    # A producer's question creates the topic, but a consumer's does not.
    with Producer({"bootstrap.servers": BROKERS, "log_level": 2}) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
    with open_kitchen("kitchen-1") as first:
        show_owners({"kitchen-1": first})
        with open_kitchen("kitchen-2") as second:
            show_owners({"kitchen-1": first, "kitchen-2": second})


def open_kitchen(name: str) -> Consumer:
    # The client calls these two functions from inside poll().
    def remember_partitions(_kitchen: Consumer, partitions: list[TopicPartition]) -> None:
        owned[name] = sorted(f"P{assigned.partition}" for assigned in partitions)

    def forget_partitions(_kitchen: Consumer, _partitions: list[TopicPartition]) -> None:
        owned.pop(name, None)  # by default, a member gives up all its partitions in a rebalance

    print(name, "opens")
    # lesson:begin groups
    config = consumer_config(name)
    # lesson:mark
    config["group.id"] = "cooks"
    kitchen = Consumer(config)
    kitchen.subscribe(
        ["orders"],
        on_assign=remember_partitions,
        on_revoke=forget_partitions,
    )
    # lesson:end groups
    return kitchen


def show_owners(kitchens: dict[str, Consumer]) -> None:
    """Poll until the rebalance has finished for every kitchen, and print the result."""
    while len(owned) < len(kitchens):
        for name, kitchen in kitchens.items():
            record = kitchen.poll(timeout=0.1)
            if record is not None:
                print(name, "cooks", text(record))
    for name in kitchens:
        print(name, "owns", *owned[name])


def text(record: Message) -> str:
    """Return a record's value. The client can also hand over an error in place of a record."""
    if record.error():
        raise KafkaException(record.error())
    return (record.value() or b"").decode()


def consumer_config(name: str) -> dict[str, Any]:
    return {
        "bootstrap.servers": BROKERS,
        "client.id": name,
        "auto.offset.reset": "earliest",  # a new reader starts at the oldest record
        "log_level": 2,  # only for this demo: hide the log line for each failed connection
    }


if __name__ == "__main__":
    try:
        main()
    except KafkaException as failure:
        sys.exit(f"{failure}\nIs the broker running at {BROKERS}?")
