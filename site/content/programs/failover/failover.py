"""While a partition changes its leader, the client retries by itself, and the till sees only a
slow ack. klog serve is a single broker, so a fault rule stands in for the election: the
broker answers the rice three times with "I am not the leader".

Start a fresh broker, and then run this program in another terminal:

    klog serve --fault Produce,error=NOT_LEADER_OR_FOLLOWER,after=1,times=3
    .venv/bin/python failover.py
"""

import os
import sys
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    config = till_config()
    # The timeout must be longer than a change of leader takes.
    # lesson:begin failover
    config["enable.idempotence"] = True
    # lesson:mark
    config["delivery.timeout.ms"] = 120_000
    # lesson:end failover
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # Waiting for each result gives each order a request of its own.
        # lesson:begin failover
        for order in ["tea", "rice", "soup"]:
            till.produce("orders", order, callback=report)
            till.flush()
        # lesson:end failover


def report(error: KafkaError | None, record: Message) -> None:
    """Receive the result of one produce(), after the client's last attempt."""
    order = (record.value() or b"").decode()
    # lesson:begin failover
    if error:
        print(f"{order} fails with {error.name()}")
        return
    # lesson:end failover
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
