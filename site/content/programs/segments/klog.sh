# lesson:begin segments
klog play - --export demo-index >/dev/null <<EOF
config segment.bytes=440 index.interval.bytes=100
send rice
send soup
send pork
send beef
send milk
send tofu
send lime
EOF

ls -1 demo-index
# lesson:mark
klog dump demo-index/00000000000000000000.index
# lesson:end segments
