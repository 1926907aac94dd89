#!/bin/bash
# usage: validate CANDIDATE
# Has dockerd check a daemon.json, together with the options that it is running with.
set -u
options=()
pid=$(systemctl show --property=MainPID --value docker)
if [ "${pid:-0}" != 0 ]; then mapfile -d '' -s 1 options <"/proc/$pid/cmdline"; fi
if dockerd --help | grep -q -- --validate; then exec dockerd "${options[@]}" --validate --config-file="$1"; fi

# Before version 23, dockerd cannot validate. It reads its configuration, and then stops at the PID file of a live process.
pidfile=$(mktemp)
trap 'rm -f "$pidfile"' EXIT
printf 1 >"$pidfile"
output=$(timeout 20 dockerd "${options[@]}" --config-file="$1" --pidfile="$pidfile" 2>&1)
[[ $output == *'pid file found'* ]] || { echo "$output" >&2 && exit 1; }
