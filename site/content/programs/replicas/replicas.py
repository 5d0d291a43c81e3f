"""With acks=all, a leader refuses orders while fewer replicas are in sync than the topic's
min.insync.replicas. klog serve is a single broker, so a fault rule stands in for the
missing followers: the rule refuses every order after the first.

Start a fresh broker, and then run this program in another terminal:

    klog serve --fault Produce,error=NOT_ENOUGH_REPLICAS,after=1
    .venv/bin/python replicas.py
"""

import os
import sys
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    config = till_config()
    # Only for this demo: give up after three retries. A real till keeps the default,
    # so that its orders wait for a follower to come back.
    config["retries"] = 3
    # lesson:begin replicas
    # lesson:mark
    config["acks"] = "all"
    # lesson:end replicas
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # Waiting for each result gives each order a request of its own.
        # lesson:begin replicas
        for order in ["tea", "soup"]:
            till.produce("orders", order, callback=report)
            till.flush()
        # lesson:end replicas


def report(error: KafkaError | None, record: Message) -> None:
    """Receive the result of one produce(), after the client's last attempt."""
    order = (record.value() or b"").decode()
    # lesson:begin replicas
    if error:
        print(f"{order} fails with {error.name()}")
        return
    # lesson:end replicas
    print(f"{order} is acknowledged at offset {record.offset()}")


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
