#!/bin/sh
# librdkafka's group consumer: kcat.sh ADDRESS GROUP TOPIC. main.go says what a driver does.
kcat -b "$1" -X auto.offset.reset=earliest -u -G "$2" "$3" &
cat >/dev/null
kill $!
wait $!
