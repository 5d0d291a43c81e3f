"""An idempotent consumer. It gives each customer the points for an order once, however often the
order arrives. The order's id and its points are saved in one transaction, in the file points.db.

Start a fresh broker, and then run this program in another terminal:

    klog serve
    .venv/bin/python points.py

That sends some example orders, and counts them. With the argument "service", the program sends
nothing, and reads the topic "orders" until you stop it. Several copies can run at once.
"""

import math
import os
import re
import signal
import sqlite3
import sys
from contextlib import closing
from typing import NamedTuple

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

BROKERS = os.environ.get("BOOTSTRAP_SERVERS", "127.0.0.1:9092")
EXAMPLES = ["17,gold,40", "12,blue,30", "17,gold,40", "14,gold,50"]
ORDER = re.compile(r"([^,\s]+),([^,\s]+),([0-9]{1,9})")  # id, customer and price

# You may delete an id from "counted" only when its order can never arrive again.
SCHEMA = """
    CREATE TABLE IF NOT EXISTS counted (order_id TEXT PRIMARY KEY);
    CREATE TABLE IF NOT EXISTS points (customer TEXT PRIMARY KEY, total BIGINT NOT NULL);
    CREATE TABLE IF NOT EXISTS rejected (place TEXT NOT NULL, value TEXT NOT NULL);
"""

# The insert is also the check. After a separate SELECT, another copy could count the order first.
# lesson:begin points
SAVE_ID = """INSERT INTO counted VALUES (?)
    ON CONFLICT DO NOTHING"""
# lesson:end points
ADD_POINTS = """INSERT INTO points VALUES (?, ?)
    ON CONFLICT (customer) DO UPDATE SET total = points.total + excluded.total"""
SET_ASIDE = "INSERT INTO rejected VALUES (?, ?)"


class Order(NamedTuple):
    id: str
    customer: str
    price: int


def consume(db: sqlite3.Connection, group: str, limit: float) -> None:
    """Count orders until it has read limit records. If one fails, it commits nothing more."""
    config = {
        "bootstrap.servers": BROKERS,
        "group.id": group,
        "enable.auto.commit": False,
        "auto.offset.reset": "earliest",  # a new group starts at the oldest record
        "isolation.level": "read_committed",  # skip the orders of aborted transactions
    }
    with Consumer(config) as consumer:
        consumer.list_topics(timeout=15)  # fails if no broker is running
        consumer.subscribe(["orders"])
        handled = 0
        while handled < limit:
            records = poll(consumer)
            for record in records:
                handle(db, record)
            if records:
                commit(consumer)
            handled += len(records)


def handle(db: sqlite3.Connection, record: Message) -> None:
    value = (record.value() or b"").decode(errors="replace")
    match = ORDER.fullmatch(value)
    if not match:
        set_aside(db, f"offset {record.offset()} of orders-{record.partition()}", value)
        return
    order = Order(match[1], match[2], int(match[3]))
    if award(db, order):
        print(f"order {order.id} gives {order.customer} {order.price} points", flush=True)
    else:
        print(f"order {order.id} is already counted", flush=True)


def award(db: sqlite3.Connection, order: Order) -> bool:
    """Add an order's points unless it is already counted, and return whether it was new.

    "with db" commits the transaction, or rolls it back after an exception.
    """
    row = (order.customer, order.price)
    # lesson:begin points
    with db:
        saved = db.execute(SAVE_ID, [order.id])
        # lesson:mark
        if saved.rowcount == 1:
            db.execute(ADD_POINTS, row)
    # lesson:end points
    return saved.rowcount == 1


def commit(consumer: Consumer) -> None:
    """Commit the last poll. If that fails, as in a rebalance, its orders may just arrive again."""
    try:
        # lesson:begin points
        consumer.commit(asynchronous=False)
        # lesson:end points
    except KafkaException as failure:
        print(f"the commit failed: {failure}", file=sys.stderr)


def poll(consumer: Consumer) -> list[Message]:
    """Return the next records. The client hands over its errors among them."""
    records = []
    for message in consumer.consume(100, timeout=0.1):
        error = message.error()
        if error is None:
            records.append(message)
        elif error.fatal():
            raise KafkaException(error)
        else:
            print(f"the poll failed: {error}", file=sys.stderr)
    return records


def set_aside(db: sqlite3.Connection, place: str, value: str) -> None:
    """Save a record that is no order. Trying it again would block its partition for ever."""
    with db:
        db.execute(SET_ASIDE, (place, value))
    print(f'{place} is not an order, and is saved in the table "rejected"', file=sys.stderr)


def open_database() -> sqlite3.Connection:
    db = sqlite3.connect("points.db", timeout=30)  # how long to wait for a lock
    db.execute("PRAGMA synchronous = EXTRA")  # a commit survives a power cut
    db.executescript(SCHEMA)
    return db


def service(db: sqlite3.Connection) -> None:
    print("reading the topic; stop with Ctrl-C", flush=True)
    consume(db, "points", limit=math.inf)


def demo(db: sqlite3.Connection) -> None:
    config = {"bootstrap.servers": BROKERS, "log_level": 2}  # hide the log of failed connections
    with Producer(config) as shop:
        shop.list_topics("orders", timeout=15)  # fails if no broker is running
        for order in EXAMPLES:
            shop.produce("orders", order, callback=check)
        shop.flush()
    consume(db, "points-demo", limit=len(EXAMPLES))
    for customer, total in db.execute("SELECT customer, total FROM points ORDER BY customer"):
        print(f"{customer} has {total} points")


def check(error: KafkaError | None, _record: Message) -> None:
    """Receive the result of one produce(). The exception comes out of flush()."""
    if error:
        raise KafkaException(error)


def main() -> None:
    # Treat SIGTERM like Ctrl-C, so that the consumer leaves its group at once.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    commands = {"": demo, "service": service}
    command = commands.get(" ".join(sys.argv[1:]))
    if command is None:
        sys.exit("usage: points.py [service]")
    with closing(open_database()) as db:
        command(db)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        pass
    except KafkaException as failure:
        sys.exit(f"{failure}\nIs the broker running at {BROKERS}?")
