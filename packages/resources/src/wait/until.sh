#!/bin/sh
# usage: until WHAT LIMIT PAUSE COMMAND...
# Retries COMMAND until it succeeds, for up to LIMIT seconds, and logs progress every few seconds.
# Time is measured by uptime, so changes to the system clock have no effect.
what=$1 limit=$2 pause=$3
shift 3
seconds() {
  read -r up _ </proc/uptime
  echo "${up%.*}"
}
start=$(seconds) said=-9
while ! why=$("$@" 2>&1); do
  spent=$(($(seconds) - start)) why=$(printf '%s' "$why" | tail -n 1 | cut -c 1-300)
  if [ "$spent" -ge "$limit" ]; then
    echo "${why:-condition not met}"
    exit 1
  fi
  if [ $((spent - said)) -ge 5 ]; then
    echo "waiting for $what, $spent s of $limit s: ${why:-condition not met yet}"
    said=$spent
  fi
  sleep "$pause"
done
echo "$what: ready after $(($(seconds) - start)) s"
