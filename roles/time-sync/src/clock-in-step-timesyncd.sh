#!/bin/sh
# usage: clock-in-step SECONDS
# Prints the clock offset and checks that it is at most SECONDS.
set -eu
export LC_ALL=C.UTF-8
[ -e /run/systemd/timesync/synchronized ] || {
  echo "not synchronised with a server yet"
  exit 1
}
# The report contains the server and an offset such as "-1.176ms" or "+2min 3s".
timedatectl timesync-status | awk -v most="$1" '
BEGIN { unit["us"] = 1e-6; unit["ms"] = 1e-3; unit["s"] = 1; unit["min"] = 60; unit["h"] = 3600; unit["d"] = 86400 }
$1 == "Server:" { server = $2 }
$1 == "Offset:" {
  known = 1
  for (i = 2; i <= NF; i++) {
    value = $i; sub(/^[-+]/, "", value); name = value; sub(/^[0-9.]+/, "", name)
    off += name in unit ? value * unit[name] : 1e9
  }
  printf "clock offset is %.1f ms relative to %s; the limit is %.0f ms\n", off * 1000, server, most * 1000
}
END { if (!known) { print "not synchronised with a server yet"; exit 1 } exit (off > most) }'
