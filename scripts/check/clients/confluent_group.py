"""librdkafka's group consumer: ADDRESS GROUP TOPIC [NAME=VALUE ...].

main.go says what a driver does.
"""

import sys
import threading

from confluent_kafka import Consumer, KafkaError, KafkaException

POLL_RECORDS = 20


def print_records(consumer: Consumer) -> int:
    """Prints up to POLL_RECORDS values, and returns their number."""
    for count in range(POLL_RECORDS):
        message = consumer.poll(0 if count else 0.1)
        if message is None:
            return count
        error = message.error()
        if error and error.code() == KafkaError._FATAL:
            raise KafkaException(error)
        if error:
            print(error, file=sys.stderr)
            return count
        print_line(message.value().decode())
    return POLL_RECORDS


def commit(consumer: Consumer) -> None:
    try:
        partitions = consumer.commit(asynchronous=False)
    except KafkaException as error:
        print(error, file=sys.stderr)
        print_line("failed")
        return
    offsets = [f"{p.partition}@{p.offset}" for p in partitions if not p.error and p.offset >= 0]
    print_line(" ".join(["committed", *offsets]))


def print_line(line: str) -> None:
    """Uses one write, so that a kill leaves no half of a line."""
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def main() -> None:
    address, group, topic, *pairs = sys.argv[1:]
    settings = dict(pair.split("=", 1) for pair in pairs)
    consumer = Consumer(
        {
            "bootstrap.servers": address,
            "group.id": group,
            "auto.offset.reset": "earliest",
            **settings,
        }
    )
    stdin_reader = threading.Thread(target=sys.stdin.buffer.raw.read, daemon=True)
    stdin_reader.start()

    consumer.subscribe([topic])
    while stdin_reader.is_alive():
        count = print_records(consumer)
        if count > 0 and settings.get("enable.auto.commit") == "false":
            commit(consumer)
    consumer.close()


if __name__ == "__main__":
    main()
