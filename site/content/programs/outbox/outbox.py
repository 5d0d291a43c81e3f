"""A transactional outbox. The shop saves each order and a row in the table "outbox" in one
transaction, in the file shop.db. The relay sends those rows to the topic "orders", and deletes
each one after its ack. An order can reach the topic twice, but it cannot be lost.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python outbox.py

That takes three example orders, and then sends them. At work, the two halves run side by side.
With the argument "shop", the program reads lines such as 17,gold,40 from standard input, and needs
no broker. With "relay", it sends until you stop it. Run only one relay.
"""

import os
import re
import sqlite3
import sys
import time
from collections.abc import Iterable
from contextlib import closing
from typing import NamedTuple

from confluent_kafka import KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")
EXAMPLES = ["17,gold,40", "12,blue,30", "14,gold,50"]
ORDER = re.compile(r"([^,\s]+),([^,\s]+),([0-9]{1,9})")  # id, customer and price

SCHEMA = """
    CREATE TABLE IF NOT EXISTS orders (
        id TEXT PRIMARY KEY, customer TEXT NOT NULL, price BIGINT NOT NULL);
    CREATE TABLE IF NOT EXISTS outbox (
        id INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL, value TEXT NOT NULL);
"""
SAVE_ORDER = "INSERT INTO orders VALUES (?, ?, ?) ON CONFLICT DO NOTHING"
ADD_TO_OUTBOX = "INSERT INTO outbox (key, value) VALUES (?, ?)"
OLDEST_ROW = "SELECT id, key, value FROM outbox ORDER BY id LIMIT 1"
DELETE_ROW = "DELETE FROM outbox WHERE id = ?"


class Order(NamedTuple):
    id: str
    customer: str
    price: int


def shop(db: sqlite3.Connection, lines: Iterable[str] = sys.stdin) -> None:
    """Save and confirm each order. A customer who gets no answer can send the same id again."""
    for line in lines:
        match = ORDER.fullmatch(line.strip())
        if not match:
            print(f'"{line.strip()}" is not an order such as 17,gold,40', file=sys.stderr)
            continue
        order = Order(match[1], match[2], int(match[3]))
        outcome = "confirmed" if save(db, order) else "already confirmed"
        print(f"order {order.id} is {outcome}", flush=True)


def save(db: sqlite3.Connection, order: Order) -> bool:
    """Save an order with its record, and return whether it was new.

    "with db" commits the transaction, or rolls it back after an exception.
    """
    # The customer is the key, so that one customer's orders stay in sequence in one partition.
    record = (order.customer, f"{order.id},{order.customer},{order.price}")
    # lesson:begin outbox
    with db:
        saved = db.execute(SAVE_ORDER, order)
        if saved.rowcount == 1:
            db.execute(ADD_TO_OUTBOX, record)
    # lesson:end outbox
    return saved.rowcount == 1


def relay(db: sqlite3.Connection) -> None:
    """Send for ever. It is safe to stop at any moment, since a row stays until it has its ack."""
    print("watching the outbox; stop with Ctrl-C", flush=True)
    while True:
        try:
            # After a failure, start with a new producer: some errors leave the old one unusable.
            producer = new_producer()
            while True:
                send_all(db, producer)
                time.sleep(0.1)
        except (KafkaException, SystemError, sqlite3.Error) as failure:
            reason = failure.__cause__ or failure  # flush() wraps a fatal error in a SystemError
            print(f"the relay failed, and will try again: {reason}", file=sys.stderr)
            time.sleep(1)


def send_all(db: sqlite3.Connection, producer: Producer) -> None:
    """Empty the outbox. It sends one row at a time, so a row that fails is never overtaken."""
    while row := db.execute(OLDEST_ROW).fetchone():
        row_id, key, value = row
        # produce() only queues the record. flush() waits, and passes the result to check().
        # lesson:begin outbox
        producer.produce("orders", value, key)
        # lesson:mark
        producer.flush()
        with db:
            db.execute(DELETE_ROW, [row_id])
        # lesson:end outbox
        print(f"{value} is in the topic", flush=True)


def check(error: KafkaError | None, _record: Message) -> None:
    """Receive the result of each produce(). The exception comes out of flush()."""
    if error:
        raise KafkaException(error)


def new_producer() -> Producer:
    return Producer(
        {
            "bootstrap.servers": BROKERS,
            "on_delivery": check,  # without this, flush() would not report a failure
            "enable.idempotence": True,  # with acks=all; this client has it off by default
            "partitioner": "murmur2_random",  # the same partition for a key as in Java and Go
            "delivery.timeout.ms": 15_000,
            "log_level": 2,  # only for this demo: hide the log line for each failed connection
        }
    )


def open_database() -> sqlite3.Connection:
    db = sqlite3.connect("shop.db", timeout=30)  # how long to wait for a lock
    db.execute("PRAGMA synchronous = EXTRA")  # a commit survives a power cut
    db.executescript(SCHEMA)
    return db


def demo(db: sqlite3.Connection) -> None:
    shop(db, EXAMPLES)
    send_all(db, new_producer())
    print("the outbox is empty")


def main() -> None:
    commands = {"": demo, "shop": shop, "relay": relay}
    command = commands.get(" ".join(sys.argv[1:]))
    if command is None:
        sys.exit("usage: outbox.py [shop | relay]")
    with closing(open_database()) as db:
        command(db)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        pass
    except KafkaException as failure:
        sys.exit(f"{failure}\nIs the broker running at {BROKERS}?")
