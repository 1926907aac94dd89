#!/bin/sh
# usage: start-timer UNIT    Runs a timer's service, and prints its warnings and the last 30 lines of its log.
started=$(date +%s)
systemctl start -- "$1"
status=$?
journalctl --sync
print_log() { journalctl --quiet --no-pager --unit "$1" --since "@$started" --output cat; }
print_log "$1" | head -n -30 | grep -m 30 '^warning: '
print_log "$1" | tail -n 30
exit "$status"
