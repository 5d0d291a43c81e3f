# lesson:begin segments
segment=demo-index/00000000000000000000
# lesson:mark
kafka-dump-log.sh --files $segment.index
kafka-dump-log.sh --files $segment.log
# lesson:end segments
