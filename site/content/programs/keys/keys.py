"""The till sends each order with its table as the key. Orders with the same key go to the same
partition, so they stay in order.

Start a fresh broker, and then run this program in another terminal:

    klog serve --partitions 3
    .venv/bin/python keys.py
"""

import os
import sys
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")
ORDERS = [("table1", "tea"), ("table2", "rice"), ("table1", "soup")]


def main() -> None:
    config = till_config()
    # Use the same hash as Java's producer. By default this client uses another hash, CRC32.
    # lesson:begin keys
    # lesson:mark
    config["partitioner"] = "murmur2_random"
    # lesson:end keys
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # lesson:begin keys
        for table, order in ORDERS:
            till.produce(
                "orders",
                # lesson:mark
                key=table,
                value=order,
                callback=report,
            )
            # lesson:end keys
            till.flush()  # wait for each ack, so that the lines are printed in this order


def report(error: KafkaError | None, record: Message) -> None:
    """Receive the result of one produce(). The exception comes out of flush()."""
    if error:
        raise KafkaException(error)
    table = (record.key() or b"").decode()
    order = (record.value() or b"").decode()
    print(f"{table} orders {order}: partition {record.partition()}, offset {record.offset()}")


def till_config() -> dict[str, Any]:
    return {
        "bootstrap.servers": BROKERS,
        "client.id": "till",
        "log_level": 2,  # only for this demo: hide the log line for each failed connection
    }


if __name__ == "__main__":
    try:
        main()
    except KafkaException as failure:
        sys.exit(f"{failure}\nIs the broker running at {BROKERS}?")
