"""The broker refuses every order, as if the till had no permission to write. With acks=1 and
acks=all the till gets the error. With acks=0 the till never finds out.

Start a fresh broker, and then run this program in another terminal:

    klog serve --fault Produce,error=TOPIC_AUTHORIZATION_FAILED
    .venv/bin/python acks.py
"""

import os
import sys
from typing import Any

from confluent_kafka import KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")


def main() -> None:
    # lesson:begin acks
    send("tea", acks="0")
    send("rice", acks="1")
    send("soup", acks="all")
    # lesson:end acks


def send(order: str, acks: str) -> None:
    def report(error: KafkaError | None, _record: Message) -> None:
        if error:
            print(f"acks={acks}: {order} fails with {error.name()}")
        else:
            print(f"acks={acks}: {order} gets no error")

    # lesson:begin acks
    config = till_config()
    # lesson:mark
    config["acks"] = acks
    # lesson:end acks
    with Producer(config) as till:
        till.list_topics("orders", timeout=15)  # fails if no broker is running
        # lesson:begin acks
        till.produce("orders", order, callback=report)
        till.flush()
        # lesson:end acks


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
