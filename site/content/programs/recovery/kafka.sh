# lesson:begin recovery
segment=00000000000000000000.log
# lesson:mark
kafka-dump-log.sh --files demo-torn/$segment
kafka-dump-log.sh --files demo-fixed/$segment
# lesson:end recovery
