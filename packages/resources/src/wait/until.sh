#!/bin/sh
# usage: until WHAT LIMIT PAUSE COMMAND...
# Retries COMMAND until it succeeds, for up to LIMIT seconds, and logs progress every few seconds.
# Time is measured by uptime, so changes to the system clock have no effect.
label=$1 limit=$2 pause=$3
shift 3
seconds() {
  read -r up _ </proc/uptime
  echo "${up%.*}"
}
start=$(seconds) reported=-9
while ! output=$("$@" 2>&1); do
  spent=$(($(seconds) - start)) output=$(printf '%s' "$output" | tail -n 1 | cut -c 1-300)
  if [ "$spent" -ge "$limit" ]; then
    echo "${output:-condition not met}"
    exit 1
  fi
  if [ $((spent - reported)) -ge 5 ]; then
    echo "waiting for $label, $spent s of $limit s: ${output:-condition not met yet}"
    reported=$spent
  fi
  sleep "$pause"
done
echo "$label: ready after $(($(seconds) - start)) s"
