#!/bin/sh
# usage: start-timer UNIT    Runs a timer's service, and prints the last 30 lines of its log.
started=$(date +%s)
systemctl start -- "$1"
status=$?
journalctl --sync
journalctl --quiet --no-pager --unit "$1" --since "@$started" --output cat | tail -n 30
exit "$status"
