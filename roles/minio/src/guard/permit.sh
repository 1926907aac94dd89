#!/bin/sh
# usage: permit issue|is-issued within-parity|allow-data-loss CONDITION...
# Lets the server start once with drives in these conditions. See `is_permitted` in main.sh.
set -eu
permit=/run/rolecall-minio-permit
# The start guard deletes the permit when it uses it, so this copy shows that one was issued.
receipt=$permit.issued
task=$1
shift

is_waiting_for_guard() {
  systemctl show --property=SubState --value minio | grep -qE '^(start-pre|stop-post|auto-restart)'
}

issue() {
  printf '%s\n' "$@" >"$permit"
  # Otherwise the apply might join an attempt to start that the guard has already refused.
  waited=0
  while [ "$waited" -lt 45 ] && [ -e "$permit" ] && is_waiting_for_guard; do
    sleep 1
    waited=$((waited + 1))
  done
  echo "$*" >"$receipt"
}

is_issued() {
  [ -n "$(find "$receipt" -mmin -1 2>/dev/null)" ] && [ "$(cat "$receipt")" = "$*" ]
}

case $task in
  issue) issue "$@" ;;
  is-issued) systemctl is-active --quiet minio || is_issued "$@" ;;
  *) exit 2 ;;
esac
