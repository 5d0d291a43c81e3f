# lesson:begin compaction
broker=--bootstrap-server=localhost:9092
topic=--topic=demo-keys
keyed=--property=parse.key=true
# lesson:mark
kafka-topics.sh --config cleanup.policy=compact \
  --config segment.ms=1000 --create $broker $topic
printf '%s\t%s\n' t1 tea t2 rice t1 soup t1 mango |
  kafka-console-producer.sh $broker $topic $keyed
sleep 2
printf '%s\t%s\n' t2 coffee |
  kafka-console-producer.sh $broker $topic $keyed
sleep 30
kafka-console-consumer.sh $broker $topic \
  --from-beginning --max-messages 3 \
  --property print.offset=true
# lesson:end compaction
