"""Sending an order only puts it in a batch in the till's memory. This till lets a batch wait
for 30 seconds, far longer than a real till would. A flush sends the batch at once, and a
callback then reports the result of each order.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python linger.py
"""

import os
import sys
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    config = till_config()
    # lesson:begin linger
    # lesson:mark
    config["linger.ms"] = 30_000
    # lesson:end linger
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # lesson:begin linger
        for order in ["tea", "rice", "soup"]:
            till.produce("orders", order, callback=report)
        # lesson:end linger
        print("till has handed three orders to the client")
        till.poll(1)  # waits for a second, and would run the callback of any finished order
        print("till flushes, one second later")
        # lesson:begin linger
        till.flush()
        # lesson:end linger


def report(error: KafkaError | None, record: Message) -> None:
    """Receive the result of one produce(). The client calls this inside poll() or flush()."""
    order = (record.value() or b"").decode()
    if error:
        print(f"callback: {order} fails with {error}", file=sys.stderr)
        return
    print(f"callback: {order} is acknowledged at offset {record.offset()}")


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
