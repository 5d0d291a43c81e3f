# lesson:begin batches
klog play - --export demo-batch >/dev/null <<EOF
send tea
send tea rice
send tea tea tea tea
EOF

# lesson:mark
klog dump demo-batch/*.log --records
# lesson:end batches
