# lesson:begin compaction
klog play - --export demo-keys >/dev/null <<EOF
# lesson:mark
config cleanup.policy=compact
send t1=tea t2=rice t1=soup t1=mango
roll
send t2=coffee
compact
EOF

klog dump demo-keys --records | grep value
# lesson:end compaction
