# lesson:begin recovery
klog play - --export demo-torn >/dev/null <<EOF
send tea
send rice
send soup mango
crash
tear 9
EOF

klog verify demo-torn
cp -r demo-torn demo-fixed
# lesson:mark
klog recover demo-fixed
# lesson:end recovery
