#!/bin/sh
# usage: start-timer UNIT    Runs a timer's service, and prints what it logged.
started=$(date +%s)
systemctl start -- "$1"
status=$?
journalctl --sync
journalctl --quiet --no-pager --unit "$1" --since "@$started" --output cat | tail -n 30
exit "$status"
