"""kafka-python's group consumer: ADDRESS GROUP TOPIC. main.go says what a driver does."""

import sys
import threading

from kafka import KafkaConsumer

address, group, topic = sys.argv[1:]
stdin_reader = threading.Thread(target=sys.stdin.read, daemon=True)
stdin_reader.start()

consumer = KafkaConsumer(
    topic, bootstrap_servers=address, group_id=group, auto_offset_reset="earliest")
while stdin_reader.is_alive():
    for records in consumer.poll(timeout_ms=100).values():
        for record in records:
            print(record.value.decode(), flush=True)
consumer.close()
