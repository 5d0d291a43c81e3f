# lesson:begin batches
# lesson:mark
kafka-dump-log.sh --print-data-log \
  --files demo-batch/00000000000000000000.log
# lesson:end batches
